/** What can be done to a table without the reference knowing how it should end. */
export const tableActions = [
  'truncate',
  'addPartition',
  'dropPartition',
  'recoverPartition',
  'dropWithoutForce',
  'recover',
  'moveToSsd',
  'moveToHdd',
  'disableReplicatedStorage',
] as const;
export type TableAction = (typeof tableActions)[number];

/** The same for a backend. */
export const backendActions = [
  'expireLoads',
  'forgetLoads',
  'failPublications',
  'resumePublications',
  'loseHeartbeat',
  'removeDisk',
  'rejoin',
] as const;
export type BackendAction = (typeof backendActions)[number];

/** The same for the whole cluster. */
export const clusterActions = ['cleanQueue', 'recycleDatabase'] as const;
export type ClusterAction = (typeof clusterActions)[number];

/**
 * What is done only to stepped frontends. The reference refuses it, and only the checks that need no model go on after it.
 */
export interface Unmodelled {
  readonly do: 'unmodelled';
  readonly action: TableAction | BackendAction | ClusterAction;
  /** For an action on a table. */
  readonly table?: string;
  /** For an action on a backend. */
  readonly backend?: string;
}

/** Whether an action is one of these. */
export function isAmong<Action extends Unmodelled['action']>(
  actions: readonly Action[],
  action: Unmodelled['action'],
): action is Action {
  return actions.some((each) => each === action);
}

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
  'overwrite',
  'dropPartitionByForce',
  'addTemporaryPartition',
  'replacePartition',
  'recreateAutomatic',
  'recreateRandom',
  'colocate',
  'changeSchema',
  'addColumn',
  'addRollup',
  'cancelAlter',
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
  'timeOutCall',
  'delayTasks',
  'delayAnswers',
  'stallAlters',
  'endDelays',
  'sweepVersions',
  'slowTasks',
] as const;
export type BackendAction = (typeof backendActions)[number];

/** The same for the whole cluster. */
export const clusterActions = [
  'cleanQueue',
  'recycleDatabase',
  'replaceDatabase',
  'repeatCommit',
  'killLeader',
  'await',
  'settle',
] as const;
export type ClusterAction = (typeof clusterActions)[number];

/** What can be under way in a cluster while something else happens. */
export const activities = [
  'open load',
  'prepared load',
  'publication',
  'full clone',
  'incremental clone',
  'move',
  'removal',
  'decommission',
  'outage',
  'schema change',
  'rollup',
  'stay in the recycle bin',
  'temporary partition',
  'delay of reports',
  'delay of tasks',
  'delay of answers',
] as const;
export type Activity = (typeof activities)[number];

/**
 * What is done only to StarRocks. The reference refuses it, and only the checks that need no model go on after it.
 */
export interface Unmodelled {
  readonly do: 'unmodelled';
  readonly action: TableAction | BackendAction | ClusterAction | 'cutOff';
  /** For `cutOff`, which needs a real cluster: the first cannot reach the others. Each is a backend, `leader`, `follower1` or `follower2`. */
  readonly nodes?: readonly string[];
  /** For an action on a table. */
  readonly table?: string;
  /** For an action on a backend. */
  readonly backend?: string;
  /** For `await`. */
  readonly activity?: Activity;
  /** For `killLeader`: so many more entries it writes to its journal. */
  readonly entries?: number;
}

/** What happens in a command: its action, or else its kind. */
export function eventOf(command: { readonly do: string; readonly action?: string }): string {
  return command.action ?? command.do;
}

/** Whether an action is one of these. */
export function isAmong<Action extends Unmodelled['action']>(
  actions: readonly Action[],
  action: Unmodelled['action'],
): action is Action {
  return actions.some((each) => each === action);
}

/** Whether a scenario cuts nodes off from each other. */
export function hasPartition({ commands }: { readonly commands: readonly { readonly do: string }[] }): boolean {
  return commands.some((command) => eventOf(command) === 'cutOff');
}

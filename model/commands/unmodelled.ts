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

/** What is done only with shared data: to a table, or with `stallAlterAnswers` to a compute node. */
export const sharedDataActions = [
  'addTwoRollups',
  'addSyncView',
  'dropRollup',
  'switchFileBundling',
  'stallAlterAnswers',
] as const;
export type SharedDataAction = (typeof sharedDataActions)[number];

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

/** The faults of disks that `--nemesis` names, each with its action. */
export const diskFaultActions = { power: 'cutPower', 'disk-full': 'fillDisks' } as const;
export const diskFaults = ['power', 'disk-full'] as const satisfies readonly (keyof typeof diskFaultActions)[];
export type DiskFault = (typeof diskFaults)[number];

/** The actions on several nodes at once. */
export const nodeActions = ['cutOff', 'cutPower', 'fillDisks'] as const;
export type NodeAction = (typeof nodeActions)[number];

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
  readonly action: TableAction | BackendAction | ClusterAction | NodeAction | SharedDataAction;
  /** For an action on nodes. Each is a backend, `leader`, `follower1` or `follower2`; `cutPower` also takes `frontends`, which is all of them. */
  readonly nodes?: readonly string[];
  /** For an action on a table. */
  readonly table?: string;
  /** For an action on a backend or a compute node. */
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

/** The faults of disks that a scenario has. */
export function diskFaultsIn({
  commands,
}: {
  readonly commands: readonly { readonly do: string }[];
}): readonly DiskFault[] {
  return diskFaults.filter((fault) => commands.some((command) => eventOf(command) === diskFaultActions[fault]));
}

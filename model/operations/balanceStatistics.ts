import type { BalanceKind, State, Task } from '../replication/state.ts';
import type { Medium } from '../scenario.ts';
import { sumOf } from '../util/lists.ts';
import type { Shown } from './answer.ts';
import { unevenBackends, unevenDisks, unevenPartition } from './balanceStates.ts';
import type { BalanceStatRow } from './views.ts';

/** What releases tell apart in balance_stat, and the moves that belong to it (statements.md#show-proc-cluster_balance). */
const balanceTypes: readonly (readonly [string, readonly BalanceKind[]])[] = [
  ['inter-node disk usage', ['INTER_NODE_DISK_USAGE', 'INTER_NODE_LOAD_SCORE']],
  ['inter-node tablet distribution', ['INTER_NODE_TABLET_DISTRIBUTION']],
  ['intra-node disk usage', ['INTRA_NODE_DISK_USAGE']],
  ['intra-node tablet distribution', ['INTRA_NODE_TABLET_DISTRIBUTION']],
  // No table here is in a colocation group or asks for locations: these are balanced.
  ['colocation group', []],
  ['label-aware location', []],
];

/** The rows of SHOW PROC '/cluster_balance/balance_stat': what waits and runs, by medium and kind of move. */
export function balanceStatistic(shown: Shown, media: readonly Medium[]): BalanceStatRow[] {
  return media.flatMap((medium) => balanceTypes.map(([name, kinds]) => balanceRow(shown, medium, name, kinds)));
}

function balanceRow(shown: Shown, medium: Medium, name: string, kinds: readonly BalanceKind[]): BalanceStatRow {
  const { state, rules } = shown;
  const isOf = (task: Task): boolean =>
    task.medium === medium && task.balance !== undefined && kinds.includes(task.balance);
  const pending = state.pending.filter(isOf).length;
  const running = state.running.filter(isOf).length;
  return {
    StorageMedium: medium,
    BalanceType: name,
    Balanced: String(rules.isCalledBalanced(pending + running + unevenCount(shown, medium, kinds[0]))),
    PendingTablets: pending,
    RunningTablets: running,
  };
}

/** How much the views of details show as uneven for this kind of move. Each needs at least one more move. */
function unevenCount({ state, rules }: Shown, medium: Medium, kind: BalanceKind | undefined): number {
  switch (kind) {
    case 'INTER_NODE_DISK_USAGE':
      return Number(unevenBackends(state, rules, medium) !== undefined);
    case 'INTRA_NODE_DISK_USAGE':
      return state.backends.filter(({ id }) => unevenDisks(state, rules, medium, id) !== undefined).length;
    case 'INTER_NODE_TABLET_DISTRIBUTION':
      return state.tables
        .flatMap((table) => (table.medium === medium ? table.partitions : []))
        .filter((partition) => unevenPartition(state, rules, medium, partition) !== undefined).length;
    default:
      return 0;
  }
}

/** A row of SHOW PROC '/cluster_balance/sched_stat'. */
interface SchedulerStatRow {
  readonly Item: string;
  readonly Value: string;
  readonly Increase: string;
}

/**
 * The rows of SHOW PROC '/cluster_balance/sched_stat', in the words of releases: rounds since the start, and what the tasks
 * that the leader remembers have come to. Nothing is counted between two looks, so that nothing increases.
 */
export function schedulerStatistic(state: State): SchedulerStatRow[] {
  const { history, pending, running, nowMs, config } = state;
  const count = (isCounted: (task: Task) => boolean): number =>
    [...pending, ...running, ...history].filter(isCounted).length;
  const clones = (isCounted: (task: Task) => boolean): number =>
    count((task) => task.clone !== undefined && isCounted(task));
  const ofStatus = (...statuses: readonly Task['status'][]): number =>
    count((task) => task.type === 'REPAIR' && statuses.includes(task.status));
  const values: readonly (readonly [string, number])[] = [
    ['num of tablet check round', Math.floor(nowMs / config.checkerIntervalMs)],
    ['num of tablet being added to tablet scheduler', count(() => true)],
    ['num of tablet schedule round', Math.floor(nowMs / config.schedulerIntervalMs)],
    ['num of tablet being scheduled', count((task) => task.lastScheduledMs >= 0)],
    ['num of tablet being scheduled succeeded', count((task) => task.state === 'FINISHED')],
    [
      'num of tablet being scheduled failed',
      sumOf([...pending, ...running, ...history].map((task) => task.failedScheduling)),
    ],
    ['num of tablet being scheduled discard', count((task) => task.state === 'CANCELLED')],
    ['num of tablet priority upgraded', count((task) => task.priority !== task.originalPriority)],
    ['num of clone task', clones(() => true)],
    ['num of clone task succeeded', clones((task) => task.state === 'FINISHED')],
    ['num of clone task failed', clones((task) => task.state === 'CANCELLED')],
    ['num of clone task timeout', clones((task) => task.state === 'TIMEOUT')],
    ['num of replica missing error', ofStatus('REPLICA_MISSING')],
    ['num of replica version missing error', ofStatus('VERSION_INCOMPLETE')],
    ['num of replica unavailable error', ofStatus('REPLICA_RELOCATING', 'DISK_MIGRATION')],
    ['num of replica location mismatch error', ofStatus('LOCATION_MISMATCH')],
    ['num of replica redundant error', ofStatus('REDUNDANT', 'FORCE_REDUNDANT')],
    ['num of balance scheduled', count((task) => task.type === 'BALANCE' && task.lastScheduledMs >= 0)],
  ];
  return values.map(([Item, value]) => ({ Item, Value: String(value), Increase: '0' }));
}

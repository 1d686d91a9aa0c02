import { type BackendView, type Observation, TargetError } from '../../../../adapters/adapter.ts';
import { streaksAfter, unpublishedAfter, withPassedOver } from '../../../../adapters/observing/progress.ts';
import { newMemory, remember } from '../../../../adapters/observing/remember.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { neededOfBackends } from '../../../../adapters/starrocks/views/needed.ts';
import { proc } from '../../../../adapters/starrocks/views/reader.ts';
import { createRowReader, createSpareReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Medium } from '../../../../model/scenario.ts';
import type { Overview } from '../../../../model/views/overview.ts';
import {
  type BackendRow,
  type BalanceRow,
  backendsView,
  balanceView,
  loadView,
  type StatisticRow,
  statisticView,
} from '../../../../model/views/replication.ts';
import { replicasOf } from './neglectReader.ts';
import { createOverviewReader } from './overviewReader.ts';
import type { LeaderReader, TabletHealth } from './poll.ts';
import { createRowClock } from './rowClock.ts';
import { TaskListReader, type TaskLists } from './taskLists.ts';

/** How many ended tasks a release lists at most: then their number tells nothing any more. */
const mostListed = 1_000;

const LOAD_INTERVAL_MS = 60_000;

/**
 * Looks at a cluster that keeps replicated tablets: at its backends, its statistic, and the lists of the scheduler.
 * @param databases whose tablets are counted; all when undefined
 */
export function tabletReader(wire: Wire, profile: Profile, databases: readonly string[] | undefined): LeaderReader {
  const readBackends = createRowReader(backendsView, neededOfBackends);
  const readStatistic = createRowReader(statisticView);
  const readCounts = createRowReader(balanceView);
  const readLists = taskListsWhenNeeded(wire);
  const clock = createRowClock(() => performance.now());
  const readOverview = createOverviewReader(wire);
  const readLoad = loadWhenNew(wire);
  let before = newMemory();
  let now = before;
  let overviewBefore: Overview | undefined;
  let overview: Overview | undefined;
  return {
    look: async (again) => {
      if (!again) {
        before = now;
        overviewBefore = overview;
      }
      const counts = await proc(wire, '/cluster_balance', readCounts);
      const lists = await readLists(new Map(counts.map(({ Item, Number: count }) => [Item, count])), again);
      const rows = await proc(wire, '/backends', readBackends);
      const statistic = await proc(wire, '/statistic', readStatistic);
      // A frontend that has no path at all is not the leader, or has only just become it.
      if (counts.some(hasNoSlots) && rows.some(({ Alive }) => Alive)) {
        throw new TargetError('unable', 'the frontend shows no clone slots: its scheduler does not work yet');
      }
      const load = await readLoad(again);
      const nowMs = clock([...lists.pending, ...lists.running, ...lists.history]);
      const backends = rows.map(backendView);
      now = remember(before, { ...lists, nowMs, backends, tables: [], hints: [], load });
      const isQuiet = hasNothingToDo(now.observation);
      const read = await readOverview(overviewBefore, { statistic, nowMs: performance.now(), isQuiet, again });
      const unpublished = unpublishedAfter(overviewBefore, read, before.observation, now.observation);
      const streaks = await withPassedOver(streaksAfter(overviewBefore, now.observation), (id) => replicasOf(wire, id));
      overview = { ...read, history: lists.history, unpublished, streaks };
      const health = healthOf(countedIn(statistic, databases), rows, lists);
      const overviews = { after: overview, ...(overviewBefore === undefined ? {} : { before: overviewBefore }) };
      return { before: before.observation, after: now.observation, overview: overviews, health, profile };
    },
  };
}

/** Whether every backend lives and stays, and the scheduler neither works nor has done anything since the look before. */
function hasNothingToDo({ backends, pending, running, scheduled, ended }: Observation): boolean {
  const isIdle = pending.length + running.length + scheduled.length + ended.length === 0;
  return isIdle && backends.every(({ alive, decommissioned }) => alive && !decommissioned);
}

function hasNoSlots({ Item, Number: count }: BalanceRow): boolean {
  return Item === 'working_slots' && count === 0;
}

/** Reads the lists only when the counts say that there is something in them, or that something has ended. */
function taskListsWhenNeeded(
  wire: Wire,
): (counts: ReadonlyMap<string, number>, mustRead: boolean) => Promise<TaskLists> {
  const reader = new TaskListReader();
  let wasBusy = true;
  let history: TaskLists['history'] = [];
  let historyCount = 0;
  return async (counts, mustRead) => {
    const of = (item: string): number => counts.get(item) ?? mostListed;
    const ended = of('history_tablets');
    const isBusy = of('pending_tablets') + of('running_tablets') + of('all_tablets') > 0;
    const isQuiet = !isBusy && !wasBusy && !mustRead;
    const isHistoryKnown = isQuiet && ended === historyCount && ended < mostListed;
    wasBusy = isBusy;
    historyCount = ended;
    if (isQuiet) {
      if (!isHistoryKnown) history = await reader.history(wire);
      const slots = await reader.slots(wire);
      return { pending: [], running: [], scheduled: [], history, slots };
    }
    const lists = await reader.lists(wire);
    history = lists.history;
    return lists;
  };
}

/** Load statistics are made once a minute (R25), so that they are read no more often than that. */
function loadWhenNew(wire: Wire): (mustRead: boolean) => Promise<Observation['load']> {
  const readers = { HDD: createSpareReader(loadView), SSD: createSpareReader(loadView) };
  let load: Observation['load'] = { HDD: [], SSD: [] };
  let readAtMs = Number.NEGATIVE_INFINITY;
  return async (mustRead) => {
    if (!mustRead && performance.now() - readAtMs < LOAD_INTERVAL_MS) return load;
    readAtMs = performance.now();
    const of = async (medium: Medium) => {
      const sql = `SHOW PROC '/cluster_balance/cluster_load_stat/${medium}'`;
      const answer = await wire.ask(sql);
      // A medium that no backend has is refused.
      return answer.kind === 'rows' ? readers[medium](sql, answer) : [];
    };
    load = { HDD: await of('HDD'), SSD: await of('SSD') };
    return load;
  };
}

/** Some releases put the name of the cluster before that of the database. */
function countedIn(statistic: readonly StatisticRow[], databases: readonly string[] | undefined): StatisticRow[] {
  return statistic.filter(({ DbId, DbName }) => {
    const isWanted = databases === undefined || databases.includes(DbName.split(':').at(-1) ?? '');
    return DbId !== 'Total' && isWanted;
  });
}

function healthOf(
  statistic: readonly StatisticRow[],
  backends: readonly BackendRow[],
  { pending, running }: TaskLists,
): TabletHealth {
  const sum = (read: (row: StatisticRow) => number): number => statistic.reduce((total, row) => total + read(row), 0);
  return {
    tablets: sum(({ TabletNum }) => TabletNum),
    unhealthyTablets: sum(({ UnhealthyTabletNum }) => UnhealthyTabletNum),
    inconsistentTablets: sum(({ InconsistentTabletNum }) => InconsistentTabletNum),
    pendingTasks: pending.length,
    runningTasks: running.length,
    backends: backends.length,
    aliveBackends: backends.filter(({ Alive }) => Alive).length,
  };
}

/** A backend goes by its id: nobody here has given it a name. */
function backendView({ BackendId: id, Alive, SystemDecommissioned, AvailCapacity }: BackendRow): BackendView {
  return { name: id, id, alive: Alive, decommissioned: SystemDecommissioned, freeBytes: AvailCapacity, disks: [] };
}

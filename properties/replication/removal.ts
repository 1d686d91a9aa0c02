import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  declines,
  excuses,
  Faults,
  implied,
  type LoadInFlight,
  Loads,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { isPresent, judgeLeaving, leavingBackends } from '../writeQuorum/leaving.ts';
import { judgeRoom } from './forcedRemoval.ts';
import { relievedBackends } from './relief.ts';

const described = { level: 'must', suite: 'replication', needs: ['advance'] } as const;

/** Properties of redundant replicas (R11, R14; scheduler.md#redundant-replicas). */
export const removalProperties: readonly Property[] = [
  {
    ...described,
    id: 'SC-17',
    title:
      'the least useful redundant replica is removed first: one that is dropped, bad, dead, lagging or decommissioned goes before the others',
    clauses: ['R11'],
    basis: convention('TabletScheduler', 'reasons for a removal are tried in a fixed order'),
    witness: relievedBackends,
    form: 'step',
    of: 'tablet',
    only: ['advance'],
    judge: judgeOrder,
  },
  {
    ...described,
    id: 'SC-18',
    title: 'the removal of a redundant replica waits for the open writes that have already sent it rows',
    clauses: ['R11'],
    basis: convention(
      'TabletScheduler',
      'a redundant replica is marked, and goes when the loads before the mark have ended',
    ),
    needs: ['advance', 'beginLoad'],
    form: 'step',
    of: 'tablet',
    only: ['advance'],
    judge: judgeLoads,
  },
  {
    ...described,
    id: 'SC-19',
    title: 'a replica that is about to be removed still stores new writes',
    clauses: ['R11', 'R13'],
    basis: convention('OlapTableSink', 'loads write to a marked replica as well'),
    level: 'should',
    witness: leavingBackends,
    form: 'outcome',
    on: ['load', 'commitLoad'],
    judge: judgeLeaving,
  },
  {
    ...described,
    id: 'SC-20',
    title: 'while there are no writes and no faults, a tablet is not cloned again and again',
    clauses: ['R14'],
    basis: implied(
      'Automatic replica repair',
      'a finished clone completes a repair, so the same one is not needed again',
    ),
    form: 'eventually',
    start: watchRepetition,
  },
  {
    ...described,
    id: 'SC-25',
    title: 'no replica is removed to make room while another backend could take the new replica',
    clauses: ['R08', 'R11'],
    basis: convention('TabletChecker', 'FORCE_REDUNDANT is meant for tablets that have a replica on every backend'),
    level: 'should',
    form: 'step',
    of: 'all',
    only: ['advance'],
    judge: judgeRoom,
  },
];

/** Less than a rank away from dead and from lagging replicas: the documents put it neither before nor after those. */
const LEAVING = 2.5;

/** How useless a replica in state NORMAL is, least useful first. */
function uselessness(row: ReplicaStatusRow, visibleVersion: number, backend: BackendView | undefined): number {
  if (backend === undefined) return 0;
  if (Tablets.isBad(row)) return 1;
  if (!backend.alive) return 2;
  if (backend.decommissioned) return LEAVING;
  return Tablets.isComplete(row, visibleVersion) ? 4 : 3;
}

function judgeOrder(step: Step, say: Say, before: TabletView, after: TabletView): void {
  const isRemoval = (row: TaskRow): boolean => row.Status === 'REDUNDANT' && row.TabletId === after.tabletId;
  const hasRemoval = Tasks.endedFor(step.after, after.tabletId).some(isRemoval) || step.after.pending.some(isRemoval);
  for (const chosen of hasRemoval ? before.replicas : []) {
    const wasChosen = chosen.State === 'NORMAL' && hasGone(chosen, after);
    if (wasChosen && !mayHaveChosenOtherwise(say, step, before, after, chosen))
      judgeChoice(step, say, before, after, chosen);
  }
}

/** Why the scheduler may have ranked the replicas otherwise than they were shown. */
const mayHaveChosenOtherwise = excuses<[step: Step, before: TabletView, after: TabletView, chosen: ReplicaStatusRow]>({
  'a replica was removed by force meanwhile': ({ after }, { tabletId }) =>
    Tasks.endedFor(after, tabletId).some(({ Status }) => Status === 'FORCE_REDUNDANT'),
  'a repair may have removed the replica to make room': ({ after }, _before, _after, { TabletId, BackendId }) =>
    Tasks.allIn(after).some(
      (task) =>
        task.TabletId === TabletId && Tasks.addsReplica(task) && (task.DestBe === BackendId || !Tasks.hasEnds(task)),
    ),
  'a load became visible meanwhile': (_, before, after) => before.visibleVersion !== after.visibleVersion,
  'the backends have changed meanwhile': ({ before, after }) => !Cluster.hasSameBackends(before, after),
  'a loss may be unnoticed': (step, before, _, { BackendId }) =>
    Faults.mayBeLost(step.ledger, before, Cluster.backendName(step.before, BackendId)),
});

/** Whether the replica was removed, or marked to be. */
function hasGone({ ReplicaId }: ReplicaStatusRow, after: TabletView): boolean {
  const now = Tablets.rowWithId(after, ReplicaId);
  return now === undefined || now.State === 'DECOMMISSION';
}

function judgeChoice(step: Step, say: Say, before: TabletView, after: TabletView, chosen: ReplicaStatusRow): void {
  const rank = uselessness(chosen, before.visibleVersion, Cluster.backendWithId(step.before, chosen.BackendId));
  const name = Cluster.backendName(step.before, chosen.BackendId);
  for (const other of cases(say, before.replicas)) {
    const now = Tablets.rowWithId(after, other.ReplicaId);
    const hasStayed = other.State === 'NORMAL' && now?.State === 'NORMAL';
    if (!hasStayed) continue;
    const was = uselessness(other, before.visibleVersion, Cluster.backendWithId(step.before, other.BackendId));
    const is = uselessness(now, after.visibleVersion, Cluster.backendWithId(step.after, now.BackendId));
    if (declines(say, was === is ? undefined : 'another replica has changed meanwhile')) continue;
    say.exercised();
    if (was + 1 <= rank)
      about(say, after).violated(
        'better replica removed',
        `of ${Tablets.describe(after)} the replica on ${name} went, while the one on ${Cluster.backendName(step.after, other.BackendId)} is less useful`,
      );
  }
}

/** Loads that began after the mark are not waited for, so a replica that was marked when they began does not count. */
function judgeLoads(step: Step, say: Say, before: TabletView, after: TabletView): void {
  if (step.ledger.inFlight.size === 0 || !isBeingReduced(step, after)) return;
  for (const row of cases(say, before.replicas)) {
    const load = [...step.ledger.inFlight].find(
      ([, each]) => isWritingTo(step, each, row) && !mayGoUnderLoad(say, step, before, row, each),
    );
    if (load === undefined) continue;
    say.exercised();
    if (!Tablets.has(after, row.ReplicaId))
      about(say, after).violated(
        'removed under a load',
        `the replica of ${Tablets.describe(after)} on ${Cluster.backendName(step.before, row.BackendId)} went while ${load[0]} was writing to it`,
      );
  }
}

function isWritingTo(
  { before }: Step,
  { replicas, leaving, unreachable }: LoadInFlight,
  row: ReplicaStatusRow,
): boolean {
  const { ReplicaId, BackendId } = row;
  return replicas.has(ReplicaId) && !leaving.has(ReplicaId) && !unreachable.has(Cluster.backendName(before, BackendId));
}

const mayGoUnderLoad = excuses<[Step, TabletView, ReplicaStatusRow, LoadInFlight]>({
  'the load may have timed out': ({ ledger, after }, _tablet, _row, load) =>
    Loads.mayBeExpired(ledger, load, after.nowMs),
  'the replica may be lost': (step, tablet, row) => !isPresent(step, tablet, row),
  // Such a one is as good as lost, and may make room at once under a task whose status has changed since.
  'the replica may be too far behind': (step, tablet, row) =>
    !Tablets.isComplete(row, tablet.visibleVersion) && Faults.mayLackMerged(step, tablet, row),
  'the load may have ended with its leader': (_step, _tablet, _row, { sawLeaderChange }) => sawLeaderChange === true,
});

/** Whether a task is about a replica too many of the tablet, and none has removed one by force. */
function isBeingReduced({ after }: Step, { tabletId }: TabletView): boolean {
  return reducedBy(Tasks.allIn(after)).has(tabletId);
}

const reducedBy = memoizedLatest((tasks: readonly TaskRow[]): ReadonlySet<string> => {
  const ids = new Set<string>();
  for (const { Status, TabletId } of tasks) if (Status === 'REDUNDANT') ids.add(TabletId);
  for (const { Status, TabletId } of tasks) if (Status === 'FORCE_REDUNDANT') ids.delete(TabletId);
  return ids;
});

/** Finished clones of each tablet since anything but time has happened to the system. */
function watchRepetition(): Watcher {
  const clones = new Map<string, Set<TaskRow['Create']>>();
  return (step, say) => {
    const isQuiet = Faults.isQuiet(step.command);
    if (!isQuiet && clones.size > 0) clones.clear();
    for (const task of cases(say, isQuiet ? step.after.ended : [])) {
      const tablet = Tasks.isFinishedRepair(task) ? Cluster.tabletWithId(step.after, task.TabletId) : undefined;
      if (tablet === undefined || awaitsLoad(say, step, tablet.table)) continue;
      const known = clones.get(task.TabletId) ?? new Set();
      clones.set(task.TabletId, known.add(task.Create));
      say.exercised();
      judgeNumber(step, say, tablet, known.size);
    }
  };
}

/** While a load waits to become visible its replicas are behind, and are repaired in vain. */
const awaitsLoad = excuses<[step: Step, table: string]>({
  'a committed load may become visible': Loads.mayBecomeVisible,
});

/** Each replica may have to be made anew, and then be brought up to what was loaded meanwhile. */
function judgeNumber({ before }: Step, say: Say, tablet: TabletView, finished: number): void {
  const records = Math.max(
    tablet.replicationNum,
    tablet.replicas.length,
    at(before.tablets, tablet.index)?.replicas.length ?? 0,
  );
  if (finished > 2 * records + 2)
    about(say, tablet).violated(
      'cloned again and again',
      `${Tablets.describe(tablet)} was cloned ${finished} times although nothing happened to it`,
    );
}

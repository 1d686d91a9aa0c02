import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import {
  type BackendFacts,
  type Diagnosis,
  diagnose,
  type ReplicaFacts,
  removesReplica,
  type TabletFacts,
} from '../../model/replication/decisions/health.ts';
import { replicaStates } from '../../model/replication/decisions/healthFacts.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  convention,
  excuses,
  Faults,
  Limits,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

/** The other statuses rest on what no view shows. */
const judgedStatuses = ['REPLICA_MISSING', 'VERSION_INCOMPLETE', 'REPLICA_RELOCATING', 'REDUNDANT', 'FORCE_REDUNDANT'];

/** Too short for one report to change a tablet and the next to change it back. */
const BRIEF_MS = 4_000;

/** Each doubt doubles the readings of a tablet. */
const MOST_DOUBTS = 4;

/** The checker's decision, read off its tasks: a running frontend cannot be asked for it as for a law (R06). */
export const diagnosisProperties: readonly Property[] = [
  {
    id: 'CK-16',
    title: 'a repair is queued with the status and the priority that the damage of its tablet calls for',
    clauses: ['R06', 'R21'],
    basis: convention('TabletChecker', 'the replicas and backends of a tablet decide its status, and how urgent it is'),
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    form: 'eventually',
    start: (): Watcher => (step, say) => {
      if (Tasks.areUnchanged(step)) return;
      for (const task of cases(say, [
        ...Tasks.openIn(step.after),
        ...step.after.ended.filter((task) => wasGivenUp(step, task)),
      ]))
        if (isNewRepair(step, task)) judgeRepair(step, say, task);
    },
  },
];

function isNewRepair({ before }: Step, { Type, Status, TabletId }: TaskRow): boolean {
  const hadTask = before.scheduled.includes(TabletId) || Tasks.openIn(before).some((row) => row.TabletId === TabletId);
  return Type === 'REPAIR' && judgedStatuses.includes(Status) && !hadTask;
}

/** A stepped frontend cancels a hopeless task in the round that queues it, so only the history shows a wrong diagnosis. */
function wasGivenUp({ isReal, isRunning, before, after }: Step, task: TaskRow): boolean {
  const isClose = isReal === true && isRunning !== true && after.nowMs - before.nowMs <= BRIEF_MS;
  return isClose && task.State === 'CANCELLED' && task.DestBe === '-1';
}

/** Why the checker may have met another tablet than the look before it. */
const mayHaveDiffered = excuses<[Step, was: TabletView, is: TabletView, TaskRow]>({
  'the checker may have waited for room in the queue': (step, _was, _is, task) => Limits.mayHaveHeldBack(step, task),
  'the tablet has changed meanwhile': (step, was, is) =>
    standing(was) !== standing(is) || !Tasks.endedFor(step.after, is.tabletId).every((task) => wasGivenUp(step, task)),
  'the backends have changed meanwhile': ({ before, after }) => !Cluster.hasSameBackends(before, after),
  'a replica may have been lost': ({ before, ledger }, was) =>
    was.replicas.some((row) => Faults.mayBeLost(ledger, was, Cluster.backendName(before, row.BackendId))),
});

/** All that the checker goes by. The unfinished copy of the task itself is left out. */
function standing({ replicas, replicationNum, visibleVersion }: TabletView): string {
  const rows = replicas
    .filter(({ State }) => State !== 'CLONE')
    .map((row) => [row.ReplicaId, row.State, row.IsBad, row.Version, row.LastFailedVersion]);
  return JSON.stringify([replicationNum, visibleVersion, rows]);
}

function judgeRepair(step: Step, say: Say, task: TaskRow): void {
  const [was, is] = [Cluster.tabletWithId(step.before, task.TabletId), Cluster.tabletWithId(step.after, task.TabletId)];
  if (was === undefined || is === undefined || mayHaveDiffered(say, step, was, is, task)) return;
  // A task for a healthy tablet is the business of CK-3.
  const due = diagnosesOf(step, was).filter(({ status }) => status !== 'HEALTHY');
  if (due.length === 0 || mayHaveChangedItsTablet(say, step, task, due)) return;
  say.exercised();
  const [statuses, priorities] = [due.map(({ status }) => status), due.map(({ priority }) => priority)];
  const sound = was.replicas.filter(({ Status }) => Status === 'OK').length;
  const queued = `${Tablets.describe(was)} has ${sound} sound of ${was.replicationNum} replicas, and was queued as`;
  if (!statuses.some((status) => status === task.Status))
    about(say, task).violated('wrong status', `${queued} ${task.Status} instead of ${eitherOf(statuses)}`);
  else if (!mayBeReranked(task, due) && !priorities.some((priority) => priority === task.OrigPrio))
    about(say, task).violated('wrong priority', `${queued} ${task.OrigPrio} instead of ${eitherOf(priorities)}`);
}

/** A removal marks its replica and waits, and then finds one too few. 3.4 takes the mark back when it gives up (scheduler.md#waiting-for-loads). */
const mayHaveChangedItsTablet = excuses<[Step, TaskRow, readonly Diagnosis[]]>({
  'the task may have been born as a removal': ({ isReal }, { State, OrigPrio, FailedSched }, due) =>
    isReal === true &&
    State === 'CANCELLED' &&
    OrigPrio === 'NORMAL' &&
    FailedSched > 1 &&
    due.some(({ status }) => removesReplica(status)),
});

/** A hint raises a task, and a removal that waits for loads gives way. */
function mayBeReranked({ OrigPrio }: TaskRow, due: readonly Diagnosis[]): boolean {
  return OrigPrio === 'VERY_HIGH' || due.some(({ status }) => removesReplica(status));
}

function eitherOf(words: readonly string[]): string {
  return [...new Set(words)].join(' or ');
}

/**
 * What the documents and the releases make of a tablet. No view tells whether the silence of a backend is still tolerated, or whether a
 * replica can catch up on versions that were merged, so each is read both ways.
 */
function diagnosesOf(step: Step, tablet: TabletView): readonly Diagnosis[] {
  const { backends } = step.before;
  const doubts = tablet.replicas.flatMap((row) => [
    ...(backends.some(({ id, alive }) => id === row.BackendId && !alive) ? [silence(row.BackendId)] : []),
    ...(Faults.mayLackMerged(step, tablet, row) && !Tablets.isComplete(row, tablet.visibleVersion) ? [lag(row)] : []),
    // A task may take a mark back, be diagnosed anew and set the mark again, all between two looks (interpretation 10).
    ...(row.State === 'DECOMMISSION' && step.isReal !== true ? [mark(row)] : []),
  ]);
  if (doubts.length > MOST_DOUBTS) return [];
  return subsetsOf(doubts).flatMap((assumed) =>
    (['backend', 'count'] as const).map((forceRedundantBy) =>
      diagnose(factsOf(tablet, backends, assumed), { forceRedundantBy, backendDownToleranceMs: 1 }),
    ),
  );
}

const silence = (backendId: string): string => `silence of ${backendId}`;
const mark = ({ ReplicaId }: ReplicaStatusRow): string => `mark of ${ReplicaId}`;
const lag = ({ ReplicaId }: ReplicaStatusRow): string => `lag of ${ReplicaId}`;

function subsetsOf([first, ...others]: readonly string[]): readonly (readonly string[])[] {
  return first === undefined ? [[]] : subsetsOf(others).flatMap((subset) => [subset, [first, ...subset]]);
}

function factsOf(tablet: TabletView, shown: readonly BackendView[], assumed: readonly string[]): TabletFacts {
  const backends = shown.map(({ id, alive, decommissioned }): BackendFacts => {
    const downMs = assumed.includes(silence(id)) ? Number.POSITIVE_INFINITY : 0;
    return { id, host: id, alive, decommissioned, downMs };
  });
  const replicas = tablet.replicas.map(
    (row): ReplicaFacts => ({
      backend: backends.find(({ id }) => id === row.BackendId),
      state: replicaStates.find((state) => state === row.State && !assumed.includes(mark(row))) ?? 'NORMAL',
      bad: Tablets.isBad(row),
      version: row.Version,
      lastFailedVersion: row.LastFailedVersion,
      lastSuccessVersion: row.LastSuccessVersion,
      tooFarBehind: assumed.includes(lag(row)),
      needFurtherRepair: false,
      diskDecommissioned: false,
    }),
  );
  const { replicationNum, visibleVersion } = tablet;
  return { replicationNum, visibleVersion, replicas, backends, recoverWithEmptyTablet: false };
}

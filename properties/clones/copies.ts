import type { TabletView } from '../../adapters/adapter.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  excuses,
  Faults,
  implied,
  type Say,
  type Step,
  stated,
  type TabletProperty,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { isVisible, lostFrom, targetOf } from '../writeQuorum/loading.ts';
import { recordedVersions } from '../writeQuorum/witnesses.ts';

const described = { level: 'must', suite: 'replication', needs: ['readReplica'] } as const;

/** Properties of what copies really hold, judged by reading single replicas (R05, R07, R10; clones.md). */
export const copyProperties: readonly TabletProperty[] = [
  {
    ...described,
    id: 'CL-3',
    title: 'a clone that has finished has brought everything that its source held',
    clauses: ['R10'],
    basis: stated('Automatic replica repair', 'the copy gets all the data that its healthy source has', 'R10'),
    conclusive: ['clone incomplete', 'rows twice'],
    form: 'eventually',
    start: watchCloned,
  },
  {
    ...described,
    id: 'CL-4',
    title: 'all replicas of a tablet return the same rows, however they were repaired',
    clauses: ['R07', 'R08'],
    basis: implied('Automatic replica repair', 'clones duplicate data, so replicas of one version hold the same'),
    form: 'eventually',
    start: watchEquality,
  },
  {
    ...described,
    id: 'CL-8',
    title: 'a write during a clone reaches the new replica, or that replica counts as behind',
    clauses: ['R10'],
    occasions: ['stallClones'],
    basis: implied('Automatic replica repair', 'loads go on during a repair, and health is told by versions'),
    conclusive: true,
    form: 'eventually',
    start: watchLoadedMeanwhile,
  },
  {
    ...described,
    id: 'CL-10',
    title: 'a replica really holds the version that is recorded of it',
    clauses: ['R05', 'R10'],
    witness: recordedVersions,
    basis: implied('Automatic replica repair', 'a backend copies the files first and updates the metadata then'),
    conclusive: ['recorded but not there', 'rows twice', 'version never held'],
    form: 'outcome',
    on: ['readReplica'],
    judge: (step, say) => {
      const reading = readingOf(step);
      if (reading !== undefined) judgeReading(step, say, reading, 'recorded but not there');
    },
  },
  {
    ...described,
    id: 'CL-12',
    title: 'a tablet that moves twice in quick succession keeps its data',
    clauses: ['R10', 'R11'],
    losesRows: { except: ['rows twice'] },
    basis: implied(
      'Automatic replica repair',
      'every clone duplicates the data of a healthy replica, also of one that was just made',
    ),
    conclusive: ['lost in a move', 'rows twice'],
    form: 'eventually',
    start: watchMoves,
  },
];

/** A replica that was read and that is recorded as complete. */
interface Reading {
  readonly tablet: TabletView;
  readonly row: ReplicaStatusRow;
  /** What it returned; undefined when it was refused. */
  readonly loads: readonly string[] | undefined;
}

const readingOf = memoizedLatest(({ command, outcome, before }: Step): Reading | undefined => {
  if (command.do !== 'readReplica') return undefined;
  const tablet = Cluster.tabletsIn(before, command.table, [command.partition])?.[command.bucket];
  const row = Tablets.rowOn(tablet, Cluster.backendNamed(before, command.backend)?.id ?? '');
  if (tablet === undefined || row === undefined || !Tablets.isComplete(row, tablet.visibleVersion)) return undefined;
  const [content] = outcome.kind === 'answered' ? outcome.contents : [];
  return { tablet, row, loads: content?.loads };
});

/** Why a reading says nothing of what the replica holds. */
const isInconclusive = excuses<[Step, Reading]>({
  'the outcome of the read is unknown': ({ outcome }) => outcome.kind === 'indefinite',
  'its backend is down': ({ before, ledger }, { row }) => {
    const backend = Cluster.backendWithId(before, row.BackendId);
    return backend?.alive !== true || ledger.crashed.has(backend.name);
  },
  'a loss may be unnoticed': ({ before, ledger }, { tablet, row }) =>
    Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, row.BackendId)),
  // A replica that has just been moved away reads as empty, and so does one that has just been marked for removal.
  'the replica is out of service': ({ after }, { tablet, row }) =>
    [row, Tablets.rowWithId(Cluster.tabletWithId(after, tablet.tabletId), row.ReplicaId)].some(
      (each) => each?.State !== 'NORMAL' || each.Status !== 'OK',
    ),
  'the visible version may be merged with a later one': (step, { tablet, row, loads = [] }) =>
    loads.length === 0 && Faults.mayBeMergedAhead(step, tablet, row),
  // A planner may leave out such a partition, and then know none of its tablets.
  'the partition was never loaded': (_, { tablet, loads }) => loads === undefined && tablet.visibleVersion <= 1,
});

/** Judges that the replica can be read, and has every acknowledged load once. */
function judgeReading(step: Step, say: Say, reading: Reading, kind: string): void {
  if (isInconclusive(say, step, reading)) return;
  say.exercised();
  const { tablet, row, loads } = reading;
  const name = Cluster.backendName(step.before, row.BackendId);
  if (loads === undefined) {
    const reason = step.outcome.kind === 'refused' ? step.outcome.message : 'no content';
    about(say, tablet).violated(
      'sound replica not readable',
      `the replica of ${Tablets.describe(tablet)} on ${name} is recorded as complete, but: ${reason}`,
    );
    return;
  }
  const missing = lostFrom(step, tablet.table, tablet.partition, loads);
  if (missing !== undefined)
    about(say, tablet).violated(
      kind,
      `the replica of ${Tablets.describe(tablet)} on ${name} is recorded as complete, but lacks the rows of ${missing}`,
    );
  const twice = loads.find((label, nth) => loads.indexOf(label) !== nth);
  if (twice !== undefined)
    about(say, tablet).violated(
      'rows twice',
      `the replica of ${Tablets.describe(tablet)} on ${name} returns the rows of ${twice} twice`,
    );
}

/** Clones that have finished in this step, with the replica that each has made or repaired. */
const finishedIn = memoizedLatest(({ after }: Step) => {
  const finished: { readonly task: TaskRow; readonly replicaId: string }[] = [];
  for (const task of after.ended) {
    const hasCopied = Tasks.isFinishedClone(task) && task.SrcBe !== task.DestBe;
    const row = hasCopied ? Tablets.rowOn(Cluster.tabletWithId(after, task.TabletId), task.DestBe) : undefined;
    if (row !== undefined) finished.push({ task, replicaId: row.ReplicaId });
  }
  return finished;
});

function watchCloned(): Watcher {
  const cloned = new Set<string>();
  return (step, say) => {
    for (const { replicaId } of finishedIn(step)) cloned.add(replicaId);
    const reading = readingOf(step);
    if (reading !== undefined && cloned.has(reading.row.ReplicaId))
      judgeReading(step, say, reading, 'clone incomplete');
  };
}

/** What was read of a tablet at one version. */
interface Read {
  readonly version: number;
  readonly backend: string;
  readonly replicaId: string;
  readonly loads: readonly string[];
}

function watchEquality(): Watcher {
  const cloned = new Set<string>();
  const reads = new Map<string, Read[]>();
  return (step, say) => {
    for (const { replicaId } of finishedIn(step)) cloned.add(replicaId);
    const reading = readingOf(step);
    if (reading?.loads === undefined || isInconclusive(say, step, reading)) return;
    const { tablet, row } = reading;
    const read = {
      version: tablet.visibleVersion,
      backend: Cluster.backendName(step.before, row.BackendId),
      replicaId: row.ReplicaId,
      loads: [...reading.loads].sort(),
    };
    const earlier = (reads.get(tablet.tabletId) ?? []).filter(({ version }) => version === read.version);
    reads.set(tablet.tabletId, [...earlier, read]);
    for (const other of earlier) judgeEquality(say, tablet, other, read, cloned);
  };
}

function judgeEquality(say: Say, tablet: TabletView, one: Read, other: Read, cloned: ReadonlySet<string>): void {
  const isCloneAndOther =
    one.replicaId !== other.replicaId && (cloned.has(one.replicaId) || cloned.has(other.replicaId));
  if (!isCloneAndOther) return;
  say.exercised();
  if (one.loads.join() === other.loads.join()) return;
  const difference = [...one.loads, ...other.loads].find(
    (label) => one.loads.includes(label) !== other.loads.includes(label),
  );
  about(say, tablet).violated(
    'replicas differ',
    `at version ${one.version} of ${Tablets.describe(tablet)} ${one.backend} and ${other.backend} differ in the rows of ${difference ?? 'a load'}`,
  );
}

/** The loads that became visible while a clone to a replica ran, by tablet and backend. */
function watchLoadedMeanwhile(): Watcher {
  const meanwhile = new Map<string, Set<string>>();
  return (step, say) => {
    noteLoad(step, meanwhile);
    const reading = readingOf(step);
    const loaded =
      reading === undefined ? undefined : meanwhile.get(`${reading.tablet.tabletId} ${reading.row.BackendId}`);
    if (reading?.loads === undefined || loaded === undefined || isInconclusive(say, step, reading)) return;
    const { loads, tablet } = reading;
    say.exercised();
    const missing = [...loaded].find((label) => !loads.includes(label));
    if (missing !== undefined)
      about(say, tablet).violated(
        'hole after a clone',
        `${missing} was loaded while ${Tablets.describe(tablet)} was cloned to ${Cluster.backendName(step.before, reading.row.BackendId)}, and is not there`,
      );
  };
}

function noteLoad(step: Step, meanwhile: Map<string, Set<string>>): void {
  const target = isVisible(step.outcome) ? targetOf(step) : undefined;
  if (target === undefined) return;
  for (const task of step.before.running) {
    const tablet = Cluster.tabletWithId(step.before, task.TabletId);
    if (tablet?.table !== target.table || !target.partitions.includes(tablet.partition)) continue;
    const key = `${task.TabletId} ${task.DestBe}`;
    meanwhile.set(key, (meanwhile.get(key) ?? new Set()).add(target.label));
  }
}

/** How often each tablet has got a replica on another backend. */
function watchMoves(): Watcher {
  const moves = new Map<string, number>();
  return (step, say) => {
    for (const { task } of finishedIn(step)) {
      if (Tasks.addsReplica(task)) moves.set(task.TabletId, (moves.get(task.TabletId) ?? 0) + 1);
    }
    const reading = readingOf(step);
    if (reading !== undefined && (moves.get(reading.tablet.tabletId) ?? 0) > 1)
      judgeReading(step, say, reading, 'lost in a move');
    if (step.command.do === 'query' && step.outcome.kind === 'answered') judgeQuery(step, say, moves);
  };
}

function judgeQuery(step: Step, say: Say, moves: ReadonlyMap<string, number>): void {
  for (const { table, partition, bucket, loads } of step.outcome.kind === 'answered' ? step.outcome.contents : []) {
    const tablet = Cluster.tabletsIn(step.before, table, [partition])?.[bucket];
    if (tablet === undefined || (moves.get(tablet.tabletId) ?? 0) < 2) continue;
    say.exercised();
    const missing = lostFrom(step, table, partition, loads);
    if (missing !== undefined)
      about(say, tablet).violated(
        'lost in a move',
        `${Tablets.describe(tablet)} was moved more than once, and a query misses the rows of ${missing}`,
      );
  }
}

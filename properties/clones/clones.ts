import type { TabletView } from '../../adapters/adapter.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  Faults,
  implied,
  type Property,
  repairWatcher,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
  whileRepairing,
} from '../questions/index.ts';
import { type Contents, lostFrom } from '../writeQuorum/loading.ts';
import { quorumOf } from '../writeQuorum/quorum.ts';
import { finishedClones } from '../writeQuorum/witnesses.ts';

const described = { level: 'must', suite: 'replication', needs: ['advance'] } as const;

/** Properties of clones (R07, R08, R10 to R12; clones.md). */
export const cloneProperties: readonly Property[] = [
  {
    ...described,
    id: 'CL-1',
    title: 'a lagging replica on a living backend catches up on that backend, and is not replaced by a new replica',
    clauses: ['R07'],
    occasions: ['crashBackend', 'failWrites', 'stallPublish'],
    basis: stated(
      'Automatic replica repair',
      'a lagging replica gets an incremental clone on the backend that stores it',
      'R07',
    ),
    form: 'step',
    of: 'tablet',
    judge: judgeInPlace,
  },
  {
    ...described,
    id: 'CL-2',
    title: 'a lost replica is replaced on a backend that had no replica of that tablet',
    clauses: ['R08'],
    basis: convention('TabletScheduler', 'a full clone goes to a backend without a record of the tablet'),
    form: 'step',
    of: 'tablet',
    judge: judgeReplacement,
  },
  {
    ...described,
    id: 'CL-5',
    title: 'a replica whose missing versions were compacted away is repaired all the same',
    clauses: ['R07', 'R08', 'R14'],
    basis: whileRepairing(
      stated('Automatic replica repair', 'a replica that lags too far for an incremental clone gets a full one', 'R08'),
    ),
    form: 'eventually',
    needs: ['advance', 'compact'],
    occasions: ['crashBackend', 'failWrites'],
    start: () =>
      repairWatcher('not repaired after compaction', (step, tablet) =>
        step.ledger.compacted.has(Cluster.placeOf(tablet)),
      ),
  },
  {
    ...described,
    id: 'CL-6',
    title: 'a clone that reports an older version than its task asked for is not accepted',
    clauses: ['R10', 'R11'],
    witness: finishedClones,
    conclusive: ['finished without success'],
    basis: implied(
      'Automatic replica repair',
      'a clone repairs a lag, so a replica that is still below its version is not repaired',
    ),
    form: 'step',
    of: 'tablet',
    judge: judgeAcceptedVersion,
  },
  {
    ...described,
    id: 'CL-7',
    title: 'a replica that is still being copied is neither read nor counted towards a write quorum',
    clauses: ['R10', 'R12'],
    occasions: ['stallClones'],
    basis: implied(
      'Automatic replica repair',
      'a full clone begins with an empty replica, which can neither answer nor make up a quorum',
    ),
    form: 'outcome',
    on: ['query', 'load'],
    judge: judgeUnfinishedReplica,
  },
  {
    ...described,
    id: 'CL-9',
    title: 'a full clone that was cancelled or timed out leaves no unfinished replica behind',
    clauses: ['R10', 'R11'],
    basis: convention('TabletSchedCtx', 'the unfinished replica is deleted when its task ends'),
    form: 'always',
    of: 'tablet',
    judge: judgeLeftover,
  },
];

function endedFor(step: Step, tablet: TabletView): readonly TaskRow[] {
  return Tasks.endedFor(step.after, tablet.tabletId);
}

/** Why a replica that was repaired in place may be gone all the same. */
const mayHaveGone = excuses<[Step, TabletView, ReplicaStatusRow]>({
  'the replica was bad': (_, __, was) => Tablets.isBad(was),
  // A task may remove a replica as it begins, to make room for its own.
  'replicas came or went meanwhile': (step, { tabletId }) =>
    Tasks.allIn(step.after).some(
      (task) => task.TabletId === tabletId && (Tasks.removesReplica(task) || Tasks.addsReplica(task)),
    ),
  'a report has removed a lost replica': (step, { tabletId }) => Faults.wasReportedAway(step, tabletId),
  // A repair may remove a redundant replica before it is finished, and that may be the one that has just caught up.
  'the replica was redundant': (_, after, { BackendId }) =>
    Tablets.rowOn(after, BackendId) === undefined && after.replicas.length >= after.replicationNum,
});

function judgeInPlace(step: Step, say: Say, before: TabletView, after: TabletView): void {
  for (const task of endedFor(step, after)) {
    const isInPlace = task.Status === 'VERSION_INCOMPLETE' && Tasks.isFinishedClone(task);
    const was = isInPlace ? Tablets.rowOn(before, task.DestBe) : undefined;
    if (was === undefined || mayHaveGone(say, step, after, was)) continue;
    say.exercised();
    const is = Tablets.rowOn(after, task.DestBe);
    if (is?.ReplicaId !== was.ReplicaId) {
      const fate =
        is === undefined
          ? 'is gone instead of being repaired'
          : 'was replaced, since its ReplicaId has changed. If it was repaired in place, let it keep its ReplicaId';
      about(say, after).violated('replica replaced', `the lagging replica of ${Tablets.describe(after)} ${fate}`);
    }
  }
}

/** After a removal the replica on a backend may be another one than the task has met. */
const followsRemoval = excuses<[Step, TabletView]>({
  'a replica was removed meanwhile': (step, tablet) => endedFor(step, tablet).some(Tasks.removesReplica),
  'a report has removed a lost replica': (step, { tabletId }) => Faults.wasReportedAway(step, tabletId),
});

/** A removal need not be a task of its own: a clone may remove what it has made redundant. */
const mayBeTrimmed = excuses<[Step, TabletView, backendId: string]>({
  'a clone to another backend may have removed the replica': (step, tablet, backendId) =>
    endedFor(step, tablet).some((task) => Tasks.isFinishedClone(task) && task.DestBe !== backendId),
});

/** The full clones, running or finished, whose replicas have appeared in this step. */
function fullClonesOf(step: Step, before: TabletView, after: TabletView): readonly TaskRow[] {
  if (Tablets.haveSameReplicas(before, after)) return [];
  const running = step.after.running.filter((task) => task.TabletId === after.tabletId);
  return [...endedFor(step, after).filter(Tasks.isFinishedClone), ...running].filter(
    (task) =>
      Tasks.addsReplica(task) &&
      after.replicas.some((row) => row.BackendId === task.DestBe && !Tablets.has(before, row.ReplicaId)),
  );
}

function judgeReplacement(step: Step, say: Say, before: TabletView, after: TabletView): void {
  for (const { DestBe } of fullClonesOf(step, before, after)) {
    if (followsRemoval(say, step, after)) return;
    say.exercised();
    const was = Tablets.rowOn(before, DestBe);
    // A replica whose data is gone leaves the catalog without a task.
    const isGone = Faults.mayBeLost(step.ledger, before, Cluster.backendName(step.after, DestBe));
    if (was === undefined || was.State === 'CLONE') continue;
    if (isGone) say.skipped?.('the replica may be lost');
    else if (!mayBeTrimmed(say, step, after, DestBe)) {
      about(say, after).violated(
        'backend reused',
        `the new replica of ${Tablets.describe(after)} is on ${Cluster.backendName(step.after, DestBe)}, which had one already`,
      );
    }
  }
}

/** The frontend accepts a clone by the version that was copied, but records the one that is applied (clones.md#reports-of-clones). */
const hidesReportedVersion = excuses<[Step, TabletView, TaskRow]>({
  // A clone for a missing replica is incremental too if it finds the files of an earlier one.
  'a primary-key replica may not have applied its incremental clone yet': ({ after, ledger }, { table }, task) =>
    Cluster.table(after, table)?.hasPrimaryKey === true &&
    (task.Status !== 'REPLICA_MISSING' || ledger.residue?.leftovers?.has(pairKey(task.TabletId, task.DestBe)) === true),
});

function judgeAcceptedVersion(step: Step, say: Say, _before: TabletView, after: TabletView): void {
  for (const task of endedFor(step, after)) {
    const row = Tasks.isFinishedClone(task) ? Tablets.rowOn(after, task.DestBe) : undefined;
    const isAccepted = row !== undefined && row.State !== 'CLONE';
    if (!isAccepted || followsRemoval(say, step, after) || hidesReportedVersion(say, step, after, task)) continue;
    say.exercised();
    if (row.Version < task.VisibleVer) {
      about(say, after).violated(
        'stale clone accepted',
        `the clone of ${Tablets.describe(after)} finished for version ${task.VisibleVer}, but its replica is at ${row.Version}`,
      );
    }
  }
}

function judgeUnfinishedReplica(step: Step, say: Say): void {
  const { command, outcome } = step;
  if (command.do === 'query' && outcome.kind === 'answered') judgeRead(step, say, command.table, outcome.contents);
  if (command.do === 'load' && outcome.kind === 'loaded') judgeCount(step, say, command.table, command.partitions);
}

function isBeingCopied(tablet: TabletView): boolean {
  return tablet.replicas.some((row) => row.State === 'CLONE');
}

function judgeRead(step: Step, say: Say, table: string, contents: Contents): void {
  for (const content of contents) {
    const tablet = Cluster.tabletsIn(step.before, table, [content.partition])?.[content.bucket];
    if (tablet === undefined || !isBeingCopied(tablet)) continue;
    say.exercised();
    const lost = lostFrom(step, table, content.partition, content.loads);
    if (lost !== undefined)
      about(say, tablet).violated(
        'unfinished replica read',
        `while ${Tablets.describe(tablet)} was being copied, a query missed the rows of ${lost}`,
      );
  }
}

function judgeCount(step: Step, say: Say, table: string, partitions: readonly string[]): void {
  const view = Cluster.table(step.before, table);
  if (view === undefined) return;
  for (const tablet of Cluster.tabletsIn(step.before, table, partitions)?.filter(isBeingCopied) ?? []) {
    const quorum = quorumOf(tablet.replicationNum, view.writeQuorum);
    say.exercised();
    // Whether a finished replica that is behind may count is for WQ-10 to say.
    const finished = tablet.replicas.filter((row) => row.State !== 'CLONE' && !Tablets.isBad(row)).length;
    if (finished < quorum) {
      about(say, tablet).violated(
        'unfinished replica counted',
        `a write succeeded with ${finished} finished replicas of ${Tablets.describe(tablet)}, quorum ${quorum}`,
      );
    }
  }
}

/** Why an unfinished replica may be there without a clone. */
const mayLinger = excuses<[Step, ReplicaStatusRow]>({
  'its clone ended with the former leader': ({ command, ledger }, { ReplicaId }) =>
    command.do === 'changeLeader' || ledger.orphans.has(ReplicaId),
  'the scheduler has its task in hand': ({ after }, { TabletId }) => Tasks.isInHand(after, TabletId),
});

function judgeLeftover(step: Step, say: Say, tablet: TabletView): void {
  const hasFullClone = isBeingCopied(tablet) || endedFor(step, tablet).some(Tasks.addsReplica);
  if (!hasFullClone) return;
  say.exercised();
  const isCopiedTo = ({ BackendId }: ReplicaStatusRow): boolean =>
    step.after.running.some((task) => task.TabletId === tablet.tabletId && task.DestBe === BackendId);
  for (const row of tablet.replicas) {
    if (row.State === 'CLONE' && !isCopiedTo(row) && !mayLinger(say, step, row))
      about(say, tablet).violated(
        'unfinished replica left',
        `${Tablets.describe(tablet)} has an unfinished replica on backend ${row.BackendId}, but no clone to it runs`,
      );
  }
}

import type { Observation } from '../../adapters/adapter.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  excuses,
  Faults,
  implied,
  Loads,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { discardedClones } from './discardedClones.ts';

/** That a task which says FINISHED has done its work (R10, R11, R23). */
export const arrivalProperties: readonly Property[] = [
  {
    id: 'CL-14',
    title: 'a clone that is FINISHED has left a replica on its destination',
    clauses: ['R10', 'R11', 'R23'],
    basis: implied('Automatic replica repair', 'a task is done when its destination has copied the replica'),
    basisOfKinds: {
      'good clone discarded': convention('TabletSchedCtx', 'a clone counts if it has the version of its task'),
    },
    witness: discardedClones,
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    form: 'eventually',
    start: watchArrivals,
  },
];

/** A running cluster is read view by view, so there the replica may show one look later than its task. */
function watchArrivals(): Watcher {
  let awaited: readonly TaskRow[] = [];
  return (step, say) => {
    if (awaited.length + step.after.ended.length === 0) return;
    const finished = step.after.ended.filter(Tasks.isFinishedClone);
    const absent = [...awaited, ...finished].filter((task) => isAbsent(step, say, task));
    awaited = step.isRunning === true ? absent.filter((task) => finished.includes(task)) : [];
    for (const task of absent) if (!awaited.includes(task)) tellAbsent(step, say, task);
  };
}

function isAbsent(step: Step, say: Say, task: TaskRow): boolean {
  const tablet = Cluster.tabletWithId(step.after, task.TabletId);
  if (tablet === undefined) return false;
  const row = Tablets.rowOn(tablet, task.DestBe);
  if (row === undefined) return !mayHaveGone(say, step, task);
  say.exercised();
  return false;
}

/** Why the replica may have come and gone unseen. */
const mayHaveGone = excuses<[Step, TaskRow]>({
  'another task may have removed the replica': ({ after }, task) => hasSuccessor(after, task),
  'the destination is dead or leaves': ({ after }, { DestBe }) => {
    const backend = Cluster.backendWithId(after, DestBe);
    return backend?.alive !== true || backend.decommissioned;
  },
  'the task may have found its own copy redundant': mayHaveTrimmed,
  'the replica may have been lost': ({ command, ledger }) => !Faults.isQuiet(command) || ledger.lost.size > 0,
});

/** A task may remove what is redundant before it ends. That is its own copy if this has missed a load, or if the lost replica is back. */
function mayHaveTrimmed(step: Step, { TabletId, Type, VisibleVer }: TaskRow): boolean {
  const tablet = Cluster.tabletWithId(step.after, TabletId);
  if (tablet === undefined || Tablets.completeRows(tablet).length < tablet.replicationNum) return false;
  const isBack = Type === 'REPAIR' && Tablets.isHealthy(tablet, step.after);
  return isBack || tablet.visibleVersion > VisibleVer || Loads.areUnfinished(step);
}

function hasSuccessor(seen: Observation, task: TaskRow): boolean {
  const mayHaveRemoved = (other: TaskRow): boolean =>
    other.State === 'FINISHED' && other.DestBe !== task.DestBe && (other.Finished ?? 0) >= (task.Finished ?? 0);
  const isRemoving = Tasks.openIn(seen).some(
    (other) => other.TabletId === task.TabletId && Tasks.removesReplica(other),
  );
  return isRemoving || Tasks.isInHand(seen, task.TabletId) || Tasks.endedFor(seen, task.TabletId).some(mayHaveRemoved);
}

function tellAbsent({ after }: Step, say: Say, { TabletId, DestBe }: TaskRow): void {
  say.exercised();
  about(say, { tablet: TabletId, backend: DestBe }).violated(
    'finished without a replica',
    `the clone of tablet ${TabletId} to ${Cluster.backendName(after, DestBe)} is FINISHED, but the tablet has no replica there`,
  );
}

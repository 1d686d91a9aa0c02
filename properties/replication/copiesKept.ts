import type { TabletView } from '../../adapters/adapter.ts';
import { countOf } from '../../model/util/lists.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  excuses,
  Faults,
  factsOfStaleMark,
  type Say,
  type Step,
  Tablets,
  Tasks,
} from '../questions/index.ts';

/** Why the scheduler may have left a tablet without a complete replica although it had sound ones. */
const mayTakeTheLast = excuses<[step: Step, before: TabletView, after: TabletView]>({
  // While nobody could know that a copy is gone, removing another one was not wrong.
  'a loss may be unnoticed': (step, before) =>
    hasUnnoticedLoss(step, before, [...Tablets.completeRows(before), ...repairedIn(step, before)]),
  'a release removes by force': mayForceOut,
  // The load may have left the sound ones behind. A release then removes a dead replica, even the last complete one.
  'a load became visible meanwhile': (step, before, after) =>
    !step.profile.keepsLastCopy &&
    before.visibleVersion !== after.visibleVersion &&
    countReadable(step, before) < Tablets.completeRows(before).length,
  // A release lets replicas that were marked bad since they were written make a load visible.
  'a load has left them behind, and none is gone': ({ isReal }, before, after) =>
    isReal === true &&
    before.visibleVersion !== after.visibleVersion &&
    before.replicas.every(({ ReplicaId }) => Tablets.has(after, ReplicaId)),
});

/** Judges that a tablet which had a sound replica still has a complete one, and not only on backends that are known to be down (SC-15). */
export function judgeLastCopy(step: Step, say: Say, before: TabletView, after: TabletView): void {
  const sound = countReadable(step, before);
  if (sound === 0 || mayTakeTheLast(say, step, before, after)) return;
  say.exercised();
  if (Tablets.completeRows(after).length === 0)
    about(say, after).violated(
      'last copy removed',
      `${Tablets.describe(after)} had ${sound} complete replicas and has none now`,
      factsOfStaleMark(step, after),
    );
  else if (hasLostTheLiving(step, before, after))
    about(say, after).violated(
      'last copy removed',
      `${Tablets.describe(after)} had ${sound} complete replicas on living backends and has none now; the backends of the others are dead`,
    );
}

/** A load that became visible meanwhile may have left the living replicas behind, and then they were rightly removed. */
function hasLostTheLiving(step: Step, before: TabletView, after: TabletView): boolean {
  const isDown = ({ BackendId }: ReplicaStatusRow): boolean => Faults.isKnownToBeDown(step, BackendId);
  if (before.visibleVersion !== after.visibleVersion || !Tablets.completeRows(after).every(isDown)) return false;
  return Tablets.completeRows(before).some((row) => !isDown(row) && !Tablets.has(after, row.ReplicaId));
}

/** How many replicas are complete, and on backends that run. */
function countReadable({ before, ledger }: Step, tablet: TabletView): number {
  return countOf(
    Tablets.completeRows(tablet),
    (row) => row.Status === 'OK' && !ledger.crashed.has(Cluster.backendName(before, row.BackendId)),
  );
}

/** On a real system, a late report of a loss can turn a replica bad after its repair. */
function repairedIn({ isReal, after }: Step, tablet: TabletView): readonly ReplicaStatusRow[] {
  const clones = isReal === true ? Tasks.endedFor(after, tablet.tabletId).filter(Tasks.isFinishedClone) : [];
  return clones.flatMap(({ DestBe }) => Tablets.rowOn(tablet, DestBe) ?? []);
}

function hasUnnoticedLoss({ before, ledger }: Step, tablet: TabletView, rows: readonly ReplicaStatusRow[]): boolean {
  return rows.some(
    (row) => !Tablets.isBad(row) && Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, row.BackendId)),
  );
}

/** Why fewer complete replicas may be left than the scheduler counted. */
const mayHaveMiscounted = excuses<[step: Step, before: TabletView, after: TabletView]>({
  'a load became visible meanwhile': (_, before, after) => before.visibleVersion !== after.visibleVersion,
  'a release removes by force': mayForceOut,
  'a loss may be unnoticed': (step, before) => hasUnnoticedLoss(step, before, before.replicas),
});

/** Judges that a complete replica goes only when its tablet has enough of them (SC-27). */
export function judgeNeededCopies(step: Step, say: Say, before: TabletView, after: TabletView): void {
  const complete = Tablets.completeRows(before);
  const gone = complete.find((row) => !Tablets.has(after, row.ReplicaId) && isSettledOn(step, row));
  if (gone === undefined || mayHaveMiscounted(say, step, before, after)) return;
  say.exercised();
  const left = Tablets.completeRows(after).length;
  if (left < after.replicationNum && left < complete.filter((row) => isSettledOn(step, row)).length)
    about(say, after).violated(
      'needed copy removed',
      `the complete replica of ${Tablets.describe(after)} on ${Cluster.backendName(step.before, gone.BackendId)} was removed, and ${left} of ${after.replicationNum} are left`,
      factsOfStaleMark(step, after),
    );
}

/** Whether the backend of the replica lives and stays. */
function isSettledOn({ before, ledger }: Step, { BackendId }: ReplicaStatusRow): boolean {
  const backend = Cluster.backendWithId(before, BackendId);
  return backend?.alive === true && !backend.decommissioned && !ledger.crashed.has(backend.name);
}

/** A release that removes a replica by force looks for no other complete one, but takes a bad one first (scheduler.md#forced-removal). */
function mayForceOut(step: Step, before: TabletView, after: TabletView): boolean {
  if (step.profile.keepsLastCopy) return false;
  const keepsBad = before.replicas.some((row) => {
    const now = Tablets.rowWithId(after, row.ReplicaId);
    return Tablets.isBad(row) && now !== undefined && Tablets.isBad(now);
  });
  return !keepsBad && Tasks.endedFor(step.after, after.tabletId).some(({ Status }) => Status === 'FORCE_REDUNDANT');
}

/**
 * A repair may remove what it has made redundant before it is marked as finished. One for a missing replica does so only if some replica
 * was lost when it began, which may have come back since. It makes none redundant that was there and only needed to catch up.
 */
function clonesThatReplace(step: Step, before: TabletView): number {
  const wasMissing = before.replicas.some(
    (row) => holdsNothing(step, before, row) || Faults.mayLackMerged(step, before, row),
  );
  return countOf(
    Tasks.endedFor(step.after, before.tabletId),
    (task) =>
      task.Type === 'REPAIR' &&
      task.State === 'FINISHED' &&
      !Tasks.removesReplica(task) &&
      (wasMissing || task.Status !== 'REPLICA_MISSING' || Tasks.isOpenIn(step.before, task)),
  );
}

/** A release takes a replica out of its catalog, without a task, when reports no longer have it (clones.md#tablet-reports). */
const mayBeStruckOff = excuses<[Step, TabletView, ReplicaStatusRow]>({
  'a report may have shown that its data is gone': ({ isReal, ledger, before }, tablet, { BackendId }) =>
    isReal === true && Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, BackendId)),
});

/** Judges that each replica that is gone was redundant, and that a task has removed it (SC-16). */
export function judgeRemovals(step: Step, say: Say, before: TabletView, after: TabletView): void {
  const removals = Tasks.endedFor(step.after, after.tabletId).filter(
    (task) => task.State === 'FINISHED' && Tasks.removesReplica(task),
  );
  const gone = before.replicas.filter((row) => row.State !== 'CLONE' && !Tablets.has(after, row.ReplicaId));
  const removed = gone.filter((row) => !mayBeStruckOff(say, step, before, row));
  if (removals.length === 0 && removed.length === 0) return;
  say.exercised();
  if (removed.length > removals.length + clonesThatReplace(step, before)) {
    about(say, after).violated(
      'removed without a task',
      `${removed.length} replicas of ${Tablets.describe(after)} are gone, but ${removals.length} tasks removed one`,
    );
  }
  const forced = removals.some((task) => task.Status === 'FORCE_REDUNDANT');
  if (
    !forced &&
    removed.length > 0 &&
    after.replicas.length + gone.length - removed.length < Math.min(before.replicationNum, before.replicas.length)
  ) {
    about(say, after).violated(
      removed.every((row) => mayBeGivenUp(step, before, row)) ? 'lost replica removed first' : 'removed below N',
      `${Tablets.describe(after)} has ${after.replicas.length} of ${before.replicationNum} replicas after redundant ones were removed`,
    );
  }
}

/** No view shows whether a replica that lags can still catch up. CL-13 objects if it is replaced although it could. */
function mayBeGivenUp(step: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  return holdsNothing(step, tablet, row) || !Tablets.isComplete(row, tablet.visibleVersion);
}

/** Whether nothing can be read from the replica, so that its tablet loses nothing with it. */
function holdsNothing({ before, ledger }: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  const backend = Cluster.backendWithId(before, row.BackendId);
  if (backend?.alive !== true || Tablets.isBad(row)) return true;
  return ledger.crashed.has(backend.name) || Faults.mayBeLost(ledger, tablet, backend.name);
}

import type { TabletView } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import * as Cluster from './cluster.ts';
import { hasRoomOnEveryDisk, hasRoomOnSomeDisk, keptFree } from './diskRoom.ts';
import * as Loads from './loads.ts';
import type { Facts, Step } from './property.ts';
import * as Tablets from './tablets.ts';
import * as Tasks from './tasks.ts';

/** What tells apart why a tablet is not repaired. */
export function factsOfUnrepaired(step: Step, tablet: TabletView): Facts {
  const complete = Tablets.completeRows(tablet);
  // A replica on a decommissioned backend is shown as DEAD too.
  const living = complete.filter(({ BackendId }) => Cluster.backendWithId(step.after, BackendId)?.alive === true);
  const sources = living.length > 0 ? living : complete;
  return {
    onlySourceLeaves: sources.length > 0 && sources.every(({ State }) => State === 'DECOMMISSION'),
    anotherLags: tablet.replicas.some((row) => row.Status === 'VERSION_ERROR' && !Tablets.isBad(row)),
    tooFewReplicas: tablet.replicas.filter(isCounted).length < tablet.replicationNum,
    ...(tablet.replicas.some((row) => lagsOnFullDisk(step, tablet, row)) && { lagsOnFullDisk: true }),
    ...(isCopiedToFullDisk(step, tablet) && { copiedToFullDisk: true }),
    ...(needsMarkedReplica(step, tablet) && { needsMarkedReplica: true }),
    ...(isStarved(step, tablet) && { behindEndlessRepairs: true }),
  };
}

/** A replica that is marked for removal is missing to the checker, also once its backend is to stay. One that lags is not. */
function isCounted(row: ReplicaStatusRow): boolean {
  return (
    row.State !== 'DECOMMISSION' && (row.Status === 'OK' || (row.Status === 'VERSION_ERROR' && !Tablets.isBad(row)))
  );
}

/** Whether a marked replica is missed, and no living backend can take a successor (scheduler.md#waiting-for-loads). */
function needsMarkedReplica(step: Step, tablet: TabletView): boolean {
  const { replicas, replicationNum } = tablet;
  const others = step.after.backends.filter(({ id, alive }) => alive && Tablets.rowOn(tablet, id) === undefined);
  const isShort =
    replicas.some(({ State }) => State === 'DECOMMISSION') && replicas.filter(isCounted).length < replicationNum;
  // With a replica on every living backend a release makes room by force, but never for a single replica.
  const makesRoom = others.length === 0 && replicationNum > 1;
  return isShort && !makesRoom && others.every((each) => each.decommissioned || !hasRoomOnSomeDisk(step, each));
}

/** Other files do not count toward the limit of a destination (scheduler.md#choosing-a-destination). */
function isCopiedToFullDisk({ before, after, profile, isReal }: Step, { tabletId }: TabletView): boolean {
  const isFull = ({ DestBe, DestPath }: TaskRow): boolean => {
    const disk = Cluster.backendWithId(after, DestBe)?.disks.find(({ pathHash }) => pathHash === DestPath);
    return disk !== undefined && disk.freeBytes <= keptFree(profile, disk.totalBytes);
  };
  const all = [...before.running, ...Tasks.allIn(after)];
  // Clones that fail there again and again also hold the slots that other tablets wait for.
  const causes = waitsForSlot(after.pending, tabletId) ? all : all.filter((task) => task.TabletId === tabletId);
  return isReal === true && causes.filter(Tasks.addsReplica).some(isFull);
}

function waitsForSlot(pending: readonly TaskRow[], tabletId: string): boolean {
  return pending.some((task) => task.TabletId === tabletId && task.ErrMsg.startsWith('path busy'));
}

/** Whether its task waits for a slot while a committed load has other tablets repaired in vain (scheduler.md#endless-repairs). */
function isStarved(step: Step, { tabletId }: TabletView): boolean {
  const { pending, ended } = step.after;
  const isInVain = (task: TaskRow): boolean => {
    const table = Cluster.tabletWithId(step.after, task.TabletId)?.table;
    return Tasks.isFinishedRepair(task) && table !== undefined && Loads.mayBecomeVisible(step, table);
  };
  return waitsForSlot(pending, tabletId) && ended.some(isInVain);
}

/** A release repairs such a replica in place, and fails each time (scheduler.md#repair-in-place). */
function lagsOnFullDisk(step: Step, { visibleVersion }: TabletView, row: ReplicaStatusRow): boolean {
  const home = Cluster.backendWithId(step.after, row.BackendId);
  const lags = row.State !== 'CLONE' && !Tablets.isBad(row) && !Tablets.isComplete(row, visibleVersion);
  return step.isReal === true && lags && home?.alive === true && !hasRoomOnEveryDisk(step, home);
}

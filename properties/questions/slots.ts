import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import { memoized, memoizedLatest } from '../../model/util/memo.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow, SlotsRow, TaskRow } from '../../model/views/replication.ts';
import * as Cluster from './cluster.ts';
import * as Limits from './limits.ts';
import type { Facts, Say, Step } from './property.ts';
import * as Tablets from './tablets.ts';
import * as Tasks from './tasks.ts';

/** A path in words. */
export function pathName({ PathHash, BeId }: SlotsRow): string {
  return `path ${PathHash} of backend ${BeId}`;
}

/** Whether the clone takes a slot that is listed: where balancing has slots of its own, moves take none of those (R31). */
export function areListedFor(profile: Profile, task: TaskRow): boolean {
  return task.Type === 'REPAIR' || profile.balanceSlotsPerPath === 0;
}

/** Whether the clone occupies a slot of the path at either end. */
export function areUsedBy(task: TaskRow, path: SlotsRow): boolean {
  return isSource(task, path) || isDestination(task, path);
}

/** Whether the clone reads from the path. */
export function isSource({ SrcBe, SrcPath }: TaskRow, { BeId, PathHash }: SlotsRow): boolean {
  return SrcBe === BeId && SrcPath === PathHash;
}

/** Whether the clone writes to the path. */
export function isDestination({ DestBe, DestPath }: TaskRow, { BeId, PathHash }: SlotsRow): boolean {
  return DestBe === BeId && DestPath === PathHash;
}

/** Those of the clones that take slots of the path that are listed. */
export function takersOf(path: SlotsRow, tasks: readonly TaskRow[], { profile }: Step): TaskRow[] {
  return tasks.filter((task) => areUsedBy(task, path) && areListedFor(profile, task));
}

/** Whether so few clones can have used the path in the step that it had a free slot at every moment. */
export function wasNeverFull(step: Step, path: SlotsRow): boolean {
  return neverFullIn(step)(path);
}

/** Each pair of a waiting and a started task asks about the same few paths. */
const neverFullIn = memoizedLatest((step: Step) => memoized((path: SlotsRow) => hadFewClones(step, path)));

function hadFewClones(step: Step, path: SlotsRow): boolean {
  const { before, after } = step;
  const takers = holdersOf(path, [...before.running, ...after.running, ...after.ended], step);
  const clones = new Set(takers.map((task) => `${Tasks.identity(task)} ${task.LstSched}`));
  return clones.size < usableIn(step, path) && !Tasks.hasHiddenClone(step);
}

/** In a release moves take the same slots as repairs, whatever the profile says. SL-9 objects to that. */
function holdersOf(path: SlotsRow, tasks: readonly TaskRow[], step: Step): TaskRow[] {
  return step.isReal === true ? tasks.filter((task) => areUsedBy(task, path)) : takersOf(path, tasks, step);
}

/**
 * How many slots of the path clones could get all through the step. A slot that is neither free nor held by a clone is
 * lost (clones.md#disks-that-come-back). SL-2 and SL-4 object to that; no other property may count on such a slot.
 */
export function usableIn(step: Step, path: SlotsRow): number {
  const lost = [step.before, step.after].flatMap(({ slots, running }) =>
    slots
      .filter(({ BeId, PathHash }) => BeId === path.BeId && PathHash === path.PathHash)
      .map(({ TotalSlots, AvailSlots }) => TotalSlots - AvailSlots - holdersOf(path, running, step).length),
  );
  return path.TotalSlots - Math.max(0, ...lost);
}

/** How it is called when moves take slots that are listed, although the documents give them slots of their own (R31). */
export const takenByMoves = 'taken by moves';

/**
 * Whether running moves explain every slot that is missing on the path, so that none is lost.
 *
 * @param used how many repairs use the path.
 */
export function areTakenByMoves({ after, profile }: Step, path: SlotsRow, used: number): boolean {
  const moves = after.running.filter((task) => !areListedFor(profile, task) && areUsedBy(task, path)).length;
  const missing = path.TotalSlots - used - path.AvailSlots;
  return missing > 0 && missing <= moves;
}

/**
 * The kind of a failure about this path. Moves of a release give back slots that they never took (clones.md#slots-freed-twice). That has
 * a kind of its own, so that tolerating it hides neither lost slots nor a surplus that no move can have caused.
 */
export function kindOn(step: Step, path: SlotsRow, otherwise: string): string {
  const used = step.after.running.filter((task) => areUsedBy(task, path)).length;
  const mayMove =
    step.isReal === true && (step.ledger.residue?.mayHaveMoved === true || !Limits.isBalancingOff(step.ledger));
  if (path.AvailSlots <= path.TotalSlots - used) return otherwise;
  if (mayMove) return 'surplus while balancing';
  return step.ledger.residue?.unlistedPaths.includes(path.PathHash) === true
    ? 'surplus on a disk that came back'
    : otherwise;
}

/**
 * What tells the causes of wrong numbers of slots apart. A disk that comes back while the number changes leaves its path with another
 * total than the others (clones.md#disks-that-come-back). It takes a running cluster, and may have happened before the scenario.
 */
export function factsOf({ after, ledger, profile, isReal }: Step, path: SlotsRow): Facts {
  const usual = Limits.slots(ledger) ?? profile.slotsPerPath;
  const isAlone = after.slots.length === 1 || after.slots.some(({ TotalSlots }) => TotalSlots === usual);

  return { totalOfItsOwn: isReal === true && isAlone && path.TotalSlots !== usual };
}

/** The slots of a path before and after a step. */
export interface Change {
  readonly was: SlotsRow;
  readonly is: SlotsRow;
}

/** The paths on which a replica may lie: all those of its backend, since the status of a replica does not name its disk. */
export type Paths = readonly [Change, ...Change[]];

/** Whether a slot was free before and is free after, on whichever path the replica lies. */
export function areFree(paths: Paths): boolean {
  return paths.every(({ was, is }) => was.AvailSlots > 0 && is.AvailSlots > 0);
}

/** Whether none was free before and none is after, on whichever path the replica lies. */
export function areBusy(paths: Paths): boolean {
  return paths.every(({ was, is }) => was.AvailSlots <= 0 && is.AvailSlots <= 0);
}

/**
 * A repair that waits, of which is certain what it needs: a slot on the path of its only lagging replica, and one on the path
 * of any of its complete ones.
 */
export interface WaitingRepair {
  /** As it waits after the step, and as it waited before. */
  readonly task: TaskRow;
  readonly was: TaskRow;
  readonly tablet: TabletView;
  readonly destination: Paths;
  readonly sources: readonly Paths[];
}

/** Why a case is not judged whose verdict depends on the disk of a replica. */
export const unknownPath = 'nobody can tell which path the repair needs';

/** A release skips the rounds of its scheduler while a living backend has not reported its paths to a new leader (clones.md#slots). */
export function maySkipRounds({ isReal, before, after }: Step): boolean {
  const isUnreported = ({ alive, disks }: BackendView): boolean =>
    alive && disks.some(({ pathHash }) => pathHash === '0');
  return isReal === true && (before.backends.some(isUnreported) || after.backends.some(isUnreported));
}

/** Whether the scheduler has come to a task that waited all through the step: the task says so, or the step was long enough. */
export function wasTried(step: Step, was: TaskRow, is: TaskRow): boolean {
  if (is.FailedSched > was.FailedSched) return true;
  return step.after.nowMs - step.before.nowMs >= Limits.longestRoundMs(step) && !maySkipRounds(step);
}

/** The repairs in place that waited through a whole step with a round of the scheduler. Where their needs are uncertain, that is said. */
export function waitedFor(step: Step, say: Say): readonly WaitingRepair[] {
  const found = repairsWaitingIn(step);
  for (const each of found) if (typeof each === 'string') say.skipped?.(each);
  return found.filter((each) => typeof each !== 'string');
}

const repairsWaitingIn = memoizedLatest((step: Step): readonly (WaitingRepair | string)[] => {
  const { before, after, command, profile } = step;
  const hasRound = command.do === 'advance' && command.seconds * 1000 >= profile.schedulerIntervalMs;
  if (!hasRound || before.pending.length === 0 || maySkipRounds(step)) return [];
  return after.pending.map((task) => waitingRepair(step, task)).filter((repair) => repair !== undefined);
});

/** A replica that only misses loads that are not visible yet may have to wait for those. */
function canCatchUpNow(row: ReplicaStatusRow, { visibleVersion }: TabletView): boolean {
  return row.State === 'NORMAL' && !Tablets.isBad(row) && row.Version < visibleVersion;
}

/** What the task needs, or why that is uncertain; undefined when it is no repair in place that has waited before. */
function waitingRepair(step: Step, task: TaskRow): WaitingRepair | string | undefined {
  const { before, after } = step;
  const repairsInPlace = task.Type === 'REPAIR' && task.Status === 'VERSION_INCOMPLETE';
  const was = repairsInPlace ? Tasks.sameIn(before.pending, task) : undefined;
  const tablet = was && Cluster.tabletWithId(after, task.TabletId);
  if (was === undefined || tablet === undefined) return undefined;
  const isUnchanged = was.Status === task.Status && at(before.tablets, tablet.index) === tablet;
  if (!isUnchanged || !Cluster.hasSameBackends(before, after)) return 'the cluster has changed meanwhile';
  const complete = Tablets.completeRows(tablet);
  const [lagging, ...others] = tablet.replicas.filter((row) => !complete.includes(row));
  if (lagging === undefined || others.length > 0 || !canCatchUpNow(lagging, tablet))
    return 'nobody can tell which replica is to catch up';
  const destination = pathsOf(step, lagging);
  const sources = sourcesAmong(step, complete)
    .map((row) => pathsOf(step, row))
    .filter((paths) => paths !== undefined);
  return destination === undefined ? unknownPath : { task, was, tablet, destination, sources };
}

/** A release copies from a replica that is about to go only if there is no other (scheduler.md#choosing-a-source). */
function sourcesAmong({ isReal }: Step, complete: readonly ReplicaStatusRow[]): readonly ReplicaStatusRow[] {
  const hasChoice = isReal === true && complete.some(({ State }) => State === 'NORMAL');
  return complete.filter(({ Status, State }) => Status === 'OK' && !(hasChoice && State === 'DECOMMISSION'));
}

/** The paths on which a replica may lie, if its backend lives and the slots of all its disks are listed throughout. */
function pathsOf({ before, after }: Step, { BackendId }: ReplicaStatusRow): Paths | undefined {
  const backend = Cluster.backendWithId(after, BackendId);
  if (backend?.alive !== true) return undefined;
  const [earlier = [], later = []] = [before, after].map(({ slots }) => slots.filter(({ BeId }) => BeId === BackendId));
  const paths = later.flatMap((is) =>
    earlier.filter((was) => was.PathHash === is.PathHash).map((was) => ({ was, is })),
  );
  const [first, ...others] = paths;
  const areAllListed = [earlier, later, paths].every(({ length }) => length === backend.disks.length);
  const mayLieOffline = others.length > 0 && backend.disks.some(({ online }) => !online);
  return first === undefined || !areAllListed || mayLieOffline ? undefined : [first, ...others];
}

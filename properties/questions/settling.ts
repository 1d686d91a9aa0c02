import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { Ledger } from '../../model/history/ledger.ts';
import type { Profile } from '../../model/profile.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import { cases } from './cases.ts';
import * as Cluster from './cluster.ts';
import { hasRoomOnSomeDisk } from './diskRoom.ts';
import { declines, excuses } from './excuses.ts';
import * as Faults from './faults.ts';
import * as Limits from './limits.ts';
import type { Say, Step, Watcher } from './property.ts';
import { about } from './subject.ts';
import * as Tablets from './tablets.ts';
import * as Tasks from './tasks.ts';
import { factsOfUnrepaired } from './unrepaired.ts';

/**
 * How long a cluster without faults may take until every tablet is healthy: what hangs runs into its timeout first, then
 * each replica takes a round of the checker and its clone, on whatever slots there are.
 */
export function settleBoundMs({ profile, ledger, before }: Step): number {
  return settleMs(profile, Limits.longestTimeoutMs(ledger, profile, before));
}

/** The same for clones with this timeout. */
export function settleMs(profile: Profile, timeoutMs: number): number {
  const rounds = 12 * profile.checkerIntervalMs;
  return profile.backendDownToleranceMs + 3 * profile.repairDelayMs + timeoutMs + rounds;
}

/**
 * How much longer than in the reference the repairs took that finished in this step, since faults ended. Nothing promises a speed, so this
 * is added to the bound. So is all of a step in which a clone was held back on purpose, or a real system worked off a backlog.
 */
export function overtimeMs({ before, after, profile, isReal }: Step, sinceMs: number): number {
  if (before.pending.some(isHeldBack) || after.pending.some(isHeldBack)) return after.nowMs - before.nowMs;
  if (after.ended.length === 0) return 0;
  if (isReal === true && [before, after].some(hasBacklog) && after.ended.some(Tasks.isFinishedRepair))
    return after.nowMs - before.nowMs;
  let sum = 0;
  for (const { Type, State, LstSched, Finished } of after.ended) {
    if (Type === 'REPAIR' && State === 'FINISHED' && LstSched !== null && Finished !== null)
      sum += Math.max(0, Finished - Math.max(LstSched, sinceMs) - profile.cloneDurationMs);
  }
  return sum;
}

/** More repairs wait for slots than the bound has rounds for. */
function hasBacklog({ pending, slots }: Observation): boolean {
  const waiting = pending.filter(({ Type }) => Type === 'REPAIR').length;
  return slots.some(({ TotalSlots }) => TotalSlots > 0 && waiting > 3 * TotalSlots);
}

/** A release lets time pass between two full clones of a tablet, and says so (scheduler.md#repeated-full-clones). */
export function isHeldBack({ Type, ErrMsg }: TaskRow): boolean {
  return Type === 'REPAIR' && ErrMsg.startsWith('consecutive full clone');
}

/** What a quiet period began with. */
interface Quiet {
  readonly first: Step;
  /** Tables with unfinished loads, which keep the replicas that they wrote to and decide when those are complete. */
  readonly busyTables: ReadonlySet<string>;
  /** The latest finished move of each tablet, by the id of that. */
  readonly moves: Map<string, TaskRow>;
  /** See `overtimeMs`. */
  overtimeMs: number;
  judged: boolean;
}

/**
 * Watches for quiet periods (no fault in force, nothing but time and reads) that last longer than the bound: then every
 * tablet that could be repaired when the period began must be healthy.
 */
export function repairWatcher(kind: string, concerns: (step: Step, tablet: TabletView) => boolean): Watcher {
  let quiet: Quiet | undefined;
  let firstVersion: number | undefined;
  return (step, say) => {
    firstVersion ??= step.after.tables[0]?.partitions[0]?.visibleVersion;
    if (!isQuietStep(step, say)) {
      quiet = undefined;
      return;
    }
    quiet ??= {
      first: step,
      busyTables: busyTables(step, firstVersion ?? 1),
      moves: new Map(),
      overtimeMs: 0,
      judged: false,
    };
    quiet.overtimeMs += overtimeMs(step, quiet.first.before.nowMs);
    for (const task of step.after.ended) {
      if (task.Type === 'BALANCE' && task.State === 'FINISHED') quiet.moves.set(task.TabletId, task);
    }
    if (hasSettled(step)) tellRepaired(quiet, step, say, concerns);
    if (isDue(quiet, step)) judgePeriod(step, say, kind, quiet, concernedIn(quiet, concerns));
  };
}

/** Whether the step belongs to a quiet period. Of a wait that does not, the reason is said. */
function isQuietStep(step: Step, say: Say): boolean {
  const isWait = step.command.do === 'advance';
  return isWait ? !isWaitInVain(say, step) : Faults.areAbsent(step) && !hindersRepairs(step);
}

const isWaitInVain = excuses<[Step]>({
  'a fault is in force': ({ ledger }) => !Faults.areNone(ledger),
  'the configuration hinders repairs': hindersRepairs,
});

/** Whether the period has outlasted the bound with this step. */
function isDue({ judged, first, overtimeMs }: Quiet, step: Step): boolean {
  return !judged && step.after.nowMs - first.before.nowMs >= settleBoundMs(step) + overtimeMs;
}

function judgePeriod(step: Step, say: Say, kind: string, quiet: Quiet, tablets: readonly TabletView[]): void {
  quiet.judged = true;
  for (const was of cases(say, tablets)) {
    const is = at(step.after.tablets, was.index);
    if (is !== undefined && !declines(say, obstacleOf(quiet, was))) judgeTablet(step, say, kind, quiet, is);
  }
}

/** Whether the last task has just ended. On a running cluster the kit does not wait much longer than that. */
function hasSettled({ after }: Step): boolean {
  return after.ended.length > 0 && after.pending.length + after.running.length === 0;
}

/** What was repaired before its time was over has kept the promise already. */
function tellRepaired(
  quiet: Quiet,
  { after }: Step,
  say: Say,
  concerns: (step: Step, tablet: TabletView) => boolean,
): void {
  for (const was of concernedIn(quiet, concerns)) {
    const is = at(after.tablets, was.index);
    if (is === undefined || Tablets.isHealthy(was, quiet.first.before)) continue;
    if (Tablets.isHealthy(is, after) && obstacleOf(quiet, was) === undefined) say.exercised();
  }
}

function judgeTablet(step: Step, say: Say, kind: string, { moves, first }: Quiet, tablet: TabletView): void {
  const atRest = withoutMovedReplica(withoutMovingCopy(tablet, step.after), step, moves.get(tablet.tabletId));
  if (isKeptUnhealthy(say, step, atRest, first)) return;
  say.exercised();
  if (Tablets.isHealthy(atRest, step.after)) return;
  const replicas = tablet.replicas.map((row) => replicaText(step.after, row)).join(', ');
  about(say, tablet).violated(
    kind,
    `${Tablets.describe(tablet)} should be healthy by now, but has ${tablet.missing} replicas missing and these: ${replicas}`,
    factsOfUnrepaired(step, tablet),
  );
}

const isKeptUnhealthy = excuses<[step: Step, tablet: TabletView, first: Step]>({
  'the last copy was removed': (_, tablet, first) => hasGivenUpTheLast(first, tablet),
  'no load score tells which replica is to go': keepsSurplus,
});

/** A release removes replicas that are dead or marked even if no other is complete, and then has no source (scheduler.md#forced-removal). */
function hasGivenUpTheLast({ profile, before }: Step, tablet: TabletView): boolean {
  const was = at(before.tablets, tablet.index);
  if (profile.keepsLastCopy || was === undefined || Tablets.completeRows(tablet).length > 0) return false;
  return Tablets.completeRows(was).every(({ Status, State }) => Status !== 'OK' || State === 'DECOMMISSION');
}

/** Of equally good replicas a release removes none while all their load scores are 0 (scheduler.md#redundant-replicas). */
export function keepsSurplus({ profile, after }: Step, tablet: TabletView): boolean {
  const { replicas, replicationNum } = tablet;
  if (profile.replicaBy !== 'rank' || replicas.length <= replicationNum) return false;
  const scores = Object.values(after.load)
    .flat()
    .filter(({ BeId }) => Tablets.rowOn(tablet, BeId) !== undefined);
  if (scores.length === 0 || scores.some(({ Score }) => Score > 0)) return false;
  return Tablets.isHealthy({ ...tablet, replicationNum: replicas.length }, after);
}

/** A good replica makes no tablet healthy on a backend that is to be emptied. */
function replicaText(observation: Observation, row: ReplicaStatusRow): string {
  const backend = Cluster.backendWithId(observation, row.BackendId);
  const home = backend?.decommissioned === true ? `${backend.name}, which is decommissioned` : backend?.name;
  return `${row.State} ${row.Status} on ${home ?? row.BackendId}`;
}

/** A healthy tablet that is being moved has one copy more, which is not finished. */
function withoutMovingCopy(tablet: TabletView, { running }: Observation): TabletView {
  const move = running.find(({ TabletId, Type }) => TabletId === tablet.tabletId && Type === 'BALANCE');
  if (move === undefined) return tablet;
  const replicas = tablet.replicas.filter((row) => row.State !== 'CLONE' || row.BackendId !== move.DestBe);
  return { ...tablet, replicas };
}

/** A healthy tablet that has been moved may keep the replica on its former backend for as long as any repair may take. */
function withoutMovedReplica(tablet: TabletView, step: Step, move: TaskRow | undefined): TabletView {
  if (move === undefined || step.after.nowMs - (move.Finished ?? 0) > settleBoundMs(step)) return tablet;
  // The move may have ended with the removal of another replica than its source.
  if (Tablets.isHealthy(tablet, step.after)) return tablet;
  return { ...tablet, replicas: tablet.replicas.filter((row) => row.BackendId !== move.SrcBe) };
}

/** Whether enough backends are sound, and have room, for all replicas that the tablet is to have. */
export function canBeWhole(step: Step, tablet: TabletView): boolean {
  const rooms = roomsIn(step);
  if (hindersRepairs(step) || rooms.length < tablet.replicationNum) return false;
  if (step.profile.forceRedundantBy === 'backend') return true;
  // A release that only counts may keep a lost replica where its successor should be.
  const usable = rooms.filter(({ id, name }) => {
    const row = Tablets.rowOn(tablet, id);
    return row === undefined || (!Tablets.isBad(row) && !Faults.mayBeLost(step.ledger, tablet, name));
  });
  return usable.length >= tablet.replicationNum;
}

/** The backends that stay and would take any tablet; whether they answer is another question. */
export const roomsIn = memoizedLatest((step: Step): readonly BackendView[] =>
  step.before.backends.filter((backend) => !backend.decommissioned && hasRoomOnSomeDisk(step, backend)),
);

/** The tablets that the property is about, as they were when the period began. */
function concernedIn({ first }: Quiet, concerns: (step: Step, tablet: TabletView) => boolean): readonly TabletView[] {
  return Cluster.allTablets(first.before).filter((tablet) => concerns(first, tablet));
}

/** Why nobody can demand that the tablet is repaired, as things were when the period began; undefined when nothing is in the way. */
function obstacleOf({ first: step, busyTables: busy }: Quiet, tablet: TabletView): string | undefined {
  const { before, ledger } = step;
  if (busy.has(tablet.table)) return 'a load is unfinished';
  if (Cluster.isAltering({ after: before, ledger }, tablet.table)) return 'the schema is being changed';
  if (!hasSource(step, before, tablet)) return 'no sound replica is left';
  const rooms = roomsIn(step);
  if (rooms.length < tablet.replicationNum || !findsPlace(step, tablet, rooms)) return 'too few backends have room';
  return mayLoseTheLast(step, tablet) ? 'a loss may be unnoticed' : undefined;
}

/**
 * Where lost replicas make room (interpretation 8), any backend with room will do. A release that only counts finds a
 * place for certain when enough backends have no record of the tablet. A stepped one is also held to repairs in place, and to its counts
 * where these are right because every backend has room.
 */
function findsPlace(step: Step, tablet: TabletView, rooms: readonly BackendView[]): boolean {
  if (step.profile.forceRedundantBy === 'backend') return true;
  const isStepped = step.isReal === true && step.isRunning !== true;
  if (isStepped && tablet.replicationNum > 1 && rooms.length === step.before.backends.length) return true;
  const spare = rooms.filter((room) => Tablets.rowOn(tablet, room.id) === undefined).length;
  const kept = isStepped ? tablet.replicas.filter((row) => !Tablets.isBad(row)) : Tablets.completeRows(tablet);
  const sound = kept.filter((row) => {
    const room = rooms.find((candidate) => candidate.id === row.BackendId);
    return room !== undefined && !Faults.mayBeLost(step.ledger, tablet, room.name);
  }).length;
  return spare >= tablet.replicationNum - sound;
}

/** While nobody can know that a copy is gone, the only sound one may be removed as redundant. */
function mayLoseTheLast({ before, ledger }: Step, tablet: TabletView): boolean {
  if (tablet.replicas.length <= tablet.replicationNum) return false;
  return Tablets.completeRows(tablet).some((row) =>
    Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, row.BackendId)),
  );
}

/** Whether no clone may have the time to finish, or the queue may be full of tasks that wait for what never comes. */
export function hindersRepairs({ ledger, profile, after }: Step): boolean {
  return Limits.cutsClonesShort(ledger, profile) || Limits.mayBeFull({ ledger, profile, after });
}

/** The tables with a load that is being written, or that may still become visible. */
function busyTables(step: Step, firstVersion: number): ReadonlySet<string> {
  const { inFlight, waiting } = step.ledger;
  const unpublished = [...waiting].filter(
    ([label, table]) => !isPublished(step.before, step.ledger, label, table, firstVersion),
  );
  return new Set([...unpublished.map(([, table]) => table), ...[...inFlight.values()].map((load) => load.table)]);
}

/**
 * Whether a load that was answered as committed has become visible since.
 *
 * @param firstVersion that of an empty partition, which each load raises by one.
 */
export function isPublished(
  seen: Observation,
  { committed }: Ledger,
  label: string,
  table: string,
  firstVersion: number,
): boolean {
  const written = (Cluster.table(seen, table)?.partitions ?? [])
    .map(({ name, visibleVersion }) => ({
      visibleVersion,
      nth: committed.get(Cluster.partitionKey(table, name))?.indexOf(label) ?? -1,
    }))
    .filter(({ nth }) => nth >= 0);
  return written.length > 0 && written.every(({ visibleVersion, nth }) => visibleVersion > firstVersion + nth);
}

/** A complete replica whose data the kit has not destroyed, on a backend all of whose disks work. */
function hasSource(step: Step, observation: Observation, tablet: TabletView): boolean {
  return Tablets.completeRows(tablet).some((row) => {
    const name = Cluster.backendName(observation, row.BackendId);
    const areDisksOnline =
      Cluster.backendWithId(observation, row.BackendId)?.disks.every(({ online }) => online) === true;
    return (
      areDisksOnline &&
      !step.ledger.dropped.has(name) &&
      name !== row.BackendId &&
      !Faults.mayBeLost(step.ledger, tablet, name)
    );
  });
}

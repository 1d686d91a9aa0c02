import { isDeepStrictEqual } from 'node:util';
import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import { concatMap, grouped } from '../../model/util/lists.ts';
import type { LoadRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  adoptedReplicas,
  Cluster,
  cases,
  excuses,
  Faults,
  type Ledger,
  Limits,
  type Say,
  type Step,
  Tablets,
  Tasks,
} from '../questions/index.ts';

/** How properties look at moves between backends (R23, R27; balancing.md#which-moves-are-chosen). */

/** Shorter than any interval of load statistics. */
const FRESH_MS = 20_000;

/** What a task shows for a backend or path that it has not chosen yet. */
export const UNSHOWN = '-1';

export const mediums: readonly Medium[] = ['HDD', 'SSD'];

/** What the moves of a step are, worked out once for all properties. */
interface Moves {
  readonly all: readonly TaskRow[];
  readonly picked: readonly TaskRow[];
  readonly tabletIds: ReadonlySet<string>;
}

const noMoves: Moves = { all: [], picked: [], tabletIds: new Set() };
let latest: { readonly step: Step; readonly moves: Moves } | undefined;

/** Moves that wait, run, or ended in this step. */
export function movesIn(step: Step): readonly TaskRow[] {
  return movesOf(step).all;
}

/** Moves that were picked in this step. */
export function newMoves(step: Step): readonly TaskRow[] {
  return movesOf(step).picked;
}

/** Whether the tablet had a move in this step. */
export function isMoved(step: Step, { tabletId }: TabletView): boolean {
  return movesOf(step).tabletIds.has(tabletId);
}

function movesOf(step: Step): Moves {
  if (latest?.step === step) return latest.moves;
  const { pending, running, ended } = step.after;
  const isMoving = pending.some(Tasks.isMove) || running.some(Tasks.isMove) || ended.some(Tasks.isMove);
  const moves = isMoving ? foundIn(step) : noMoves;
  latest = { step, moves };
  return moves;
}

function foundIn(step: Step): Moves {
  const { pending, running, ended } = step.after;
  const all = [...pending, ...running, ...ended].filter(Tasks.isMove);
  return { all, picked: pickedOf(step, all), tabletIds: idsOf(all) };
}

function pickedOf({ before }: Step, moves: readonly TaskRow[]): readonly TaskRow[] {
  return moves.filter((task) => !Tasks.isOpenIn(before, task));
}

function idsOf(moves: readonly TaskRow[]): ReadonlySet<string> {
  return new Set(moves.map(({ TabletId }) => TabletId));
}

/** Whether the step was so short that little can have come and gone in it. */
export function isShort({ command, before, after }: Step): boolean {
  return command.do === 'advance' && after.nowMs - before.nowMs < FRESH_MS;
}

/**
 * Whether a move is based on the statistics that were shown before the step, or on those after it. A balancer may pick in any round,
 * so within a long wait it may have gone by statistics that nobody has seen. Those differ from the last ones only after other tasks.
 */
export function isFresh(step: Step, { Create }: TaskRow): boolean {
  const { command, after, profile } = step;
  if (command.do !== 'advance' || Create === null) return false;
  if (after.nowMs - Create >= Math.min(FRESH_MS, profile.statisticsIntervalMs)) return false;
  const sinceMs = Create - profile.statisticsIntervalMs;
  return isShort(step) || !after.ended.some(({ Finished }) => (Finished ?? 0) >= sinceMs);
}

/**
 * Statistics may be made more often than they must. Then the last ones show what tasks have done since the move was picked. They
 * are the same as before the step only if that has undone the work of earlier tasks.
 */
export function precedesStatistics(step: Step, { Create }: TaskRow): boolean {
  const { before, after } = step;
  const pickedMs = Create ?? 0;
  const endsMs = after.ended.filter(({ State }) => State === 'FINISHED').map(({ Finished }) => Finished ?? 0);
  const isCountedSince = (task: TaskRow): boolean => (task.LstSched ?? -1) >= pickedMs && isCopyCounted(step, task);
  if ([...after.running, ...after.ended].some(isCountedSince)) return true;
  const hasNews = endsMs.some((endMs) => endMs > pickedMs);
  return hasNews && (endsMs.some((endMs) => endMs <= pickedMs) || !isDeepStrictEqual(before.load, after.load));
}

/**
 * Whether the last statistics give the destination more replicas than it had before the step. A copy may count from its start.
 * On a running cluster the replicas of other users count as well, so the numbers do not tell.
 */
function isCopyCounted({ before, after, isRunning }: Step, { DestBe }: TaskRow): boolean {
  if (isRunning === true) return false;
  const rows = concatMap(mediums, (medium) => after.load[medium]).filter(({ BeId }) => BeId === DestBe);
  const held = Tablets.countOn(Cluster.allTablets(before), DestBe);
  return rows.reduce((sum, { ReplicaNum }) => sum + ReplicaNum, 0) > held;
}

/** Whether the balancer goes by the documented load score, and not by the use of disks and then numbers of replicas. */
export function goesByScore({ profile }: Step): boolean {
  return profile.balanceBy === 'loadScore';
}

/** Why nobody knows the load by which a move was picked. */
export const hasUnknownLoad = excuses<[Step, TaskRow]>({
  'the statistics of the move were not seen': (step, task) => !isFresh(step, task),
  'the statistics may be younger than the move': precedesStatistics,
  'the statistics do not show both ends of the move': (step, task) => endsOf(step, task).length === 0,
});

/** Why nobody knows where the replicas were when the moves of the step were picked. */
export const hasUnknownPlacement = excuses<[Step]>({
  'other tasks ran meanwhile': (step) => !hasOnlyNewMoves(step),
  'a new leader may still wait for a tablet report': Faults.mayLackFirstReport,
  'a destination has lost a replica': (step) => newMoves(step).some((move) => goesToLoss(step, move)),
  'a report has added a replica': ({ isReal, before, after }) =>
    isReal === true &&
    Cluster.allTablets(after).some(
      (is) => adoptedReplicas(Cluster.tabletWithId(before, is.tabletId), is, after).length > 0,
    ),
});

/** A real balancer does not count a replica on a failed disk, or one that a report has taken away since the last observation. */
export function goesToLoss({ isReal, before, ledger }: Step, { DestBe }: TaskRow): boolean {
  const isLost = (tablet: TabletView): boolean =>
    Tablets.rowOn(tablet, DestBe) !== undefined &&
    Faults.mayBeLost(ledger, tablet, Cluster.backendName(before, DestBe));
  return isReal === true && Cluster.allTablets(before).some(isLost);
}

/** The two ends of a move in the load statistics of its medium. */
export interface Ends {
  readonly source: LoadRow;
  readonly destination: LoadRow;
  readonly all: readonly LoadRow[];
}

/** The ends of a fresh move in the statistics that it may be based on: those before the step and those after it. */
export function endsOf(step: Step, task: TaskRow): Ends[] {
  const medium = mediumBalanced(step, task);
  return concatMap([step.before, step.after], ({ load }) => {
    const all = medium === undefined ? [] : load[medium];
    const source = all.find((row) => row.BeId === task.SrcBe);
    const destination = all.find((row) => row.BeId === task.DestBe);
    return source === undefined || destination === undefined ? [] : [{ source, destination, all }];
  });
}

/** What is wrong with these ends by their load scores, if anything. */
export function climbs({ source, destination }: Ends): string | undefined {
  if (source.Score > destination.Score) return undefined;
  return `the scores are ${source.Score} and ${destination.Score}`;
}

/** The medium whose load a move evens out: that of its table. Unknown when it ends on another one, for replicas may be counted under either. */
export function mediumBalanced(step: Step, task: TaskRow): Medium | undefined {
  const tablet = tabletOf(step, task);
  const asked = tablet && mediumOf(step, tablet);
  return (pathIn(step, task.DestBe, task.DestPath)?.medium ?? asked) === asked ? asked : undefined;
}

/** The medium that the tablet's table asks for. */
export function mediumOf({ before, after }: Step, tablet: TabletView): Medium | undefined {
  return (Cluster.table(after, tablet.table) ?? Cluster.table(before, tablet.table))?.medium;
}

/** No replica takes more. */
export function bytesOfOne({ ledger }: Step, seen: Observation): number {
  return Limits.mostBytes(ledger, seen) / Math.max(1, seen.tablets.size);
}

/** The used part of a backend's capacity of one medium; none of nothing is 0. */
export function shareOf({ UsedCapacity, Capacity }: LoadRow): number {
  return Capacity > 0 ? UsedCapacity / Capacity : 0;
}

/**
 * Judges new moves by the statistics that they may be based on: a move is wrong when it is wrong by all of them.
 *
 * @param kind of a failure, or what gives it for a move.
 * @param concerns whether a move is the subject, given its ends in each of those statistics.
 * @param wrong what is wrong with a move by some statistics, or undefined.
 */
export function judgeMoves(
  step: Step,
  say: Say,
  kind: string | ((task: TaskRow) => string),
  concerns: (task: TaskRow, ends: readonly Ends[]) => boolean,
  wrong: (ends: Ends) => string | undefined,
): void {
  for (const task of cases(say, newMoves(step))) {
    const ends = endsOf(step, task);
    if (!concerns(task, ends) || hasUnknownLoad(say, step, task)) continue;
    say.exercised();
    const reasons = ends.map(wrong);
    if (reasons.every((reason) => reason !== undefined))
      about(say, task).violated(
        typeof kind === 'string' ? kind : kind(task),
        `${describeMove(task)}: ${reasons.at(-1)}`,
      );
  }
}

/** A move in words. */
export function describeMove({ TabletId, SrcBe, DestBe, Status }: TaskRow): string {
  return `the move of tablet ${TabletId} from backend ${SrcBe} to ${DestBe} (${Status})`;
}

/** Whether nothing but one set of moves was going on, so that where replicas were before is what these are based on. */
export function hasOnlyNewMoves(step: Step): boolean {
  const { before, after } = step;
  const isRepair = (task: TaskRow): boolean => task.Type !== 'BALANCE';
  if (before.pending.length > 0 || before.running.length > 0) return false;
  if (after.running.some(isRepair) || after.ended.some(isRepair)) return false;
  // A removal that waits has marked its replica, which a balancer no longer counts.
  if (after.pending.some(Tasks.removesReplica)) return false;
  if (Cluster.allTablets(before).some(({ tabletId }) => Faults.wasReportedAway(step, tabletId))) return false;
  return new Set(movesIn(step).map(({ Create }) => Create)).size <= 1;
}

/** The tablets of each partition, by table and partition. */
export function partitionsIn(observation: Observation): Map<string, TabletView[]> {
  return grouped(Cluster.allTablets(observation), ({ table, partition }) => `${table}/${partition}`);
}

/**
 * How many of the tablets have a replica on the backend that a balancer counts: one that is unfinished or about to go is none
 * (balancing.md#moves-by-tablet-count).
 */
export function countedOn(tablets: readonly TabletView[], backendId: string): number {
  return tablets.filter((tablet) => Tablets.rowOn(tablet, backendId)?.State === 'NORMAL').length;
}

/** As `countedOn`, without bad replicas: these may lie on a disk that has failed, where a balancer does not look. */
export function surelyCountedOn(tablets: readonly TabletView[], backendId: string): number {
  const isBadThere = ({ replicas }: TabletView): boolean =>
    replicas.some((row) => row.BackendId === backendId && Tablets.isBad(row));
  return countedOn(
    tablets.filter((tablet) => !isBadThere(tablet)),
    backendId,
  );
}

/** Whether the backend can be given replicas of a medium. */
export function offers(backend: BackendView, medium: Medium): boolean {
  return (
    backend.alive && !backend.decommissioned && backend.disks.some((disk) => disk.online && disk.medium === medium)
  );
}

/** How many moves the configuration allows, or undefined when nobody has said. */
export function movesAllowed(ledger: Ledger): number | undefined {
  const text = Limits.configured(ledger, ['tablet_sched_max_balancing_tablets', 'max_balancing_tablets']);
  return text === undefined || !/^-?\d+$/.test(text) ? undefined : Math.max(0, Number(text));
}

/** The tablet that a task is about. */
export function tabletOf({ before, after }: Step, { TabletId }: TaskRow): TabletView | undefined {
  return Cluster.tabletWithId(after, TabletId) ?? Cluster.tabletWithId(before, TabletId);
}

/** One end of a move. */
export function pathIn(
  { before, after }: Step,
  backendId: string,
  pathHash: string,
): BackendView['disks'][number] | undefined {
  const backend = Cluster.backendWithId(after, backendId) ?? Cluster.backendWithId(before, backendId);
  return backend?.disks.find((disk) => disk.pathHash === pathHash);
}

/** Whether the disk works and has so much room that no balancer takes it for full. */
export function isHalfEmpty({ online, freeBytes, totalBytes }: BackendView['disks'][number]): boolean {
  return online && freeBytes * 2 > totalBytes;
}

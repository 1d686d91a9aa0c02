/** Words the cells of the table. Each says which bound it is: a figure, "at least", all since the last save, or unknown. */

import type { Cost } from '../../../../../engine/search/index.ts';
import { amount, figure } from '../../../../../reports/cases/figures.ts';
import { WRITES_LOST, WRITES_STALLED } from '../../../../../reports/cases/incidents.ts';
import { durations } from '../../../../host/durations.ts';
import type { CostProof } from '../../../history/checker.ts';
import { seconds } from '../../../history/run.ts';
import { MACHINE_LOSS } from '../../driver/budget.ts';
import { nameOf, someOf } from '../../state/dataset.ts';
import { isBeyondAnyBudget, isWithinBudget, type Loss, unheldIn } from '../../state/losses.ts';
import type { Moment, Stall } from '../../state/stalls.ts';
import { ceilingMs, type LossBound } from '../../state/worstLoss.ts';
import type { StallPart } from './stallParts.ts';

/** A cost without its column. */
export type Cell = Omit<Cost<CostProof>, 'column'>;

/** The cells of one row. */
export interface RowCells {
  readonly lost: Cell;
  readonly stalled: Cell;
  readonly back: Cell;
}

/** The heads of the columns. */
export const columns = {
  lost: WRITES_LOST,
  stalled: WRITES_STALLED,
  back: 'back to normal',
} as const;

/** More than any time in milliseconds. What does not end by itself is worse than what takes long. */
export const UNBOUNDED = 1e9;

/** Tells the sort of a result from its time: a full copy, an operator and an endless stall each add an eighth or more of that. */
export function gravityOf({ harm }: Cell): number {
  return Math.floor(harm / (UNBOUNDED / 8));
}

/** The harm of cells without a figure. A loss that is unknown ranks between no loss and the loss of one write. */
export const harms = { unknownLoss: 0.5, idle: -0.5, unknown: -1, everything: 3 * UNBOUNDED } as const;

/** Counts only decide between two losses that reach equally far back. */
const HARM_OF_A_WRITE = 1e-6;

/** A cell without a figure. */
export function cell(text: string, harm: number, ...lines: readonly number[]): Cell {
  return { text, harm, evidence: { lines } };
}

/** The costs of a row, the gravest column first. */
export function costsOf({ lost, stalled, back }: RowCells): readonly Cost<CostProof>[] {
  return [
    { column: columns.lost, ...lost },
    { column: columns.stalled, ...stalled },
    { column: columns.back, ...back },
  ];
}

/** A cell that states a time. Without `atMostMs` only the lower bound is known. */
export function timeCell(base: Cell, atLeastMs: number, atMostMs?: number): Cell {
  const atLeast = Math.max(0, Math.floor(Math.min(atLeastMs, atMostMs ?? atLeastMs)));
  return { ...base, ms: { atLeast, ...(atMostMs !== undefined && { atMost: Math.max(0, Math.ceil(atMostMs)) }) } };
}

/** A store that is young enough may lose all its data within its budget. */
function isDeletionOfAll(losses: readonly Loss[]): boolean {
  return losses.some((loss) => loss.extent === 'all saved' && !isWithinBudget(loss));
}

function lossText(losses: readonly Loss[], count: number, spanMs: number, bound: LossBound): string {
  const unheld = unheldIn(losses);
  if (unheld !== undefined) return `${figure(count)}: ${unheld}`;
  if (isDeletionOfAll(losses)) return `all data, also what had been saved: ${figure(count)}`;
  const span = seconds(spanMs);
  const when = losses.some(({ strike }) => strike) ? `, the last ${span}` : count > 1 ? `, over ${span}` : '';
  if (bound === 'below double') return `at least ${figure(count)}${when}, and at most twice that`;
  if (bound === 'any age') return `at least ${figure(count)}, however long ago they were written`;
  if (bound === 'grows with age') return `at least ${figure(count)}${when}, and more as the store gets older`;
  if (bound !== 'grows') return `${bound === 'known' ? '' : 'at least '}${figure(count)}${when}`;
  if (losses.every(({ isScattered }) => isScattered))
    return `at least ${figure(count)}, up to ${span} old, while newer ones stayed`;
  const isShipped = losses.some(({ strike }) => strike?.fault === MACHINE_LOSS);
  return `everything since ${isShipped ? 'it last sent its writes' : 'its last save'}: at least ${figure(count)}${when}`;
}

/** The writes that the application could not read. */
export function lossCell(losses: readonly Loss[], bound: LossBound, ...lines: readonly number[]): Cell {
  const writes = losses.flatMap((loss) => loss.writes);
  const oldest = writes[0];
  const newest = writes.at(-1);
  if (oldest === undefined || newest === undefined)
    return { ...timeCell(cell('none', 0, ...lines), 0, 0), writes: { atLeast: 0, atMost: 0 } };
  const { length } = writes;
  const spanMs = Math.max(...losses.map((loss) => loss.spanMs));
  const atMostMs = ceilingMs(spanMs, bound);
  // Where the age of a write does not save it, no span is the worst, and the greatest number of writes is shown.
  const isUnheld = unheldIn(losses) !== undefined;
  const isDeleted = isDeletionOfAll(losses);
  const isCounted = bound === 'any age' || isUnheld || isDeleted;
  const isAllowed = !isCounted && losses.every(isWithinBudget);
  const isKept = bound === 'known' || losses.every(({ strike }) => (atMostMs ?? UNBOUNDED) <= (strike?.lostMs ?? 0));
  const allowance = isAllowed ? ` (${isKept ? '' : 'so far '}within the budget)` : '';
  // A loss beyond the budget must not hide behind a longer one within it.
  const rank = (isAllowed ? 0 : UNBOUNDED) + (bound === 'grows' || isCounted ? UNBOUNDED / 2 : 0);
  const isUnbounded = isCounted || bound === 'grows' || bound === 'grows with age' || losses.some(isBeyondAnyBudget);
  const sentence = `${amount(length, 'acknowledged write')} could not be read: ${someOf(writes.map(nameOf))}`;
  const base = {
    text: lossText(losses, length, spanMs, bound) + allowance,
    harm:
      rank + (isDeleted ? UNBOUNDED / 4 : 0) + 1 + (isCounted ? 0 : (atMostMs ?? spanMs)) + HARM_OF_A_WRITE * length,
    evidence: { lines: [oldest.due, newest.due, ...lines], sentence },
  };
  return {
    // The span of what went with a container, or with all other data, is only the age of the test.
    ...(isUnheld || isDeleted ? base : timeCell(base, spanMs, atMostMs)),
    writes: { atLeast: length, ...(bound === 'known' && { atMost: length }) },
    ...(isAllowed && { isWithinBudget: true }),
    ...(isUnbounded && { isUnbounded }),
  };
}

/** What a stall's cell must know of its fault. */
export interface StallingFault {
  readonly began: Moment;
  readonly ended?: Moment | undefined;
  /** Whether the kit has chosen its length. */
  readonly isLasting: boolean;
  /** Whether it left too few nodes to take a write. The kit then decides how long the stall lasts. */
  readonly wasHopeless: boolean;
  /** Whether it has hit some nodes of a cluster whose leader the kit cannot ask for. */
  readonly hasHiddenRoles: boolean;
}

const AFTER_FAULT = ' after the fault ended';

/** @param hasGivenUp whether the kit has waited in vain for the store to serve again. */
function openStallCell(ms: number, hasGivenUp: boolean, lines: readonly number[], since = ''): Cell {
  const text = `${hasGivenUp ? 'more than' : 'at least'} ${seconds(ms)}${since}`;
  return timeCell(cell(text, (hasGivenUp ? UNBOUNDED : 0) + ms, ...lines), ms);
}

/**
 * The stall of one fault; undefined if all that was seen of it is the kit's doing.
 * @param hasGivenUp whether the kit has waited in vain for the store to serve again.
 */
export function stallCell(
  stall: Stall,
  { began, ended, isLasting, wasHopeless, hasHiddenRoles }: StallingFault,
  hasGivenUp: boolean,
): Cell | undefined {
  const { from, to, atLeastMs } = stall;
  const lines = [from.line, began.line, ...(ended ? [ended.line] : []), to.line];
  const hasOutlasted = ended !== undefined && from.line < ended.line && ended.line < stall.knownLine;
  if (hasOutlasted && wasHopeless) {
    const certainMs = Math.max(0, from.atMs + atLeastMs - ended.atMs);
    if (!stall.isOver) return openStallCell(certainMs, hasGivenUp, lines, AFTER_FAULT);
    const afterMs = Math.max(0, to.atMs - ended.atMs);
    const base = cell(`until ${seconds(afterMs)}${AFTER_FAULT}`, UNBOUNDED / 2 + afterMs, ...lines);
    return timeCell(base, certainMs, afterMs);
  }
  if (!stall.isOver) {
    const isHeldByKit = wasHopeless && (ended === undefined || from.line < ended.line);
    return isHeldByKit ? undefined : openStallCell(atLeastMs, hasGivenUp, lines);
  }
  // The kit learns of a shard's stall only from the next write to that shard, so it may have begun with the fault.
  const mayBeEarlier = stall.isPartial && from.atMs - began.atMs < durations.table.noticeableStallMs;
  const ms = to.atMs - (mayBeEarlier ? Math.min(from.atMs, began.atMs) : from.atMs);
  // A fault that was ended at once has not made the clients wait for its end.
  if (hasOutlasted && isLasting && ended.atMs - from.atMs > Math.max(ms / 2, durations.table.precisionMs(0)))
    return openStallCell(atLeastMs, false, lines);
  // An election at the end of one fault may move the leader to a node that has had its turn, so that no fault hits it.
  const mayHaveMovedLeader = ended !== undefined && to.line > ended.line && ms >= durations.table.noticeableStallMs;
  if (hasHiddenRoles && isLasting && mayHaveMovedLeader) return { ...openStallCell(atLeastMs, false, lines), harm: ms };
  // A store may draw its timeouts, or count them from the renewal of a lease, so the next failover may take longer.
  return timeCell(cell(`about ${seconds(ms)}`, ms, ...lines), atLeastMs, ms);
}

/**
 * A cell for each of the store's own parts of a stall under several faults. Their row collects faults of all sorts, so
 * a part that follows an outage ranks by its length, and does not hide a longer failover.
 * @param changes when the first of the faults began, and the last one ended.
 */
export function mixedStallCells(
  { from, to, atLeastMs, isOver }: Stall,
  parts: readonly StallPart[],
  changes: readonly Moment[],
  hasGivenUp: boolean,
): readonly Cell[] {
  const lines = [from, ...changes, to].map(({ line }) => line);
  return parts.flatMap(({ fromMs, toMs, followsFault }) => {
    const certainMs = Math.min(toMs, from.atMs + atLeastMs) - fromMs;
    const isLast = toMs === to.atMs;
    if (!isLast || !isOver)
      return certainMs > 0
        ? openStallCell(certainMs, isLast && hasGivenUp, lines, followsFault ? AFTER_FAULT : '')
        : [];
    const ms = toMs - fromMs;
    const text = followsFault ? `until ${seconds(ms)}${AFTER_FAULT}` : `about ${seconds(ms)}`;
    return timeCell(cell(text, ms, ...lines), certainMs, ms);
  });
}

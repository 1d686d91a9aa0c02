/**
 * Tells which fault a lost write is put down to, and whether the loss is within the driver's budget. From a fault until
 * the kit has counted its losses, reads need not show the writes that the budget lets it take.
 */

import type { LossExtent } from '../../../../engine/search/index.ts';
import { countOf, grouped } from '../../../../model/util/lists.ts';
import { durations } from '../../../host/durations.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import type { FaultEvent, HistoryEvent } from '../../history/events.ts';
import { allowanceFor, type Budget, MACHINE_LOSS } from '../driver/budget.ts';
import { Data } from './data.ts';
import type { Write } from './dataset.ts';
import { EMPTY_DISK } from './emptiedLeader.ts';
import { Outages } from './outages.ts';
import { POWER, SavedWrites } from './saved.ts';
import { unheldData } from './unheldData.ts';

/** The methods by which faults begin. A fault is recorded only once its method has returned, which may be much later. */
const faultMethods = new Set([
  'stop',
  'freeze',
  'cutLinks',
  'cutPower',
  'fillDisk',
  'damageFile',
  'stopGracefully',
  'recreate',
]);

/** Whether an event is the call that begins a fault. Some of those methods also end theirs. */
export function beginsFault(event: HistoryEvent): boolean {
  if (event.type !== 'call' || !faultMethods.has(event.method)) return false;
  const [first] = event.args ?? [];
  return first !== false && !(Array.isArray(first) && first.length === 0);
}

/** Observed when the step `findWorstLoss` begins a further round of its fault. */
export const NEXT_ROUND = 'next round';

/** Observed after a scenario whose loss has been reported, if further scenarios follow on the same cluster. */
export const WRITTEN_OFF = 'written off';

/** One fault on the nodes of one step. */
export interface Strike {
  readonly fault: string;
  readonly line: number;
  /** The earliest time at which it can have begun. */
  readonly atMs: number;
  /** The time by which it had certainly begun. */
  readonly knownMs: number;
  /** Its budget; 0 if it may lose nothing. */
  readonly lostMs: number;
  /** When no fault was in force any more. */
  endedMs: number;
  /** Says which data it has taken with the containers. Only the age of the store bounds that, so no budget covers it. */
  unheld?: string;
}

/** The writes that one fault has taken, or that went without any fault. */
export interface Loss {
  readonly strike: Strike | undefined;
  /** The oldest comes first. */
  readonly writes: readonly Write[];
  /** From the oldest of them to the fault, or to the newest of them if that is later. */
  readonly spanMs: number;
  /** How much of the data has gone with them. */
  readonly extent?: LossExtent;
  /** Whether most writes between the oldest of them and the fault have stayed, so that they are not the latest ones. */
  readonly isScattered?: boolean;
}

/**
 * Whether an empty disk has cost writes that all other nodes held. The empty state has then spread, and only the age of
 * the store bounds the loss, so no budget covers it.
 */
export function hasCopiedEmptyDisk({ strike, writes }: Loss): boolean {
  return strike?.fault === EMPTY_DISK && writes.some(({ dueMs }) => dueMs < strike.atMs);
}

/** Whether the budget allows a loss. */
export function isWithinBudget(loss: Loss): boolean {
  const { strike, spanMs } = loss;
  return strike !== undefined && strike.lostMs > 0 && spanMs <= strike.lostMs && !isBeyondAnyBudget(loss);
}

/** Whether a loss would have been as long as the life of the store. */
export function isBeyondAnyBudget(loss: Loss): boolean {
  return hasCopiedEmptyDisk(loss) || loss.strike?.unheld !== undefined;
}

/** Says which data went with the containers, if that is behind any of these losses. */
export function unheldIn(losses: readonly Loss[]): string | undefined {
  return losses.map(({ strike }) => strike?.unheld).find(Boolean);
}

/** Whether writes were being lost until the kit ended the fault, so that a longer fault may take more. */
export function isOpenEnded({ strike, writes }: Loss): boolean {
  const newestMs = writes.at(-1)?.dueMs ?? 0;
  const precisionMs = durations.table.precisionMs(0);
  if (strike === undefined || strike.fault === MACHINE_LOSS) return false;
  return newestMs > strike.knownMs + precisionMs && newestMs > strike.endedMs - precisionMs;
}

/** The loss of these writes by a fault. They must be in the order of their acknowledgements. */
export function lossBy(strike: Strike | undefined, writes: readonly Write[]): Loss {
  const endMs = Math.max(strike?.atMs ?? 0, writes.at(-1)?.dueMs ?? 0);
  return { strike, writes, spanMs: endMs - (writes[0]?.dueMs ?? endMs) };
}

/** Follows the faults since the cluster last came to rest. */
export class Losses implements View {
  /** Whether the scenario treats the leader's machine as lost for good. */
  losesMachine = false;
  /** What the current event has shown to be lost, if it ends the wait for `losses`. */
  counted: readonly Loss[] = [];
  /** The writes that an earlier round of a fault has taken. */
  readonly countedBefore = new WeakSet<Write>();
  #lastCount: readonly Loss[] = [];
  /** The faults since the cluster last came to rest. */
  strikes: Strike[] = [];
  #calledMs: number | undefined;
  #stepLine = 0;
  #hasRested = false;
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #saved: SavedWrites;
  readonly #budget: Budget | undefined;

  constructor(context: CheckContext) {
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#saved = context.view(SavedWrites);
    this.#budget = context.header.driver.budget ? { ...context.header.driver.budget } : undefined;
  }

  readonly follow: Follower = (event, line) => {
    const { written } = this.#data;
    if (this.#hasRested) this.strikes = [];
    this.#hasRested = event.type === 'waited' && event.for === 'contents';
    if (this.counted.length > 0) this.counted = [];
    if (written?.answer === 'ok' && this.isAtRisk) written.excuse = 'at risk';
    else if (beginsFault(event)) this.#calledMs ??= event.atMs;
    else if (event.type === 'fault') this.#takeFault(event, line);
    else if (event.type === 'step') [this.#stepLine, this.#calledMs] = [line, undefined];
    else if (event.type === 'scenario') this.losesMachine = event.steps.some((step) => step.do === 'countSurvivors');
    else if (event.type === 'waited' && event.for === 'losses') this.#count(event.since);
    else if (event.type === 'observed' && event.what === NEXT_ROUND) this.#closeRound();
    else if (event.type === 'observed' && event.what === WRITTEN_OFF) this.#writeOff();
    else this.#takeUnheld(unheldData.in(event));
  };

  /** Whether the kit has to count the losses before it can demand all data again. */
  get isAtRisk(): boolean {
    return this.#data.ids.isAtRisk;
  }

  /** Groups lost writes by their faults. */
  of(writes: readonly Write[]): readonly Loss[] {
    const inOrder = writes.toSorted((one, other) => one.due - other.due);
    const byCause = grouped(inOrder, (write) => this.#causeOf(write) ?? 'no fault');
    const isPowerLoss = this.strikes.some(({ fault }) => fault === POWER);
    const extent = this.#saved.extentOf(writes, isPowerLoss, this.strikes.at(-1)?.line);
    return [...byCause].map(([cause, own]) => ({
      ...lossBy(cause === 'no fault' ? undefined : cause, own),
      extent,
      ...(cause !== 'no fault' && this.#isScattered(cause, own) && { isScattered: true }),
    }));
  }

  #isScattered({ atMs }: Strike, lost: readonly Write[]): boolean {
    const { ids } = this.#data;
    const fromMs = lost[0]?.dueMs ?? atMs;
    const between = ids.due.filter(({ dueMs }) => dueMs > fromMs && dueMs < atMs);
    return 2 * countOf(between, (write) => ids.copy().shows(write)) > between.length;
  }

  /** The next fault if the write is within its budget. Otherwise one that was in force, the next, or else the last. */
  #causeOf({ dueMs }: Write): Strike | undefined {
    const next = this.strikes.find(({ atMs }) => atMs >= dueMs);
    if (next !== undefined && next.atMs - dueMs <= next.lostMs) return next;
    const last = this.strikes.findLast(({ atMs }) => atMs < dueMs);
    return last !== undefined && dueMs <= last.endedMs ? last : (next ?? last);
  }

  #takeFault(event: FaultEvent & HistoryEvent, line: number): void {
    const atMs = this.#calledMs ?? event.atMs;
    this.#calledMs = undefined;
    if (this.#outages.isFaultless) for (const each of this.strikes) each.endedMs = Math.min(each.endedMs, event.atMs);
    if (event.edge === 'ends') return;
    const fault = this.losesMachine ? MACHINE_LOSS : event.fault;
    const last = this.strikes.at(-1);
    const isSpreading =
      last?.fault === fault && last.endedMs > atMs && (last.line > this.#stepLine || this.losesMachine);
    if (isSpreading) return;
    const { lostMs = 0 } = allowanceFor(this.#budget, fault);
    this.strikes.push({ fault, line, atMs, knownMs: event.atMs, lostMs, endedMs: Number.POSITIVE_INFINITY });
    if (lostMs > 0) this.#putAtRisk(atMs - lostMs);
  }

  #takeUnheld(clause: string | undefined): void {
    const last = this.strikes.at(-1);
    if (clause !== undefined && last !== undefined) last.unheld = clause;
  }

  #putAtRisk(fromMs: number): void {
    for (const set of this.#data.sets) {
      set.isAtRisk = true;
      const first = 1 + set.due.findLastIndex(({ dueMs }) => dueMs < fromMs);
      for (const write of set.due.slice(first)) write.excuse ??= 'at risk';
    }
  }

  #closeRound(): void {
    for (const { writes } of this.#lastCount) for (const write of writes) this.countedBefore.add(write);
  }

  #writeOff(): void {
    for (const set of this.#data.sets) for (const write of set.copy().misses()) write.excuse = 'lost';
    this.#data.gap = undefined;
  }

  /** A loss beyond the budget is demanded again in full, so that the usual checks report it. */
  #count(since: number): void {
    const { sets } = this.#data;
    const unlisted = sets.flatMap((set) => (set.copy().called > since ? set.copy().misses() : []));
    const withoutValue = this.#data.lostValues(since).flatMap(({ write, state }) => (state === 'wrong' ? [] : write));
    this.counted = this.of([...new Set([...unlisted, ...withoutValue])]);
    this.#lastCount = this.counted;
    for (const { writes } of this.counted.filter(isWithinBudget)) for (const write of writes) write.excuse = 'lost';
    for (const set of sets) {
      set.isAtRisk = false;
      for (const write of set.due) if (write.excuse === 'at risk') write.excuse = undefined;
    }
  }
}

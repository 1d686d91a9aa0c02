/** Follows the rounds in which the step `findWorstLoss` repeats a fault, and what each of them has lost. */

import { sumOf } from '../../../../model/util/lists.ts';
import { either, exactly, number, oneOf, open, optional } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import type { ScenarioBegins, Waited } from '../../history/events.ts';
import { observation } from '../../history/observation.ts';
import { allowanceFor, type Budget } from '../driver/budget.ts';
import { Data } from './data.ts';
import { isOpenEnded, isWithinBudget, type Loss, Losses, NEXT_ROUND } from './losses.ts';
import type { Purpose, Round } from './saveInterval.ts';
import { type Stall, Stalls } from './stalls.ts';
import { Survivors } from './survivors.ts';
import { type Assessment, assess, isBounded, type LossBound, type NextRound } from './worstLoss.ts';

const USUAL: Purpose = { shows: 'interval' };

/** The event with which a further round begins. In older histories it has no purpose, and says only `true`. */
const nextRound = observation(
  NEXT_ROUND,
  either(
    exactly(true),
    open<Purpose>({ shows: oneOf(['interval', 'budget', 'silence', 'age']), pauseMs: optional(number) }),
  ),
);

/** The rounds of the latest step `findWorstLoss`. */
export class Rounds implements View {
  /** Whether the step `findWorstLoss` has begun, and the data has not been checked after its last round. */
  isUnderWay = false;
  /** What the application could not read after the last round, apart from what earlier rounds had taken. */
  lastLosses: readonly Loss[] = [];
  /** Whether a round has lost more than the budget allows. */
  hasLost = false;
  #rounds: Round[] = [];
  /** That of the round under way. */
  #purpose = USUAL;
  /** Whether the losses of the round under way have been counted. */
  #isCounted = false;
  /** Whether the load of a further round runs, whose fault is still to come. */
  #isNextBegun = false;
  /** Whether the data has not been checked since the last count. */
  #isUnchecked = false;
  /** The indexes of the steps `findWorstLoss` in the scenario. */
  #steps: readonly number[] = [];
  #nowMs = 0;
  /** The first acknowledgement of the load. */
  #loadedMs: number | undefined;
  #servedMs: number | undefined;
  #longestStall: Stall | undefined;
  readonly #budget: Budget;
  readonly #settleMs: number;
  readonly #data: Data;
  readonly #losses: Losses;
  readonly #stalls: Stalls;
  readonly #survivors: Survivors;

  constructor(context: CheckContext) {
    const { budget, settleMs } = context.header.driver;
    this.#budget = budget ? { ...budget } : {};
    this.#settleMs = Number(settleMs);
    this.#data = context.view(Data);
    this.#losses = context.view(Losses);
    this.#stalls = context.view(Stalls);
    this.#survivors = context.view(Survivors);
  }

  readonly follow: Follower = (event) => {
    const { ended } = this.#stalls;
    this.#nowMs = event.atMs;
    if (ended?.isOver && ended.atLeastMs > (this.#longestStall?.atLeastMs ?? 0)) this.#longestStall = ended;
    if (this.#data.written?.answer === 'ok') this.#loadedMs ??= event.atMs;
    else if (event.type === 'scenario') this.#plan(event.steps);
    else if (event.type === 'step' && this.#steps.includes(event.step)) this.#begin();
    else if (event.type === 'step') this.isUnderWay &&= this.#isUnchecked;
    else if (event.type === 'observed' && event.what === NEXT_ROUND) this.#prepare(nextRound.in(event));
    else if (event.type === 'fault' && this.#isNextBegun) this.#beginRound();
    else if (event.type === 'observed' && event.what === 'load' && event.value === true) this.#load();
    else if (event.type === 'waited' && event.for === 'losses' && this.isUnderWay) this.#count(event);
    else if (event.type === 'waited' && event.for === 'contents') this.#isUnchecked = false;
  };

  /** Whether the scenario measures a fault for the table. */
  get isPlanned(): boolean {
    return this.#steps.length > 0;
  }

  /** Whether a step leads up to such a measurement, or is one. */
  includes(step: number): boolean {
    return this.#steps.some((each) => step <= each);
  }

  /** What the rounds so far show of the worst loss. A round whose losses could not be counted leaves that open. */
  get bound(): LossBound {
    return this.#assessAt(this.#nowMs).bound;
  }

  /** Whether they show an upper bound that a budget can be judged by. */
  get isBounded(): boolean {
    return isBounded(this.#rounds, this.bound);
  }

  /** The timing of a further round, if one would tell more. Its load counts from a time of the history. */
  nextFrom(atMs: number): NextRound | undefined {
    return this.#assessAt(atMs).next;
  }

  #assessAt(nowMs: number): Assessment {
    if (!this.#isCounted) return { bound: 'at least' };
    return assess(this.#rounds, { servedMs: this.#servedMs ?? nowMs, nowMs, settleMs: this.#settleMs });
  }

  #plan(steps: ScenarioBegins['steps']): void {
    this.#steps = steps.flatMap((step, nth) => (step.do === 'findWorstLoss' ? nth : []));
    this.isUnderWay = false;
    this.#purpose = USUAL;
  }

  #begin(): void {
    this.#rounds = [];
    this.#beginRound();
    this.#servedMs = undefined;
    this.isUnderWay = true;
    this.hasLost = false;
  }

  #prepare(purpose: Purpose | true | undefined): void {
    this.#isNextBegun = true;
    this.#purpose = typeof purpose === 'object' ? purpose : USUAL;
    this.#loadedMs = undefined;
  }

  #beginRound(): void {
    this.#isCounted = false;
    this.#isNextBegun = false;
  }

  /** In a slow round the load starts only after the fault, and the writes that count come before it. */
  #load(): void {
    if (this.#purpose.pauseMs === undefined) this.#loadedMs = undefined;
    this.#longestStall = undefined;
  }

  #count({ since }: Waited): void {
    const { strikes, counted, countedBefore, losesMachine } = this.#losses;
    const purpose = this.#purpose;
    this.#purpose = USUAL;
    if (this.#isNextBegun) this.#beginRound();
    const fresh = counted.flatMap(({ writes }) =>
      writes.filter((each) => each.answer === 'ok' && !countedBefore.has(each)),
    );
    this.lastLosses = this.#losses.of(fresh);
    this.hasLost ||= !this.lastLosses.every(isWithinBudget);
    this.#isUnchecked = true;
    const strike = strikes.find(({ atMs }) => atMs >= (this.#loadedMs ?? 0));
    const losses = losesMachine ? this.#survivors.counted?.losses : this.lastLosses;
    if (this.#isCounted || strike === undefined || losses === undefined || this.#data.ids.copy().called <= since)
      return;
    const times = losses.flatMap(({ writes }) => [writes[0], writes.at(-1)].flatMap((each) => each?.dueMs ?? []));
    const stall = this.#longestStall;
    const hasStalled = stall !== undefined && stall.to.atMs - stall.from.atMs > durations.table.precisionMs(0);
    const hasFailedOver = hasStalled && stall.to.atMs < strike.endedMs;
    this.#rounds.push({
      purpose,
      servedMs: this.#servedMs,
      loadMs: strike.atMs - (this.#loadedMs ?? 0),
      struckMs: strike.atMs,
      delayMs: Math.min(strike.knownMs, Math.max(strike.atMs, ...times)) - strike.atMs,
      faultMs: Math.min(strike.endedMs, this.#nowMs) - strike.atMs,
      beforeMs: strike.atMs - Math.min(strike.atMs, ...times),
      spanMs: Math.max(0, ...losses.map(({ spanMs }) => spanMs)),
      writes: sumOf(losses.map(({ writes }) => writes.length)),
      losesOlder: times.some((dueMs) => dueMs <= strike.atMs),
      hasStalled,
      isOpenEnded: losses.some(isOpenEnded),
      tookMs: this.#nowMs - strike.atMs,
      lostMs: strike.lostMs,
      failoverMs: hasFailedOver ? stall.to.atMs - stall.from.atMs : 0,
      stalledMs: allowanceFor(this.#budget, strike.fault).stalledMs,
    });
    this.#isCounted = true;
    this.#servedMs = hasStalled ? stall.to.atMs : Math.min(strike.endedMs, this.#nowMs);
  }
}

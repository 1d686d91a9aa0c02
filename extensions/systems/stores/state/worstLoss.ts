/**
 * Decides from the rounds of one fault whether its worst loss is known, and what the next round must show. It is pure.
 *
 * Rounds under the kit's own load find the `interval` between two saves. That holds for the user only if a timer causes
 * it, and always the same timer. So three further sorts of round try to refute it:
 *
 * - `budget`: where the interval is too close to the budget to tell, faults come just after the budget has run out.
 * - `silence`: a few writes are followed by none for longer than the interval. That is the slowest of all loads. A store
 *   that loses them saves by the number of writes, or only when the next one comes. The silence then grows. If that ends
 *   the loss, the store has a slower timer too, whose interval is found under a slow load.
 * - `age`: the store first runs for far longer than it has between two rounds.
 */

import { durations } from '../../../host/durations.ts';
import {
  aimedTiming,
  GROWTH,
  greatest,
  HEADROOM,
  type IntervalBound,
  intervalBound,
  nextTiming,
  type Purpose,
  type Round,
  type Timing,
} from './saveInterval.ts';

/** Two for each kind of timer. */
const ROUNDS_AT_THE_BUDGET = 4;
/**
 * The rests before the writes of successive silences, in intervals. They differ, so that a slower timer cannot fire in
 * each silence by keeping step with the rounds.
 */
const RESTS = [1, 2, 1.5, 2.5];
/** A store that saves every so many writes has done so at the last write before two silences once in 256 times. */
const MANY_WRITES = 16;
/** A loss that grows with age is followed for so many rounds, to see whether it exceeds the budget. */
const MOST_AGED = 4;
/** If a fifth of all failovers exceed a budget, the most that are timed all keep it about once in 200 times. */
const FAILOVERS = { toCompare: 3, toCoverLease: 8, atMost: 24 };
/** How often the slowest failover may lie beyond the margin, if their times are drawn evenly. */
const RISK = 1 / 256;
/** Stores commonly draw a timeout from one length up to twice or three times that. */
const SPREAD_OF_TIMEOUTS = 3;

/** Beside what one steady load shows, a loss may take writes of `any age`, or be one that `grows with age`. */
export type LossBound = IntervalBound | 'any age' | 'grows with age';

/** A further round. */
export interface NextRound extends Timing {
  readonly purpose: Purpose;
  /** How many writes come between the rest, which lasts for `loadMs`, and a silence. */
  readonly writes?: number;
}

/** The times by which a further round is planned. */
export interface Clock {
  /** When the store began to serve after the last round. */
  readonly servedMs: number;
  readonly nowMs: number;
  readonly settleMs: number;
}

/** What the rounds so far show, and the next one if that would tell more. */
export interface Assessment {
  readonly bound: LossBound;
  readonly next?: NextRound | undefined;
}

/** The most that a fault can lose, given what one has lost; undefined if there is only a lower bound. */
export function ceilingMs(spanMs: number, bound: LossBound): number | undefined {
  if (bound === 'known') return spanMs + durations.table.precisionMs(spanMs);
  return bound === 'below double' ? 2 * spanMs + durations.table.precisionMs(0) : undefined;
}

/** Whether rounds with this bound show that the fault stays within its budget. A known loss was tried at the budget. */
export function isBounded(rounds: readonly Round[], bound: LossBound): boolean {
  const atMostMs = ceilingMs(greatest(rounds, 'spanMs'), bound) ?? Number.POSITIVE_INFINITY;
  return bound === 'known' || atMostMs <= budgetOf(rounds);
}

const budgetOf = (rounds: readonly Round[]): number => rounds.at(-1)?.lostMs ?? 0;

/** Whether a budget holds so far, so that the verdict depends on further rounds. */
const isAtStake = (rounds: readonly Round[]): boolean =>
  budgetOf(rounds) > 0 && greatest(rounds, 'spanMs') <= budgetOf(rounds);

const showing = (rounds: readonly Round[], shows: Purpose['shows']): readonly Round[] =>
  rounds.filter(({ purpose }) => purpose.shows === shows);

const undecided = (next: NextRound): Assessment => ({ bound: 'at least', next });

/** The rounds since the search for an interval last began. */
function latestSearch(rounds: readonly Round[]): readonly Round[] {
  const isOfSearch = (round: Round | undefined): boolean => round?.purpose.shows === 'interval';
  return rounds.slice(rounds.findLastIndex((round, nth) => isOfSearch(round) && !isOfSearch(rounds[nth - 1])));
}

/** A budget for stalls is in doubt while a further failover may exceed it. Each meets another point of a lease. */
function furtherFailover(rounds: readonly Round[]): NextRound | undefined {
  const { stalledMs, failoverMs = 0 } = rounds.at(-1) ?? {};
  if (stalledMs === undefined || failoverMs === 0 || rounds.length >= FAILOVERS.atMost) return undefined;
  const times = rounds.map((round) => round.failoverMs).filter((ms) => ms > 0);
  const longestMs = Math.max(...times);
  // The fewer failovers were timed, the less of their true spread they show.
  const marginMs = (RISK ** (-1 / (times.length - 1)) - 1) * (longestMs - Math.min(...times));
  const fearedMs = times.length < FAILOVERS.toCompare ? SPREAD_OF_TIMEOUTS * longestMs : longestMs + marginMs;
  // A stall is judged by its lower bound, so one that seems just beyond the budget may not have broken it.
  const isBroken = longestMs > stalledMs + durations.table.precisionMs(stalledMs);
  if (isBroken || fearedMs <= stalledMs) return undefined;
  const loadMs = ((rounds.length * longestMs) / FAILOVERS.toCoverLease) % longestMs;
  return { purpose: { shows: 'interval' }, loadMs, faultMs: 0 };
}

/** Such a fault either loses more than the budget allows, or finds that the store has just saved. */
function atTheBudget(search: readonly Round[], { servedMs, nowMs }: Clock): Assessment | undefined {
  const found = showing(search, 'interval');
  const tried = showing(search, 'budget');
  const { precisionMs, pastBudgetMs } = durations.table;
  const spanMs = greatest(found, 'spanMs');
  const leftMs = budgetOf(search) - spanMs;
  const isClose = leftMs < precisionMs(spanMs) && greatest(found, 'beforeMs') > precisionMs(0);
  if (!isAtStake(search) || !isClose || tried.length >= ROUNDS_AT_THE_BUDGET) return undefined;
  const timing = aimedTiming([...found, ...tried], servedMs, nowMs, leftMs + pastBudgetMs * (1 + tried.length));
  return undecided({ ...timing, purpose: { ...found.at(-1)?.purpose, shows: 'budget' } });
}

/** @param intervalMs the most that the rounds under load let a fault lose. */
function inSilence(rounds: readonly Round[], intervalMs: number): Assessment | undefined {
  const { longestLoadMs, beyondMs, pastBudgetMs } = durations.table;
  const silences = showing(latestSearch(rounds), 'silence');
  const lastLoss = silences.findLastIndex(({ losesOlder }) => losesOlder);
  const losingMs = silences[lastLoss]?.purpose.pauseMs;
  const longestMs = Math.max(longestLoadMs, beyondMs(budgetOf(rounds)), HEADROOM * intervalMs);
  if (losingMs !== undefined && losingMs >= longestMs) return { bound: 'any age' };
  const firstMs = isAtStake(rounds) ? Math.min(intervalMs, budgetOf(rounds) + pastBudgetMs) : intervalMs;
  const pauseMs = losingMs === undefined ? firstMs : Math.min(GROWTH * losingMs, longestMs);
  const harmless = silences.length - 1 - lastLoss;
  const mostWrites = greatest(rounds, 'writes');
  const needed = isAtStake(rounds) || mostWrites < MANY_WRITES ? RESTS.length : 2;
  if (harmless < needed) {
    const loadMs = intervalMs * (RESTS[harmless] ?? 1);
    // The first write may set off a save, and a store that counts must not meet the same number each time.
    return undecided({ purpose: { shows: 'silence', pauseMs }, loadMs, faultMs: 0, writes: 2 + harmless });
  }
  if (losingMs === undefined) return undefined;
  // At this pace the timer comes before the number of writes at which the store has saved under the full load.
  const purpose = { shows: 'interval', pauseMs: pauseMs / mostWrites } as const;
  return undecided({ purpose, loadMs: HEADROOM * pauseMs, faultMs: 0 });
}

/** @param intervalMs the most that the young store lets a fault lose. */
function inAge(rounds: readonly Round[], intervalMs: number, { settleMs }: Clock): Assessment | undefined {
  const aged = showing(rounds, 'age');
  const { youngMs, oldMs } = durations.table.ages;
  const next = (loadMs: number): NextRound => ({ purpose: { shows: 'age' }, loadMs, faultMs: 0 });
  if (greatest(aged, 'beforeMs') > 2 * intervalMs) {
    const goesOn = isAtStake(rounds) && aged.length < MOST_AGED;
    return { bound: 'grows with age', next: goesOn ? next(2 * greatest(aged, 'loadMs')) : undefined };
  }
  // One fault may come just after a save. A second one, on a far older store, is worth its time only for a verdict.
  const ages = isAtStake(rounds) ? [oldMs(settleMs) / GROWTH, oldMs(settleMs)] : [youngMs(settleMs)];
  const young = rounds.filter((round) => !aged.includes(round));
  const ageMs = ages.filter((ms) => ms > greatest(young, 'loadMs'))[aged.length];
  if (ageMs !== undefined) return undecided(next(ageMs));
  return greatest(aged, 'beforeMs') > intervalMs ? { bound: 'below double' } : undefined;
}

/** What these rounds show. The timing of the next one counts from `nowMs`. */
export function assess(rounds: readonly Round[], clock: Clock): Assessment {
  const search = latestSearch(rounds);
  const found = showing(search, 'interval');
  const { purpose = { shows: 'interval' } } = found.at(-1) ?? {};
  const steady = intervalBound(found);
  const timing = nextTiming(found, clock.servedMs, clock.nowMs);
  if (timing !== undefined) return { bound: steady, next: { ...timing, purpose } };
  const hasLost = rounds.some(({ losesOlder }) => losesOlder);
  const failover = hasLost || found.length < rounds.length ? undefined : furtherFailover(rounds);
  if (failover !== undefined) return { bound: steady, next: failover };
  // A store that saves within a write may have done so in the last one of each round. Its budget hints at that.
  const mayBeLuck = isAtStake(rounds) && found.every(({ tookMs }) => tookMs <= durations.table.quickRoundMs);
  if (!hasLost && !mayBeLuck) return { bound: steady };
  // A slow load dates a save only to one of its pauses.
  const isCoarse = (purpose.pauseMs ?? 0) > durations.table.precisionMs(greatest(found, 'beforeMs'));
  const bound = steady === 'known' && isCoarse ? 'below double' : steady;
  const earlier = rounds.slice(0, rounds.length - search.length);
  const intervalMs = ceilingMs(greatest([...earlier, ...found, ...showing(search, 'budget')], 'beforeMs'), bound);
  if (intervalMs === undefined) return { bound };
  const close = bound === 'known' ? atTheBudget(search, clock) : undefined;
  const aged = hasLost ? inAge(rounds, intervalMs, clock) : undefined;
  return close ?? inSilence(rounds, intervalMs) ?? aged ?? { bound };
}

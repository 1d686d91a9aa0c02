/**
 * Finds from the rounds of one fault how often a store saves under one steady load, and times the next round. It is pure.
 *
 * A store that saves or ships its writes now and then loses those since the last time. One fault shows only how long ago
 * that happened to be. So the load before the fault first grows until a round loses less than all of it. The oldest lost
 * write of such a round tells when the store last saved. Further rounds then aim at the instant before a save: in turn
 * for a timer that starts anew with the server, and for one that runs on. The worst loss is known once both have been
 * tried and the same aim has shown it twice.
 */

import { countOf } from '../../../../model/util/lists.ts';
import { durations } from '../../../host/durations.ts';

/** By this factor the load or the fault grows from round to round. */
export const GROWTH = 4;
/** A loss of this share of the load may reach back as far as the load does. */
const MOST_OF_THE_LOAD = 0.8;
/** An aimed round writes for this many times the worst loss so far, so that a worse one would show. */
export const HEADROOM = 1.25;
/**
 * A store whose saves follow neither timer gets so many aimed rounds. They then fall anywhere in its period, and
 * only once in 256 times all into its first half.
 */
const MOST_AIMED = 8;
/** Two rounds show when the store saves, and one more aims at each kind of timer. */
const ROUNDS_WITH_BOTH_AIMS = 4;

/** What a round is meant to show. `worstLoss.ts` explains each. The history has it, so that no checker must guess it. */
export interface Purpose {
  readonly shows: 'interval' | 'budget' | 'silence' | 'age';
  /** The pause after each write of a slow load, or the length of a silence. Absent at full speed. */
  readonly pauseMs?: number;
}

/** One try of a fault. All times are those of the history. */
export interface Round {
  readonly purpose: Purpose;
  /** When the store began to serve after the round before; undefined in the first. */
  readonly servedMs: number | undefined;
  /** For how long the load had run when the fault came. */
  readonly loadMs: number;
  /** When the kit asked for the fault, how long it may have taken to strike, and for how long it lasted. */
  readonly struckMs: number;
  readonly delayMs: number;
  readonly faultMs: number;
  /** From the oldest lost write to the fault; 0 if nothing from before the fault is lost. */
  readonly beforeMs: number;
  /** From the oldest lost write to the fault, or to the newest if that is later. */
  readonly spanMs: number;
  /** How many writes it has lost. */
  readonly writes: number;
  /** Whether one of them was acknowledged before the fault. */
  readonly losesOlder: boolean;
  /** Whether writes have stalled, which they do not if the fault hits a node that no longer leads. */
  readonly hasStalled: boolean;
  /** Whether writes were being lost until the kit ended the fault. */
  readonly isOpenEnded: boolean;
  /** From the fault until its losses were counted. */
  readonly tookMs: number;
  /** What the budget lets it lose. */
  readonly lostMs: number;
  /** For how long writes have stalled until the store did without the node that was hit; 0 if it did not. */
  readonly failoverMs: number;
  /** For how long the budget lets writes stall. */
  readonly stalledMs: number | undefined;
}

/**
 * What rounds have shown of the worst loss: it is `known`, it is `below double` of what was seen, it `grows` with the
 * length of the load, or it is only `at least` what was seen.
 */
export type IntervalBound = 'known' | 'below double' | 'grows' | 'at least';

/** The timing of a further round. */
export interface Timing {
  /** For how long the load runs before the fault. */
  readonly loadMs: number;
  /** For how long the fault lasts at least. */
  readonly faultMs: number;
  /** Whether the end of the load is the instant before an expected save. */
  readonly isAimed?: boolean;
}

/** The greatest of one figure of some rounds. */
export function greatest(rounds: readonly Round[], key: 'beforeMs' | 'loadMs' | 'spanMs' | 'writes'): number {
  return Math.max(0, ...rounds.map((round) => round[key]));
}

const takesAll = ({ beforeMs, loadMs }: Round): boolean => beforeMs > 0 && beforeMs >= MOST_OF_THE_LOAD * loadMs;

const savedMs = ({ struckMs, beforeMs }: Round): number => struckMs - beforeMs;

function isGrowing(rounds: readonly Round[]): boolean {
  const longestMs = greatest(rounds, 'loadMs');
  return rounds.some((round) => round.loadMs === longestMs && takesAll(round));
}

/** How many rounds have followed the last one whose load was still too short, and the one after that. */
function aimedIn(rounds: readonly Round[]): number {
  return rounds.length - 2 - rounds.findLastIndex((_, nth) => isGrowing(rounds.slice(0, nth + 1)));
}

/** A round that has lost little may have come just after a save. So may one that has lost nothing, which is repeated only if that is quick. */
function isSettledByFew(rounds: readonly Round[], last: Round): boolean {
  const hasHit = ({ writes, hasStalled }: Round): boolean => writes > 0 || hasStalled;
  if (greatest(rounds, 'beforeMs') > durations.table.lagMs) return countOf(rounds, hasHit) >= ROUNDS_WITH_BOTH_AIMS;
  // Where roles are unknown, a further round may miss the node that now leads, and then confirms nothing.
  if (rounds.length > 1) return !rounds.some(({ losesOlder }) => losesOlder) || countOf(rounds, hasHit) > 1;
  const isInDoubt = last.losesOlder || last.spanMs <= durations.table.precisionMs(0) || last.lostMs > 0;
  if (last.writes > 0 && isInDoubt) return false;
  return last.tookMs > durations.table.quickRoundMs;
}

/**
 * Whether the aims at one kind of timer have twice lost the most, and those at the other kind had a fair try. An aim that
 * has lost next to nothing may have come just too late.
 */
function isConfirmed(aims: readonly Round[], others: readonly Round[], worstMs: number): boolean {
  const { alikeMs, beforeSaveMs } = durations.table;
  const hits = aims.filter(({ beforeMs }) => beforeMs >= worstMs - alikeMs(worstMs));
  return hits.length > 1 && (others.length > 1 || others.some(({ beforeMs }) => beforeMs > beforeSaveMs));
}

/** What these rounds show. */
export function intervalBound(rounds: readonly Round[]): IntervalBound {
  const last = rounds.at(-1);
  if (last === undefined || last.isOpenEnded) return 'at least';
  if (isGrowing(rounds)) return rounds.length > 1 ? 'grows' : 'at least';
  const worstMs = greatest(rounds, 'beforeMs');
  if (worstMs <= durations.table.precisionMs(0)) return isSettledByFew(rounds, last) ? 'known' : 'at least';
  const aimed = rounds.slice(rounds.length - aimedIn(rounds));
  const even = aimed.filter((_, nth) => nth % 2 === 0);
  const odd = aimed.filter((_, nth) => nth % 2 === 1);
  if (isConfirmed(even, odd, worstMs) || isConfirmed(odd, even, worstMs)) return 'known';
  const earlierMs = greatest(rounds.slice(0, -MOST_AIMED / 2), 'beforeMs');
  const keepsRising = rounds.slice(-MOST_AIMED / 2).every(({ beforeMs }) => beforeMs > earlierMs);
  return aimed.length < MOST_AIMED || keepsRising ? 'at least' : 'below double';
}

/** The two kinds of timer take turns. Gives a time at which the store has saved or will, and after how long it does so again. */
function timerToTry(rounds: readonly Round[], servedMs: number): { atMs: number; everyMs: number } | undefined {
  const telling = rounds.filter((round) => !takesAll(round));
  const last = telling.at(-1);
  const former = telling.at(-2);
  if (last === undefined) return undefined;
  if (aimedIn(rounds) % 2 === 1 && former !== undefined)
    return { atMs: savedMs(last), everyMs: savedMs(last) - savedMs(former) };
  return last.servedMs === undefined ? undefined : { atMs: servedMs, everyMs: savedMs(last) - last.servedMs };
}

/**
 * The next round, or undefined if a further one would tell nothing.
 * @param servedMs when the store began to serve after the last round.
 */
export function nextTiming(rounds: readonly Round[], servedMs: number, nowMs: number): Timing | undefined {
  const last = rounds.at(-1);
  if (last === undefined || intervalBound(rounds) === 'known') return undefined;
  const { lostMs, faultMs } = last;
  const beyondBudgetMs = durations.table.beyondMs(lostMs);
  if (last.isOpenEnded) {
    const isUndecided = greatest(rounds, 'spanMs') <= lostMs && faultMs < beyondBudgetMs;
    return isUndecided ? { loadMs: 0, faultMs: Math.min(GROWTH * faultMs, beyondBudgetMs) } : undefined;
  }
  const loadMs = greatest(rounds, 'loadMs');
  if (isGrowing(rounds)) {
    const longestMs = Math.max(durations.table.longestLoadMs, beyondBudgetMs);
    const longerMs = Math.min(Math.max(GROWTH * loadMs, durations.table.secondLoadMs), longestMs);
    return loadMs < MOST_OF_THE_LOAD * longestMs ? { loadMs: longerMs, faultMs: 0 } : undefined;
  }
  // Where roles are unknown, the node that is hit may no longer be the one that takes the writes.
  const hasMissed = rounds.length > 2 && rounds.slice(-2).every(({ writes }) => writes === 0);
  if (hasMissed || aimedIn(rounds) >= MOST_AIMED) return undefined;
  return aimedTiming(rounds, servedMs, nowMs);
}

/** A round whose fault comes just before the next expected save, or later than that by `laterMs`. */
export function aimedTiming(rounds: readonly Round[], servedMs: number, nowMs: number, laterMs = 0): Timing {
  const { delayMs = 0, purpose } = rounds.at(-1) ?? {};
  const leastMs = Math.max(HEADROOM * greatest(rounds, 'beforeMs'), durations.table.secondLoadMs);
  const timer = timerToTry(rounds, servedMs);
  if (timer === undefined || timer.everyMs <= 0) return { loadMs: HEADROOM * leastMs, faultMs: 0 };
  // The first write after a save may come a whole pause later, and the save then seems later than it was.
  const aheadMs = durations.table.beforeSaveMs + delayMs + (purpose?.pauseMs ?? 0) - laterMs;
  const periods = Math.ceil((nowMs + leastMs + aheadMs - timer.atMs) / timer.everyMs);
  return { loadMs: timer.atMs + periods * timer.everyMs - aheadMs - nowMs, faultMs: 0, isAimed: true };
}

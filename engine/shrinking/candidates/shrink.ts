import type { Scenario } from '../../../model/scenario.ts';
import { identityOf, without } from '../../scenarios/edits.ts';
import {
  mergedAlterations,
  mergedTimes,
  pairs,
  pairsUpTo,
  placesFrom,
  sameLength,
  withJoinedWaits,
} from './candidates.ts';
import { atDefaultInterval } from './edits/defaultInterval.ts';
import { fewerKinds } from './edits/fewerKinds.ts';
import { droppedAndReaimed, editedAndReaimed } from './reaimed.ts';
import { learn, type Meaning, meaningOf, repaired } from './repair/repair.ts';
import { withoutPreparation } from './richer.ts';
import { droppedAndEnriched, droppedAndReplaced, droppedAndVaried, shorterByChance } from './search.ts';

/** Longer scenarios are made simpler before pairs of commands are left out: there are many pairs, and simple commands cost less. */
const EARLY_PAIRS = 10;

/** In longer scenarios no wait is aimed anew: leaving commands out still helps there, and costs less. */
const REAIMED_UP_TO = 20;

/** How many candidates a search may try. In longer scenarios each costs more, and fewer of them help. */
function searchBudget({ commands }: Scenario): number {
  return 7_000 / commands.length;
}

/**
 * Shrinking as a conversation: yields scenarios and is told of each whether it still fails in the same way; returns the
 * best. Whoever drives it decides where they run, and may stop asking at any time. Best so far is always the last
 * yielded one that failed.
 */
export type Shrinking = Generator<Scenario, Scenario, boolean>;

/** Shrinks a scenario that fails: shorter first, then simpler, until nothing helps any more, and at last with fewer kinds of commands. */
export function shrinking(failing: Scenario): Shrinking {
  return descending(failing, false);
}

/** The same for a target that follows the timing of commands. */
export function shrinkingWithTiming(failing: Scenario): Shrinking {
  return descending(failing, true);
}

function* descending(failing: Scenario, hasTiming: boolean): Shrinking {
  const meaning = meaningOf(failing);
  const tried = new Set([identityOf(failing)]);
  let best = hasTiming ? yield* firstFailing(failing, (each) => [withJoinedWaits(each)], tried) : failing;
  for (;;) {
    const before = best;
    best = yield* shortest(best, meaning, tried);
    const mayReaim = hasTiming && best.commands.length <= REAIMED_UP_TO;
    if (mayReaim) best = yield* firstFailing(best, droppedAndReaimed, tried);
    best = yield* firstFailing(best, sameLength, tried);
    if (best === before && best.commands.length <= pairsUpTo) best = yield* withoutPairs(best, meaning, tried);
    if (best === before && mayReaim) best = yield* firstFailing(best, editedAndReaimed, tried);
    if (best === before) best = yield* searched(best, tried);
    if (best === before) return yield* firstFailing(best, fewerKinds, tried, (each) => repaired(each, meaning));
    learn(meaning, best);
  }
}

/** Length first: a simpler topology or table may need more commands for the same failure. */
function* shortest(failing: Scenario, meaning: Meaning, tried: Set<string>): Shrinking {
  let best = failing;
  for (;;) {
    const before = best;
    best = yield* dropChunks(best, meaning, tried);
    best = yield* firstFailing(best, mergedTimes, tried);
    best = yield* firstFailing(best, mergedAlterations, tried);
    best = yield* firstFailing(best, atDefaultInterval, tried);
    if (best === before && best.commands.length <= EARLY_PAIRS) best = yield* withoutPairs(best, meaning, tried);
    if (best === before) return best;
  }
}

/** The first shorter scenario that a search finds. Searching comes last, so that a small budget is spent on what is sure to help. */
function* searched(failing: Scenario, tried: Set<string>): Shrinking {
  const most = tried.size + searchBudget(failing);
  for (const search of [
    withoutPreparation,
    droppedAndVaried,
    droppedAndEnriched,
    droppedAndReplaced,
    shorterByChance,
  ]) {
    for (const candidate of search(failing)) {
      if (tried.size >= most) return failing;
      if (yield* fails(candidate, tried)) return candidate;
    }
  }
  return failing;
}

/** Leaves out stretches of commands, halving their size whenever no stretch of this size can go. */
function* dropChunks(failing: Scenario, meaning: Meaning, tried: Set<string>): Shrinking {
  let best = failing;
  for (let size = Math.ceil(best.commands.length / 2); size >= 1; size = Math.floor(size / 2)) {
    for (let end = best.commands.length; end > 0;) {
      const candidate = repaired(without(best, placesFrom(Math.max(0, end - size), end)), meaning);
      if (yield* fails(candidate, tried)) best = candidate;
      end = Math.min(end - size, best.commands.length);
    }
  }
  return best;
}

/**
 * Takes the first candidate that still fails, and goes on with its candidates from the same place in the list: those before it have
 * just been tried in vain, and get their next turn in the next pass.
 *
 * @param prepared what becomes of a candidate before it is tried.
 */
export function* firstFailing(
  failing: Scenario,
  candidates: (scenario: Scenario) => Iterable<Scenario>,
  tried: Set<string>,
  prepared = (candidate: Scenario): Scenario => candidate,
): Shrinking {
  let best = failing;
  let list = [...candidates(best)];
  for (let place = 0, next = list[0]; next !== undefined; next = list[place]) {
    const candidate = prepared(next);
    if (yield* fails(candidate, tried)) [best, list] = [candidate, [...candidates(candidate)]];
    else place += 1;
  }
  return best;
}

/** Asks about a candidate, unless it was tried before. */
export function* fails(candidate: Scenario, tried: Set<string>): Generator<Scenario, boolean, boolean> {
  const text = identityOf(candidate);
  if (tried.has(text)) return false;
  tried.add(text);
  return yield candidate;
}

function withoutPairs(failing: Scenario, meaning: Meaning, tried: Set<string>): Shrinking {
  return firstFailing(failing, pairs, tried, (candidate) => repaired(candidate, meaning));
}

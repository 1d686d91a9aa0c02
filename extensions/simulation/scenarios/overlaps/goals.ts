/** Most real bugs need one event during one or two activities. These pairs and triples are the goals of the search. */

import { contextsOf, goalOf, goalsMetBy } from '../../../../engine/running/overlaps.ts';
import { oneOf, type Random, shuffled } from '../../../../engine/scenarios/random.ts';
import { seeded } from '../../../../engine/scenarios/seeded.ts';
import { type Activity, activities } from '../../../../model/commands/unmodelled.ts';
import { countOf } from '../../../../model/util/lists.ts';
import { type Event, events } from './events.ts';

/** What a scenario is to combine. */
export interface Assignment {
  readonly activities: readonly Activity[];
  readonly events: readonly Event[];
}

/** The phases of a load. */
export const loads: readonly Activity[] = ['open load', 'prepared load', 'publication'];
/** The scheduler's work on replicas. */
export const repairs: readonly Activity[] = ['full clone', 'incremental clone', 'move', 'removal'];
/** The documented promises are about loads and replicas, so three of four assignments have work of both kinds. */
const CENTRED = 4;
const EVENTS = 4;
const CANDIDATES = 6;

/** A greedy covering: each assignment is the candidate with the most goals that no earlier one has. The seed plays no part. */
function* covering(): Generator<Assignment, never> {
  const [random, assigned] = [seeded(0), new Set<string>()];
  for (let nth = 1; ; nth += 1) {
    const candidates = Array.from({ length: CANDIDATES }, () => candidate(random, assigned, nth % CENTRED !== 0));
    const best = candidates.reduce((one, other) => (other.gain > one.gain ? other : one));
    for (const { name } of best.events) for (const goal of goalsMetBy(name, best.activities)) assigned.add(goal);
    yield best;
  }
}

function candidate(
  random: Random,
  assigned: ReadonlySet<string>,
  isCentred: boolean,
): Assignment & { readonly gain: number } {
  const first = isCentred ? [oneOf(random, loads), oneOf(random, repairs)] : [];
  const during = [...new Set([...first, ...shuffled(random, activities)])].slice(0, 3);
  const contexts = contextsOf(during);
  const ranked = shuffled(random, events)
    .map((event) => ({ event, gain: countOf(contexts, (context) => !assigned.has(goalOf(event.name, context))) }))
    .sort((one, other) => other.gain - one.gain);
  const final = ranked.find(({ event }) => event.isFinal);
  const chosen = ranked.filter((each) => each === final || each.event.isFinal !== true).slice(0, EVENTS);
  return {
    activities: during,
    events: chosen.map(({ event }) => event),
    gain: chosen.reduce((sum, { gain }) => sum + gain, 0),
  };
}

/** By then every goal has been assigned, and the list begins again. */
export const ASSIGNMENTS = 4_000;
const upcoming = covering();
const made: Assignment[] = [];

/** The nth assignment, from 0. */
export function assignment(nth: number): Assignment {
  for (;;) {
    const known = made[nth % ASSIGNMENTS];
    if (known !== undefined) return known;
    made.push(upcoming.next().value);
  }
}

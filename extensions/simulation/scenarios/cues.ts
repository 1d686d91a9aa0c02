/**
 * Chooses what a scenario does by the names in the code that it is to reach.
 *
 * A cue is a word of such a name, with a weight. StarRocks and the kit mostly call things alike: the class `RollupJobV2` is
 * reached by the activity "rollup". So no table says which step leads to which code, and new code needs no new entry.
 */

import { oneByWeight, type Random } from '../../../engine/scenarios/random.ts';
import { countOf } from '../../../model/util/lists.ts';

/** The weight of each stem, from 0 to 1. */
export type Cues = ReadonlyMap<string, number>;

/** Words are compared by so many first letters, which makes "publish" equal "publication". */
const STEM = 5;

/** How often the best match is drawn for each time that a choice without any cue is. */
const BEST_WEIGHT = 30;

/** The kit's words for what StarRocks calls otherwise. */
const synonyms = new Map(
  Object.entries({
    txn: 'load',
    transaction: 'load',
    commit: 'load',
    balance: 'move uneven',
    rebalancer: 'move uneven',
    redundant: 'removal surplus',
    alive: 'outage crash',
    available: 'outage crash',
    heartbeat: 'outage',
    version: 'incremental lag',
    medium: 'ssd',
    shadow: 'schema rollup',
    replay: 'leader',
    slot: 'clone',
    sched: 'clone',
  }).map(([word, others]) => [word.slice(0, STEM), others.split(' ')]),
);

/** Verbs and particles that many names have, whatever they are about. */
const filler = new Set(['add', 'set', 'get', 'new', 'of', 'in', 'the', 'to', 'by', 'num', 'any', 'one', 'is', 'with']);

/** The stems of the words in a name, such as `getQuorumNum`, `write_quorum` or `full clone`. */
export function stemsOf(name: string): readonly string[] {
  const words = (name.match(/[A-Z]+(?![a-z])|[A-Z]?[a-z]+/g) ?? []).map((word) => word.toLowerCase());
  return words.filter((word) => !filler.has(word)).map((word) => word.replace(/(?<=\w{3})s$/, '').slice(0, STEM));
}

/** The cues in weighted names. A stem that several names have takes the highest weight. */
export function cuesIn(names: readonly (readonly [name: string, weight: number])[]): Cues {
  const cues = new Map<string, number>();
  for (const [name, weight] of names) {
    const stems = stemsOf(name).flatMap((stem) => [stem, ...(synonyms.get(stem) ?? []).flatMap(stemsOf)]);
    for (const stem of stems) cues.set(stem, Math.max(weight, cues.get(stem) ?? 0));
  }
  return cues;
}

/** One of the choices, mostly one whose name the cues match. A stem counts for less the more choices have it. */
export function oneByCues<T>(random: Random, cues: Cues, choices: readonly T[], nameOf: (choice: T) => string): T {
  const stems = choices.map((choice) => stemsOf(nameOf(choice)));
  const worthOf = (stem: string): number =>
    (cues.get(stem) ?? 0) / Math.sqrt(countOf(stems, (each) => each.includes(stem)));
  const scores = stems.map((own) => own.reduce((sum, stem) => sum + worthOf(stem), 0) / Math.max(1, own.length));
  const best = Math.max(...scores, Number.MIN_VALUE);
  const weighted = choices.map((choice, nth) => ({
    choice,
    weight: 1 + Math.round(BEST_WEIGHT * ((scores[nth] ?? 0) / best) ** 2),
  }));
  return oneByWeight(random, weighted).choice;
}

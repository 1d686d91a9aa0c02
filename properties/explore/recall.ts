import type { Asked } from './asking.ts';
import { copyPrint, type Fingerprint, mix, newFingerprint } from './fingerprint.ts';
import { newVisitedSet } from './visited.ts';

/** Tells what there is to be known about a step. */
export interface Answers {
  /** Mixes in the answers to all that was asked. */
  mixAnswers(print: Fingerprint, asked: Asked): void;
}

/**
 * The results of pure functions that ask questions. A result holds for whatever gives the same answers to all questions
 * that were asked to find it, so that it need not be found again.
 */
export interface Recall<Value> {
  /**
   * The result that is known.
   *
   * @param topic which function is asked: a whole number from 0.
   * @param about what its result depends on anyway.
   */
  find(topic: number, about: Fingerprint): Value | undefined;
  /** Keeps what was found out in place of that which was looked for last, and what was `asked` for it. */
  keep(value: Value, asked: Asked): void;
  /** Forgets all results, one after the other. */
  forget(): void;
}

/**
 * A memory without results.
 *
 * @param most with more results than this it forgets all of them and begins anew.
 * @param onForget told of every result that is forgotten.
 */
export function newRecall<Value>(answers: Answers, most: number, onForget: (value: Value) => void): Recall<Value> {
  // Whoever asks decides by the answers what else to ask: so all counts that was ever asked on a topic.
  const topics: Asked[] = [];
  const print = newFingerprint();
  let seen = newVisitedSet();
  let values: Value[] = [];
  let latestTopic = 0;
  let latestAbout = print;
  const printOf = (topic: number, about: Fingerprint): Fingerprint => {
    copyPrint(print, about);
    mix(print, topic);
    const asked = topics[topic];
    if (asked === undefined) return print;
    mix(print, asked.viewParts);
    mix(print, asked.ledger);
    answers.mixAnswers(print, asked);
    return print;
  };
  const forget = (): void => {
    values.forEach(onForget);
    seen = newVisitedSet();
    values = [];
  };
  return {
    find: (topic, about) => {
      if (values.length > most) forget();
      const number = seen.numberOf(printOf(topic, about));
      if (number >= 0) return values[number];
      latestTopic = topic;
      latestAbout = about;
      return undefined;
    },
    keep: (value, { viewParts, ledger }) => {
      const before = topics[latestTopic] ?? { viewParts: 0, ledger: 0 };
      topics[latestTopic] = { viewParts: before.viewParts | viewParts, ledger: before.ledger | ledger };
      seen.add(printOf(latestTopic, latestAbout));
      values.push(value);
    },
    forget,
  };
}

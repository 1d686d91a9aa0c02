import { type Fingerprint, mixPrint, mixWord, newFingerprint, restart } from '../keys/fingerprint.ts';
import { VisitedSet } from '../visited.ts';
import type { Asked } from './asking.ts';

/** Everything that can be asked about a step. */
export interface Answers {
  /** Mixes in the answers to all that was asked. */
  mixAnswers(print: Fingerprint, asked: Asked): void;
}

/** A cache for pure functions that read only part of their input: a result holds wherever the parts that were read are the same. */
export class Recall<Value> {
  private readonly answers: Answers;
  private readonly most: number;
  /** A function decides by the answers what else to ask, so everything counts that it has ever asked. */
  private readonly topics = new Map<number, Asked>();
  private readonly print = newFingerprint();
  private seen = new VisitedSet();
  private values: Value[] = [];

  /** @param most with more results than this, all are dropped. */
  constructor(answers: Answers, most: number) {
    this.answers = answers;
    this.most = most;
  }

  /**
   * The cached result, if any.
   *
   * @param topic the number of the function.
   * @param about what its result depends on in any case.
   */
  find(topic: number, about: Fingerprint): Value | undefined {
    if (this.values.length > this.most) {
      this.seen = new VisitedSet();
      this.values = [];
    }
    const asked = this.topics.get(topic);
    const number = asked === undefined ? -1 : this.seen.numberOf(this.printOf(topic, about, asked));
    return number < 0 ? undefined : this.values[number];
  }

  /** Keeps and returns a result that `find` did not have. */
  keep(topic: number, about: Fingerprint, value: Value, { viewParts, ledger }: Asked): Value {
    const asked = this.topics.get(topic) ?? { viewParts, ledger };
    asked.viewParts |= viewParts;
    asked.ledger |= ledger;
    this.topics.set(topic, asked);
    if (this.seen.add(this.printOf(topic, about, asked))) this.values.push(value);
    return value;
  }

  private printOf(topic: number, about: Fingerprint, asked: Asked): Fingerprint {
    const { print } = this;
    restart(print);
    mixWord(print, topic);
    mixPrint(print, about);
    mixWord(print, asked.viewParts);
    mixWord(print, asked.ledger);
    this.answers.mixAnswers(print, asked);
    return print;
  }
}

import { type Fingerprint, newFingerprint, nextLeft, nextRight } from './fingerprint.ts';
import { VisitedSet } from './visited.ts';

/** All that some pure functions may read, as numbered facts. */
export class Facts {
  /** For each fact a number that stands for what it is at present. */
  readonly answers: Int32Array;
  private readonly asked: number[] = [];
  private readonly isAsked: Uint8Array;

  constructor(count: number) {
    this.answers = new Int32Array(count).fill(-1);
    this.isAsked = new Uint8Array(count);
  }

  /** Notes that the function under way has read a fact. */
  ask(fact: number): void {
    if (this.isAsked[fact] === 1) return;
    this.isAsked[fact] = 1;
    this.asked.push(fact);
  }

  /** What was asked since the last call. */
  takeAsked(): readonly number[] {
    this.isAsked.fill(0);
    return this.asked.splice(0);
  }
}

const start = newFingerprint();

/** A cache for pure functions that read only some facts: a result holds wherever those are the same. */
export class Recall<Value> {
  private readonly answers: Int32Array;
  private readonly most: number;
  /** A function decides by the answers what else to ask, so everything counts that it has ever asked. */
  private readonly topics: (readonly number[] | undefined)[] = [];
  private readonly print = newFingerprint();
  private seen = new VisitedSet();
  private values: Value[] = [];

  /** @param most with more results than this, all are dropped. */
  constructor({ answers }: Facts, most: number) {
    this.answers = answers;
    this.most = most;
  }

  /** The cached result of the function with the number `topic`, if any. */
  find(topic: number): Value | undefined {
    const asked = this.topics[topic];
    const number = asked === undefined ? -1 : this.seen.numberOf(this.printOf(topic, asked));
    return number < 0 ? undefined : this.values[number];
  }

  /** Keeps and returns a result that `find` did not have. */
  keep(topic: number, value: Value, asked: readonly number[]): Value {
    const before = this.topics[topic] ?? asked;
    const more = asked.filter((fact) => !before.includes(fact));
    const all = more.length === 0 ? before : before.concat(more);
    this.topics[topic] = all;
    this.values[this.seen.enter(this.printOf(topic, all))] = value;
    if (this.values.length > this.most) {
      this.seen = new VisitedSet();
      this.values = [];
    }
    return value;
  }

  /** Lists of facts only grow, so the length tells one from the earlier ones of its topic. */
  private printOf(topic: number, asked: readonly number[]): Fingerprint {
    const { print, answers } = this;
    let left = nextLeft(nextLeft(start.left, topic), asked.length);
    let right = nextRight(nextRight(start.right, topic), asked.length);
    for (let nth = 0; nth < asked.length; nth += 1) {
      const answer = answers[asked[nth] ?? 0] ?? 0;
      left = nextLeft(left, answer);
      right = nextRight(right, answer);
    }
    print.left = left;
    print.right = right;
    return print;
  }
}

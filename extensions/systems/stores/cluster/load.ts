/**
 * Runs the background load on a store: concurrent writers and readers that go on while the steps of a scenario inject
 * faults.
 */

import type { Run } from '../../history/run.ts';
import type { Answer } from '../driver/store.ts';
import type { Dataset } from '../state/dataset.ts';
import type { Wish } from '../workloads/workload.ts';
import type { Client } from './client.ts';

/** The check at rest reads all data. So a system with more writes serves no further scenario, and with far more it gets few. */
const WRITES = { perSystem: 30_000, perSystemWithValues: 5000, atFullSpeed: 300_000 };
/** A reader rests a millisecond for so many items, so that whole reads leave the machine to the writers. */
const ITEMS_PER_MS = { usually: 25, inAHurry: 1 };
/** A read that takes longer is followed by a rest of the time that it has taken beyond this. */
const QUICK_READ_MS = 100;
/** Rests after a call that has failed, after one that a driver in this process has answered at once, and after one value. */
const REST_MS = { failed: 50, instant: 100, sample: 5 };
/** Where few ids have a value, one is fetched this often beside the listings. */
const RARE_SAMPLE_MS = 100;
/** The reader of a workload with few writes rests for so many of them. */
const WRITES_PER_READ = 4;

/** The built-in clients allow 40 calls at once. */
const HURRY = { firstWriters: 6, mostWriters: 24, roundMs: 1000, gain: 1.2 };
/** A writer in a hurry waits for so many times the latency of its last write, and at least for this share of the usual time. */
const IMPATIENCE = { latencies: 2.5, share: 1 / 8 };

/** Some clients that run until this is over. */
interface Shift {
  isOver: boolean;
}

/** Whether a system has so much data that the next scenario is quicker on a new one. */
export function isWornOut({ data, values }: Client): boolean {
  return data.acknowledged > (values.isForEachId ? WRITES.perSystemWithValues : WRITES.perSystem);
}

/** The load on one open store. */
export class Load {
  /** All that are under way. The first is the usual load. */
  #shifts: Shift[] = [];
  #answerMs = 0;
  #writing = 0;
  #isHurrying = false;

  constructor(
    private readonly client: Client,
    private readonly run: Run,
  ) {}

  get isRunning(): boolean {
    return this.#shifts.length > 0;
  }

  /** Starts the writers and a reader of each workload. Each waits up to `ms` for an answer, so that calls do not pile up. */
  start(ms: number): void {
    if (this.isRunning) return;
    this.run.observe('load', true);
    this.#answerMs = ms;
    const { data, values } = this.client;
    const calls = data.sets.flatMap((set) => [
      ...Array.from({ length: set.workload.writers }, () => () => this.#write(set, set.workload.restMs)),
      () => (set === data.ids && values.isForEachId ? this.#sample(REST_MS.sample) : this.#read(set)),
    ]);
    this.#begin([...calls, ...(values.isOffered && !values.isForEachId ? [() => this.#sample(RARE_SAMPLE_MS)] : [])]);
  }

  /** Adds writers that never rest to a load that runs. They end with the load. */
  addWriters(set: Dataset, writers: number, wish?: Wish): void {
    if (this.isRunning) this.#begin(Array.from({ length: writers }, () => () => this.#write(set, 0, wish)));
  }

  /** Waits up to `ms` for the writes under way. Says whether the load was running. */
  async stop(ms: number): Promise<boolean> {
    if (!this.isRunning) return false;
    for (const shift of this.#shifts.splice(0)) shift.isOver = true;
    await this.run.until(() => this.#writing === 0, ms);
    this.run.observe('load', false);
    return true;
  }

  /** Lets the writers make so many further writes, for at most `ms`. */
  async advance(writes: number, ms: number): Promise<void> {
    const { data } = this.client;
    const wanted = data.acknowledged + writes;
    await this.run.until(() => !this.isRunning || data.gap !== undefined || data.acknowledged >= wanted, ms);
  }

  /**
   * The same with further writers. A store whose calls mostly wait takes more writes from more clients, and one that is
   * busy would only answer later. So their number doubles for as long as that raises the rate.
   */
  async hurry(writes: number, ms: number, sets: readonly Dataset[], wish?: Wish): Promise<void> {
    const { data } = this.client;
    const [wanted, endMs] = [data.acknowledged + writes, performance.now() + ms];
    const shifts: Shift[] = [];
    let [added, lastRound] = [0, 0];
    this.#isHurrying = true;
    for (let writers = HURRY.firstWriters; added + writers <= HURRY.mostWriters; writers = added) {
      const writersOf = (set: Dataset) =>
        Array.from({ length: writers / sets.length }, () => this.#impatientWriter(set, wish));
      if (this.isRunning) shifts.push(this.#begin(sets.flatMap(writersOf)));
      added += writers;
      const before = data.acknowledged;
      await this.advance(wanted - before, Math.min(HURRY.roundMs, endMs - performance.now()));
      if (data.acknowledged - before <= HURRY.gain * lastRound) break;
      lastRound = data.acknowledged - before;
    }
    await this.advance(wanted - data.acknowledged, endMs - performance.now());
    for (const shift of shifts) shift.isOver = true;
    this.#isHurrying = false;
  }

  #begin(calls: readonly (() => Promise<number>)[]): Shift {
    const shift = { isOver: false };
    this.#shifts.push(shift);
    Promise.all(calls.map((call) => this.#repeat(call, shift))).catch((error: unknown) => this.run.stop(error));
    return shift;
  }

  /**
   * Ends when a read has lacked a write, since the next write of its key would hide whether it is lost.
   * @param call gives the time to rest after it.
   */
  async #repeat(call: () => Promise<number>, shift: Shift): Promise<void> {
    const { run, client } = this;
    let hasYielded = false;
    const noteYield = (): void => {
      hasYielded = true;
    };
    while (!shift.isOver && client.data.gap === undefined) {
      hasYielded = false;
      process.nextTick(noteYield);
      // A driver that answers without any input or timer would keep the steps from ever running.
      const restMs = Math.max(await call(), hasYielded ? 0 : Math.min(REST_MS.instant, run.settleMs / 100));
      if (restMs >= 1) await run.sleep(restMs);
    }
  }

  async #write(set: Dataset, restMs = 0, wish?: Wish): Promise<number> {
    return Math.max(restMs, this.#restAfter(await this.#send(set, this.#answerMs, wish)));
  }

  /**
   * A client that takes the nodes in turn may hang on an absent one at every third write, and would make few in all.
   * So this writer soon goes on without an answer. It then waits twice as long, since the store may just be busy.
   */
  #impatientWriter(set: Dataset, wish?: Wish): () => Promise<number> {
    const leastMs = IMPATIENCE.share * this.#answerMs;
    let ms = this.#answerMs / 4;
    return async () => {
      const beganMs = performance.now();
      const answer = await this.#send(set, ms, wish);
      const nextMs = answer === 'ok' ? IMPATIENCE.latencies * (performance.now() - beganMs) : 2 * ms;
      ms = Math.min(Math.max(nextMs, leastMs), this.#answerMs);
      return this.#restAfter(answer);
    };
  }

  async #send(set: Dataset, ms: number, wish?: Wish): Promise<Answer | undefined> {
    this.#writing += 1;
    const answer = await this.client.write(ms, set, wish);
    this.#writing -= 1;
    return answer;
  }

  #restAfter(answer: Answer | undefined): number {
    return answer === 'ok' && this.client.data.acknowledged < WRITES.atFullSpeed ? 0 : this.#restMs;
  }

  /** The reader rests in proportion to its work, so its share of the machine does not grow with the data. */
  async #read(set: Dataset): Promise<number> {
    const beganMs = performance.now();
    if (!(await this.client.read(this.#readMs, set.copy()))) return this.#restMs;
    const slowMs = Math.min(performance.now() - beganMs - QUICK_READ_MS, this.#answerMs);
    const itemsPerMs = this.#isHurrying ? ITEMS_PER_MS.inAHurry : ITEMS_PER_MS.usually;
    return Math.max(set.copy().held.size / itemsPerMs, slowMs, WRITES_PER_READ * (set.workload.restMs ?? 0));
  }

  async #sample(restMs: number): Promise<number> {
    return (await this.client.values.sample(this.#readMs)) ? restMs : Math.max(restMs, this.#restMs);
  }

  get #readMs(): number {
    return Math.max(this.#answerMs, this.run.settleMs / 4);
  }

  get #restMs(): number {
    return Math.min(REST_MS.failed, 1 + this.run.settleMs / 50);
  }
}

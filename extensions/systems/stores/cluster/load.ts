/**
 * Runs the background load on a store: concurrent writers and readers that go on while the steps of a scenario inject
 * faults.
 */

import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import type { Answer } from '../driver/store.ts';
import type { Dataset } from '../state/dataset.ts';
import type { Wish } from '../workloads/workload.ts';
import type { Bursts } from './bursts.ts';
import type { StoreClient } from './client.ts';

/** The check at rest reads all data. So a system with more writes serves no further scenario, and with far more it gets few. */
const WRITES = { perSystem: 30_000, perSystemWithValues: 5000, atFullSpeed: 300_000 };
/** A reader rests a millisecond for so many items, so that whole reads leave the machine to the writers. */
const ITEMS_PER_MS = { usually: 25, inAHurry: 1 };
/** The reader of a workload with few writes rests for so many of them. */
const WRITES_PER_READ = 4;

/** The built-in clients allow 40 calls at once. */
const HURRY = { firstWriters: 6, mostWriters: 24, gain: 1.2 };

/** Some clients that run until this is over. */
interface Shift {
  isOver: boolean;
  /** They go on when a read has lacked a write. The others end, since the next write of its key would hide whether it is lost. */
  readonly outlastsGap: boolean;
}

/** What came of one read, and how long its reader should rest on a real system. */
interface Reading {
  readonly isAnswered: boolean;
  readonly restMs: number;
}

/** Whether a system has so much data that the next scenario is quicker on a new one. */
export function isWornOut({ data, values }: StoreClient): boolean {
  return data.acknowledged > (values.isForEachId ? WRITES.perSystemWithValues : WRITES.perSystem);
}

/** The load on one open store. */
export class Load {
  private readonly client: StoreClient;
  private readonly run: Run;
  private readonly probeAfterMs: () => number | undefined;
  /** All that are under way. */
  #shifts: Shift[] = [];
  /** Only a simulation has them. */
  readonly #bursts: Bursts | undefined;
  #answerMs = 0;
  #writing = 0;
  #onAcknowledgement: (() => void) | undefined;
  #isHurrying = false;
  #isPaced = false;
  /** When a write was last answered, whichever way. */
  #answeredAtMs = 0;

  /** @param probeAfterMs gives the silence after which further writes are sent, or undefined while none can succeed. */
  constructor(client: StoreClient, run: Run, probeAfterMs: () => number | undefined, bursts?: Bursts) {
    this.client = client;
    this.run = run;
    this.probeAfterMs = probeAfterMs;
    this.#bursts = bursts;
  }

  get isRunning(): boolean {
    return this.#shifts.length > 0;
  }

  /**
   * Starts the writers, and usually a reader of each workload. Each waits up to `ms` for an answer, so that calls do not pile up.
   * A read lists all data, so further readers would take the machine from the writers. The copies of nodes are left to
   * the steps and waits, since a copy may lag under load, and its read would prove nothing.
   */
  start(ms: number, hasReaders = true): void {
    if (this.isRunning) return;
    this.run.observe('load', true);
    this.#answerMs = ms;
    const { data, values } = this.client;
    this.#answeredAtMs = performance.now();
    const writersOf = (set: Dataset) =>
      Array.from({ length: set.workload.writers }, () => () => this.#write(set, set.workload.restMs));
    const readerOf = (set: Dataset) =>
      this.#reader(() =>
        set === data.ids && values.isForEachId ? this.#sample(durations.load.afterValueMs) : this.#read(set),
      );
    const clientsOf = (set: Dataset) => [...writersOf(set), ...(hasReaders ? [readerOf(set)] : [])];
    const samplesRarely = hasReaders && values.isOffered && !values.isForEachId;
    const rareSampler = samplesRarely ? [this.#reader(() => this.#sample(durations.load.rareValueMs))] : [];
    const others = data.sets.filter((set) => set !== data.ids);
    this.#begin([...clientsOf(data.ids), () => this.#probe()], 'outlasts a gap');
    this.#begin([...others.flatMap(clientsOf), ...rareSampler]);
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

  /** Slows the writers down during some work. A long wait at full speed would cost time and memory, and show nothing new. */
  async paced(work: () => Promise<unknown>): Promise<void> {
    this.#isPaced = true;
    await work().finally(() => {
      this.#isPaced = false;
    });
  }

  /** Waits up to `ms` for the very instant at which the next write is acknowledged. */
  async nextAcknowledgement(ms: number): Promise<void> {
    const acknowledged = new Promise<void>((resolve) => {
      this.#onAcknowledgement = resolve;
    });
    await this.run.within(ms, () => acknowledged);
    this.#onAcknowledgement = undefined;
  }

  /** In a simulation, resolves amid a burst of writes. */
  async stir(ms: number): Promise<void> {
    if (this.isRunning) await this.#bursts?.stir(ms);
  }

  /** Lets the writers make so many further writes, for at most `ms`. */
  async advance(writes: number, ms: number, isNeedless = () => false): Promise<void> {
    const { data } = this.client;
    const wanted = data.acknowledged + writes;
    const isDone = () => !this.isRunning || data.gap !== undefined || data.acknowledged >= wanted || isNeedless();
    await (this.#bursts?.until(isDone, ms) ?? this.run.until(isDone, ms));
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
      await this.advance(wanted - before, Math.min(durations.load.hurryRoundMs, endMs - performance.now()));
      if (data.acknowledged - before <= HURRY.gain * lastRound) break;
      lastRound = data.acknowledged - before;
    }
    await this.advance(wanted - data.acknowledged, endMs - performance.now());
    for (const shift of shifts) shift.isOver = true;
    this.#isHurrying = false;
  }

  #begin(calls: readonly (() => Promise<number>)[], how?: 'outlasts a gap'): Shift {
    const shift = { isOver: false, outlastsGap: how !== undefined };
    this.#shifts.push(shift);
    Promise.all(calls.map((call) => this.#repeat(call, shift))).catch((error: unknown) => this.run.stop(error));
    return shift;
  }

  /** @param call gives the time to rest after it. */
  async #repeat(call: () => Promise<number>, shift: Shift): Promise<void> {
    const { run, client } = this;
    let hasYielded = false;
    const noteYield = (): void => {
      hasYielded = true;
    };
    while (!shift.isOver && (shift.outlastsGap || client.data.gap === undefined)) {
      hasYielded = false;
      process.nextTick(noteYield);
      // A driver that answers without any input or timer would keep the steps from ever running.
      const restMs = Math.max(await call(), hasYielded ? 0 : durations.load.afterInstantMs(run.settleMs));
      if (restMs >= 1) await run.sleep(restMs);
    }
  }

  async #write(set: Dataset, restMs = 0, wish?: Wish): Promise<number> {
    const beganMs = performance.now();
    const answer = await this.#send(set, this.#answerMs, wish);
    if (this.#bursts) return this.#awaitTurn(this.#bursts, answer, restMs);
    const paceMs = this.#isPaced ? beganMs + durations.load.pacedWriteMs - performance.now() : 0;
    return Math.max(restMs, paceMs, this.#restAfter(answer));
  }

  /** Leaves no rest to its caller. */
  async #awaitTurn(bursts: Bursts, answer: Answer | undefined, leastMs = 0): Promise<number> {
    const restMs = Math.max(leastMs, this.#restAfter(answer));
    if (restMs > 0) await this.run.sleep(restMs);
    if (answer !== 'ok') await bursts.backOff();
    await bursts.writersTurn();
    return 0;
  }

  /**
   * Writers that all hang on an absent node would learn late that the store serves again, and their wait would pass for
   * its stall. So further writes are sent during a silence, without waiting for their answers.
   */
  async #probe(): Promise<number> {
    const silentMs = performance.now() - this.#answeredAtMs;
    const afterMs = this.probeAfterMs();
    if (afterMs !== undefined && silentMs >= afterMs)
      this.#send(this.client.data.ids, this.#answerMs).catch((error: unknown) => this.run.stop(error));
    return Math.max(afterMs ?? 0, durations.load.probeEveryMs(silentMs));
  }

  /**
   * A client that takes the nodes in turn may hang on an absent one at every third write, and would make few in all.
   * So this writer soon goes on without an answer. It then waits twice as long, since the store may just be busy.
   */
  #impatientWriter(set: Dataset, wish?: Wish): () => Promise<number> {
    const leastMs = durations.load.leastImpatienceMs(this.#answerMs);
    let ms = 2 * leastMs;
    return async () => {
      const beganMs = performance.now();
      const answer = await this.#send(set, ms, wish);
      const nextMs = answer === 'ok' ? durations.load.impatienceMs(performance.now() - beganMs) : 2 * ms;
      ms = Math.min(Math.max(nextMs, leastMs), this.#answerMs);
      return this.#bursts ? this.#awaitTurn(this.#bursts, answer) : this.#restAfter(answer);
    };
  }

  async #send(set: Dataset, ms: number, wish?: Wish): Promise<Answer | undefined> {
    const sentMs = performance.now();
    this.#writing += 1;
    const answer = await this.client.write(ms, set, wish);
    this.#writing -= 1;
    if (answer !== undefined) this.#answeredAtMs = performance.now();
    if (answer === 'ok') this.#onAcknowledgement?.();
    if (answer === 'ok') this.#bursts?.acknowledged(this.#answeredAtMs - sentMs);
    return answer;
  }

  #restAfter(answer: Answer | undefined): number {
    return answer === 'ok' && this.client.data.acknowledged < WRITES.atFullSpeed ? 0 : this.#restMs;
  }

  /** In a simulation, the bursts decide when a reader reads again. */
  #reader(read: () => Promise<Reading>): () => Promise<number> {
    const bursts = this.#bursts;
    let failures = 0;
    return async () => {
      const { isAnswered, restMs } = await read();
      if (bursts === undefined) return restMs;
      failures = isAnswered ? 0 : failures + 1;
      await bursts.readersTurn(failures);
      return 0;
    };
  }

  /** The reader rests in proportion to its work, so its share of the machine does not grow with the data. */
  async #read(set: Dataset): Promise<Reading> {
    const beganMs = performance.now();
    if (!(await this.client.read(this.#readMs, set.copy()))) return { isAnswered: false, restMs: this.#restMs };
    const slowMs = Math.min(performance.now() - beganMs - durations.load.quickReadMs, this.#answerMs);
    const itemsPerMs = this.#isHurrying ? ITEMS_PER_MS.inAHurry : ITEMS_PER_MS.usually;
    const restMs = Math.max(set.copy().held.size / itemsPerMs, slowMs, WRITES_PER_READ * (set.workload.restMs ?? 0));
    return { isAnswered: true, restMs };
  }

  async #sample(restMs: number): Promise<Reading> {
    const isAnswered = (await this.client.values.sample(this.#readMs)) !== undefined;
    return { isAnswered, restMs: isAnswered ? restMs : Math.max(restMs, this.#restMs) };
  }

  get #readMs(): number {
    return Math.max(this.#answerMs, durations.waits.slowCallMs(this.run.settleMs));
  }

  get #restMs(): number {
    return durations.load.afterFailureMs(this.run.settleMs);
  }
}

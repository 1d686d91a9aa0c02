/**
 * Runs the background load on a store: concurrent writers and readers that go on while the steps of a scenario inject
 * faults.
 */

import type { Run } from '../../history/run.ts';
import type { Dataset } from '../state/dataset.ts';
import type { Client } from './client.ts';

/** The check at rest reads all data. So a system with more writes serves no further scenario, and with far more it gets few. */
const WRITES = { perSystem: 30_000, perSystemWithValues: 5000, atFullSpeed: 300_000 };
/** A reader rests a millisecond for so many items, so that whole reads leave the machine to the writers. */
const ITEMS_PER_MS = 25;
/** A read that takes longer is followed by a rest of the time that it has taken beyond this. */
const QUICK_READ_MS = 100;
/** Rests after a call that has failed, after one that a driver in this process has answered at once, and after one value. */
const REST_MS = { failed: 50, instant: 100, sample: 5 };

/** Whether a system has so much data that the next scenario is quicker on a new one. */
export function isWornOut({ data, values }: Client): boolean {
  return data.acknowledged > (values.isOffered ? WRITES.perSystemWithValues : WRITES.perSystem);
}

/** The load on one open store. */
export class Load {
  #running: { isOver: boolean } | undefined;
  #writing = 0;

  constructor(
    private readonly client: Client,
    private readonly run: Run,
  ) {}

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  /** Starts the writers and a reader of each workload. Each waits up to `ms` for an answer, so that calls do not pile up. */
  start(ms: number): void {
    if (this.isRunning) return;
    this.run.observe('load', true);
    const running = { isOver: false };
    this.#running = running;
    const calls = this.client.data.sets.flatMap((set) => [
      ...Array.from({ length: set.workload.writers }, () => () => this.#write(set, ms)),
      () => this.#read(set, ms),
    ]);
    Promise.all(calls.map((call) => this.#repeat(call, running))).catch((error: unknown) => this.run.stop(error));
  }

  /** Waits up to `ms` for the writes under way. Says whether the load was running. */
  async stop(ms: number): Promise<boolean> {
    if (this.#running === undefined) return false;
    this.#running.isOver = true;
    this.#running = undefined;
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
   * Ends when a read has lacked a write, since the next write of its key would hide whether it is lost.
   * @param call gives the time to rest after it.
   */
  async #repeat(call: () => Promise<number>, running: { readonly isOver: boolean }): Promise<void> {
    const { run, client } = this;
    let hasYielded = false;
    const noteYield = (): void => {
      hasYielded = true;
    };
    while (!running.isOver && client.data.gap === undefined) {
      hasYielded = false;
      process.nextTick(noteYield);
      // A driver that answers without any input or timer would keep the steps from ever running.
      const restMs = Math.max(await call(), hasYielded ? 0 : Math.min(REST_MS.instant, run.settleMs / 100));
      if (restMs >= 1) await run.sleep(restMs);
    }
  }

  async #write(set: Dataset, ms: number): Promise<number> {
    this.#writing += 1;
    const answer = await this.client.write(ms, set);
    this.#writing -= 1;
    return answer === 'ok' && this.client.data.acknowledged < WRITES.atFullSpeed ? 0 : this.#restMs;
  }

  /** The reader rests in proportion to its work, so its share of the machine does not grow with the data. */
  async #read(set: Dataset, ms: number): Promise<number> {
    const { client } = this;
    const allowedMs = Math.max(ms, this.run.settleMs / 4);
    if (set === client.data.ids && client.values.isOffered)
      return (await client.values.sample(allowedMs)) ? REST_MS.sample : this.#restMs;
    const beganMs = performance.now();
    if (!(await client.read(allowedMs, set.copy()))) return this.#restMs;
    const tookMs = performance.now() - beganMs;
    return Math.max(set.copy().held.size / ITEMS_PER_MS, Math.min(tookMs - QUICK_READ_MS, ms));
  }

  get #restMs(): number {
    return Math.min(REST_MS.failed, 1 + this.run.settleMs / 50);
  }
}

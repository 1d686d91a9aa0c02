/**
 * Sends the writes with which the fault `crash-points` loads a store, and notes when each is acknowledged. Their ids
 * differ from those of other steps, and the writes vanish when the nodes' folders are put back.
 */

import type { Run } from '../../history/run.ts';
import type { Acknowledgement } from '../driver/crashPoints.ts';
import type { Store } from '../driver/store.ts';
import { writeId } from '../workloads/values.ts';

const FIRST_NUMBER = 9_000_001;
/** No load goes on beyond so many writes in one recording. */
const MOST_WRITES = 3000;
const REST_MS = 20;

const writers = new WeakMap<Run, Writer>();

/** Writes to one open store. */
export class Writer {
  /** Those since the recording began, in their order. */
  acknowledged: Acknowledgement[] = [];
  /** The ids whose writes have not been answered. */
  readonly pending = new Set<string>();
  /** The number of the next id. */
  #next = FIRST_NUMBER;

  private constructor(
    private readonly driver: Store,
    private readonly run: Run,
  ) {}

  /** No id is written twice on one system. */
  static of(driver: Store, run: Run): Writer {
    const writer = writers.get(run) ?? new Writer(driver, run);
    writers.set(run, writer);
    return writer;
  }

  /** All ids that were sent. */
  get sent(): readonly string[] {
    return Array.from({ length: this.#next - FIRST_NUMBER }, (_, nth) => `w${FIRST_NUMBER + nth}`);
  }

  hasSent(id: string): boolean {
    const number = /^w\d{7}$/.test(id) ? Number(id.slice(1)) : 0;
    return FIRST_NUMBER <= number && number < this.#next;
  }

  /** An answer to a write of an earlier recording then counts for nothing. */
  beginRecording(): void {
    this.acknowledged = [];
  }

  /** Makes one write, and says whether it was acknowledged. Never rejects. */
  readonly write = async (): Promise<boolean> => {
    const { driver, acknowledged } = this;
    const id = `w${this.#next++}`;
    this.pending.add(id);
    try {
      const answer = await writeId(driver, id);
      // The clock of the recording has microseconds.
      if (answer === 'ok') acknowledged.push({ id, ms: Date.now() + 1 });
      return answer === 'ok';
    } catch {
      return false;
    } finally {
      this.pending.delete(id);
    }
  };

  /** Lets so many clients write, each waiting for its answer, while `work` goes on. */
  async under<Result>(clients: number, work: () => Promise<Result>): Promise<Result> {
    let isOver = false;
    const keepWriting = async (): Promise<void> => {
      while (!isOver && this.acknowledged.length < MOST_WRITES)
        await this.run.sleep((await this.write()) ? 0 : REST_MS);
    };
    const writing = Promise.allSettled(Array.from({ length: clients }, keepWriting));
    try {
      return await work();
    } finally {
      isOver = true;
      await this.run.within(this.run.settleMs / 20, () => writing);
    }
  }

  /** Lets so many clients write until so many further writes are acknowledged, but for no longer than `ms`. */
  async load(clients: number, writes: number, ms: number): Promise<void> {
    const wanted = this.acknowledged.length + writes;
    await this.under(clients, () => this.run.until(() => this.acknowledged.length >= wanted, ms));
  }
}

/**
 * Fetches stored values by the driver's `readValue()`, to see whether they are intact. It takes a sample during faults,
 * and once they are over fetches all new values, and the older ones in turn.
 */

import type { Run } from '../../history/run.ts';
import type { Store } from '../driver/store.ts';
import type { Data } from '../state/data.ts';
import type { Write } from '../state/dataset.ts';
import { fetchValue, type ValueState } from '../workloads/values.ts';

const AT_ONCE = 8;
/** The share of `settleMs` that one check at rest may spend on values which an earlier check has found intact. */
const SHARE_FOR_OLD = 1 / 30;

/** Fetches the values of one open store. Without `readValue` it has nothing to do. */
export class ValueReader {
  /** The values that were found intact at rest. The first has waited longest for its next turn. */
  readonly #verified = new Set<Write>();
  /** The values that were not intact at their last turn. The first has waited longest for its next turn. */
  readonly #doubtful = new Set<Write>();
  #samples = 0;

  constructor(
    private readonly store: Store,
    private readonly run: Run,
    private readonly data: Data,
  ) {}

  get isOffered(): boolean {
    return this.store.readValue !== undefined;
  }

  /** Fetches the newest value, or every other time an older one. Says whether the driver has answered. */
  async sample(ms: number): Promise<boolean> {
    const { newest, ids } = this.data;
    this.#samples += 1;
    // A large prime spreads the samples over old and recent writes.
    const write = this.#samples % 2 === 1 ? newest : ids.due[(7919 * this.#samples) % ids.due.length];
    return write !== undefined && (await this.#fetch(write, ms)) !== undefined;
  }

  /** Gives the tries of one wait to fetch a few values of all ages. Each says whether none is left without an answer. */
  fetchingSome(): (ms: number) => Promise<boolean> {
    const { due } = this.data.ids;
    const places = Array.from({ length: AT_ONCE }, (_, nth) => Math.floor(((due.length - 1) * nth) / (AT_ONCE - 1)));
    const left = new Set(
      places.flatMap((place) => (due[place]?.answer === 'ok' && !due[place].excuse ? due[place] : [])),
    );
    return async (ms) => {
      await Promise.all(
        [...left].map(async (write) => (await this.#fetch(write, ms)) !== undefined && left.delete(write)),
      );
      return left.size === 0;
    };
  }

  /**
   * One try to verify the values of the ids that the application has listed last. Says whether none is left in doubt.
   * @param ms for each call, and for the whole try.
   */
  async verify(ms: number, isFirstTry: boolean): Promise<boolean> {
    if (!this.isOffered) return true;
    const listed = this.data.ids.copy().held;
    for (const write of this.#doubtful) if (!listed.has(write.key)) this.#doubtful.delete(write);
    for (const write of listed.values()) if (!this.#verified.has(write)) this.#doubtful.add(write);
    if (isFirstTry) await this.#fetchInTurn(this.#verified, ms, SHARE_FOR_OLD * this.run.settleMs);
    await this.#fetchInTurn(this.#doubtful, ms, ms);
    return this.#doubtful.size === 0;
  }

  async #fetchInTurn(writes: ReadonlySet<Write>, callMs: number, totalMs: number): Promise<void> {
    const queue = [...writes].values();
    const endMs = performance.now() + totalMs;
    const work = async (): Promise<void> => {
      for (const write of queue) {
        const state = await this.#fetch(write, callMs);
        this.#verified.delete(write);
        this.#doubtful.delete(write);
        // A write that was never acknowledged may be listed without a value, so the kit does not wait for that value.
        (state === 'intact' || write.answer !== 'ok' ? this.#verified : this.#doubtful).add(write);
        if (performance.now() > endMs) return;
      }
    };
    await Promise.all(Array.from({ length: AT_ONCE }, work));
  }

  #fetch({ key }: Write, ms: number): Promise<ValueState | undefined> {
    const request = { method: 'readValue', args: [key], kept: (value: ValueState) => ({ value }) };
    return this.run.attempt(request, () => fetchValue(this.store, key), ms);
  }
}

/**
 * Fetches stored values by the driver's `readValue()` or `readNodeValue()`, to see whether they are intact. It takes a sample during faults,
 * and once they are over fetches all new values, and the older ones in turn.
 */

import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import { replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { Data } from '../state/data.ts';
import type { Write } from '../state/dataset.ts';
import { fetchMethod, fetchValue, hasValue, type ValueState } from '../workloads/values.ts';

const AT_ONCE = 8;
/** After a long outage, values are fetched by as many clients as have written them. */
const MANY = { values: 1000, atOnce: 24 };

/** A store with few values serves many scenarios, so each of its many checks takes only so many old ones. */
const FEW_OLD = 32;

/** Fetches the values of one open store, as the application or from one node. Without the method for that it has nothing to do. */
export class ValueReader {
  private readonly store: Store;
  private readonly run: Run;
  private readonly data: Data;
  private readonly node: string | undefined;
  /** The values that were found intact at rest. The first has waited longest for its next turn. */
  readonly #verified = new Set<Write>();
  /** The values that were not intact at their last turn. The first has waited longest for its next turn. */
  readonly #doubtful = new Set<Write>();
  readonly #due: Write[] = [];
  #dueSeen = 0;
  #samples = 0;

  constructor(store: Store, run: Run, data: Data, node?: string) {
    this.store = store;
    this.run = run;
    this.data = data;
    this.node = node;
  }

  get isOffered(): boolean {
    const { readValue, readNode } = this.store;
    return Boolean(readValue && (this.node === undefined || (readNode && replicationOf(this.store).readNodeValue)));
  }

  /** Whether every id has a value. Such a store is sampled under load, where others are listed. */
  get isForEachId(): boolean {
    return this.isOffered && (this.store.valueEvery ?? 1) === 1;
  }

  /** Whether the last check at rest has left a value that it did not find intact. */
  get isInDoubt(): boolean {
    return this.#doubtful.size > 0;
  }

  /** The writes with a value that reads must show, the oldest first. */
  get due(): readonly Write[] {
    const { due } = this.data.ids;
    for (const write of due.slice(this.#dueSeen)) if (hasValue(write.key, this.store)) this.#due.push(write);
    this.#dueSeen = due.length;
    return this.#due;
  }

  /** Fetches the newest value, or every other time an older one. Gives undefined unless the driver has answered. */
  async sample(ms: number): Promise<ValueState | undefined> {
    const { due } = this;
    this.#samples += 1;
    // A large prime spreads the samples over old and recent writes.
    const write = this.#samples % 2 === 1 ? due.at(-1) : due[(7919 * this.#samples) % due.length];
    return write && this.#fetch(write, ms);
  }

  /** Has the next check fetch all values anew, since they are on a new disk. */
  forget(): void {
    this.#verified.clear();
  }

  /** Gives the tries of one wait to fetch a few values of all ages. Each says whether none is left without an answer. */
  fetchingSome(): (ms: number) => Promise<boolean> {
    const { due } = this;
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
   * One try to verify the values of the ids that the reader has listed last. Says whether none is left in doubt.
   * @param ms for each call. The try ends when for so long no further value has come.
   * @param withOld whether values that an earlier check has found intact get a turn too.
   */
  async verify(ms: number, withOld: boolean): Promise<boolean> {
    if (!this.isOffered) return true;
    const listed = this.data.ids.copy(this.node).held;
    for (const write of this.#doubtful) if (!listed.has(write.key)) this.#doubtful.delete(write);
    for (const write of listed.values())
      if (hasValue(write.key, this.store) && !this.#verified.has(write)) this.#doubtful.add(write);
    const old = withOld ? [...this.#verified].filter(({ key }) => listed.has(key)) : [];
    await this.#fetchInTurn(
      this.isForEachId ? old : old.slice(0, FEW_OLD),
      ms,
      durations.waits.oldValuesMs(this.run.settleMs),
    );
    await this.#fetchInTurn([...this.#doubtful], ms, ms, true);
    return this.#doubtful.size === 0;
  }

  /** One try to learn which values a fault has taken within its budget. Says whether each of those at risk has an answer. */
  async findAbsent(ms: number): Promise<boolean> {
    if (!this.isOffered) return true;
    const since = this.run.line;
    const listed = [...this.data.ids.copy().held.values()];
    await this.#fetchInTurn(
      listed.filter(({ key, excuse }) => excuse === 'at risk' && hasValue(key, this.store)),
      ms,
      this.run.settleMs,
      true,
    );
    const { fetches } = this.data;
    return (
      fetches.unanswered(since).length === 0 && fetches.failing(since).every(({ state }) => state !== 'unreadable')
    );
  }

  async #fetchInTurn(writes: readonly Write[], callMs: number, totalMs: number, goesOn = false): Promise<void> {
    const queue = writes.values();
    let endMs = performance.now() + totalMs;
    const work = async (): Promise<void> => {
      for (const write of queue) {
        const state = await this.#fetch(write, callMs);
        this.#verified.delete(write);
        this.#doubtful.delete(write);
        // A write that reads need not show may be listed without a value. The checks judge all others, so the wait is for those.
        const isNeeded = write.due <= this.run.line && write.excuse !== 'lost';
        (state === 'intact' || !isNeeded ? this.#verified : this.#doubtful).add(write);
        if (goesOn && state === 'intact') endMs = performance.now() + totalMs;
        if (performance.now() > endMs) return;
      }
    };
    await Promise.all(Array.from({ length: writes.length > MANY.values ? MANY.atOnce : AT_ONCE }, work));
  }

  #fetch({ key }: Write, ms: number): Promise<ValueState | undefined> {
    const { node } = this;
    const call = { method: fetchMethod(node), ...(node !== undefined && { node }), args: [key] };
    const kept = (value: ValueState) => ({ value });
    return this.run.attempt({ ...call, kept }, () => fetchValue(this.store, key, node), ms);
  }
}

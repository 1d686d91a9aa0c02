/**
 * Sends the kit's writes and reads to a store through its driver, and validates the answers.
 * Every answer is recorded in the history, also one that comes after the kit has given up waiting.
 */

import { wrongAnswer } from '../../history/answers.ts';
import type { Reply } from '../../history/events.ts';
import type { Run } from '../../history/run.ts';
import type { Answer, Store } from '../driver/store.ts';
import { answers, Data } from '../state/data.ts';
import type { Dataset, Readout } from '../state/dataset.ts';
import type { NextWrite, Wish } from '../workloads/workload.ts';
import { ValueReader } from './valueReader.ts';

/** The items of a read, in their order and as a set. */
interface Listing {
  readonly items: readonly string[];
  readonly set: Set<string>;
}

const keptAnswer = (value: Answer) => ({ value });

/** The client of one open store. */
export class StoreClient {
  private readonly store: Store;
  private readonly run: Run;
  readonly data: Data;
  readonly values: ValueReader;
  /** Runs before an acknowledgement is recorded. It gets the line of the call. */
  beforeAcknowledgement: ((called: number) => Promise<void> | undefined) | undefined;
  readonly #writes = new Map<Dataset, (wish?: Wish) => NextWrite>();
  readonly #nodeValues = new Map<string, ValueReader>();
  readonly #lastRead = new Map<Readout, Listing>();

  constructor(store: Store, run: Run) {
    this.store = store;
    this.run = run;
    this.data = run.view(Data);
    this.values = new ValueReader(store, run, this.data);
  }

  /** Makes the next write. Gives undefined if the driver throws or takes longer than `ms`. */
  async write(ms?: number, set = this.data.ids, wish?: Wish): Promise<Answer | undefined> {
    const next = this.#writes.get(set) ?? set.workload.writes(this.store, 0, this.#seed());
    this.#writes.set(set, next);
    // What goes wrong before the first scenario is blamed on the driver, so no flaw of the store should show there.
    const { method, args, send, onAnswer } = next(this.run.step < 0 ? 'plain' : wish);
    const sendChecked = async (): Promise<Answer> => {
      const [called, answer] = [this.run.line, await send()];
      if (answer === undefined || !answers.includes(answer))
        throw wrongAnswer(method, answer, "'ok', 'failed' or 'unknown'");
      const check = answer === 'ok' && this.beforeAcknowledgement?.(called);
      if (check) await check;
      return answer;
    };
    const answer = await this.run.attempt({ method, args, kept: keptAnswer }, sendChecked, ms);
    onAnswer?.(answer);
    return answer;
  }

  /** The reader of the values in the copy of a node. */
  valuesOn(node: string): ValueReader {
    const reader = this.#nodeValues.get(node) ?? new ValueReader(this.store, this.run, this.data, node);
    this.#nodeValues.set(node, reader);
    return reader;
  }

  /** Reads a copy anew, by default the application's ids. Says whether the driver has answered within `ms`. */
  async read(ms?: number, copy = this.data.ids.copy()): Promise<boolean> {
    const [{ node }, { workload }] = [copy, copy.dataset];
    const kept = (items: readonly string[]) => this.#difference(copy, [...items]);
    const request = { method: workload.readMethod(node), ...(node !== undefined && { node }), kept };
    return (await this.run.attempt(request, () => workload.read(this.store, node), ms)) !== undefined;
  }

  /** Reads several copies at once, and says whether all have answered. */
  async readAll(copies: readonly Readout[], ms?: number): Promise<boolean> {
    return (await Promise.all(copies.map((copy) => this.read(ms, copy)))).every(Boolean);
  }

  /**
   * A simulated system makes few writes, and `Math.random` follows the seed of its scenario. A real one makes many, and a
   * replay of its scenario must draw the same again.
   */
  #seed(): number {
    return this.run.isSimulated ? Math.floor(Math.random() * 2 ** 31) : 0;
  }

  #difference(copy: Readout, items: readonly string[]): Pick<Reply, 'added' | 'removed'> {
    const last = this.#lastRead.get(copy) ?? { items: [], set: new Set<string>() };
    // What the kit has not written is text from the system, and may hold a secret.
    const only = (among: ReadonlySet<string>, other: ReadonlySet<string>): string[] => {
      const found: string[] = [];
      for (const item of among) if (!other.has(item)) found.push(item);
      return found;
    };
    // Many stores list in the order of the writes. A new set for each read would then take most of the kit's time.
    if (last.items.every((item, nth) => item === items[nth])) {
      const further = new Set(items.slice(last.items.length));
      const added = only(further, last.set);
      for (const item of further) last.set.add(item);
      this.#lastRead.set(copy, { items, set: last.set });
      return { added, removed: [] };
    }
    const set = new Set(items);
    this.#lastRead.set(copy, { items, set });
    const added = only(set, last.set);
    return { added, removed: last.set.size + added.length === set.size ? [] : only(last.set, set) };
  }
}

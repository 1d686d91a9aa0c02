import type { Call } from '../../history/events.ts';
import type { Answer, Store } from '../driver/store.ts';

/** What a write does: afterwards a read returns `item` for its key, or nothing. No item is written twice. */
export interface Change {
  readonly key: string;
  readonly item: string | undefined;
  /** From so long after its call, a read may lack it. When absent, it stays until the next write of its key. */
  readonly keptMs?: number;
}

/**
 * What a step wants of the next write: a key that is new, rows that other writes under way change too, or a plain write,
 * which has a short value and no other of its key beside it.
 */
export type Wish = 'new key' | 'shared rows' | 'plain';

/** A write that is ready to be sent. */
export interface NextWrite {
  readonly method: string;
  readonly args: readonly unknown[];
  send(): Promise<Answer> | undefined;
  /** Gets the answer, or undefined if the kit has given up on it. */
  onAnswer?(answer: Answer | undefined): void;
}

/** One sort of data. The checkers of every store serve all, since an item tells which write has left it. */
export interface Workload {
  /** What it does, for the list of what was not tried. */
  readonly title: string;
  readonly needs: readonly (keyof Store)[];
  /** The methods that write, in the order of their first use. */
  readonly writeMethods: readonly string[];
  /** How many clients write at once. They are few, since each read lists all that they have written. Some steps add more. */
  readonly writers: number;
  /** How long each of them rests after a write, so that the workload takes little from the others. */
  readonly restMs?: number;
  /**
   * Gives the writes for one open system. Their keys and items are numbered from one after `numberedAfter`, or from 1.
   * What is drawn follows from `seed` and the order of the answers, and not from those numbers.
   */
  writes(store: Store, numberedAfter?: number, seed?: number): (wish?: Wish) => NextWrite;
  /** The method that reads as the application does, or the copy of a node. */
  readMethod(node: string | undefined): string;
  /** @throws DriverError for an answer of the wrong form. */
  read(store: Store, node: string | undefined): Promise<readonly string[]>;
  /** Undefined unless the call is one of its writes. */
  changeOf(call: Call): Change | undefined;
  keyOf(item: string): string;
  /** Whether an item of a read says that only a part of a write is there. */
  isPart?(item: string): boolean;
}

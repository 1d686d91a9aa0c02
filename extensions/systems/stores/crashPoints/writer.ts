/**
 * Sends the writes with which the fault `crash-points` loads a store, and notes when each is acknowledged. Every second
 * one belongs to a workload other than that of ids, if the store has any. Their ids and keys differ from those of other
 * steps: the writes vanish when the nodes' folders are put back, so the history does not have them, and could not tell
 * what an earlier key must hold. Nothing is read meanwhile, since the reads of the crash states judge these writes.
 */

import { durations } from '../../../host/durations.ts';
import { type Run, withCauses } from '../../history/run.ts';
import type { Acknowledgement } from '../driver/crashPoints.ts';
import type { Answer, Store } from '../driver/store.ts';
import { Data } from '../state/data.ts';
import { nameOf } from '../state/dataset.ts';
import { ids } from '../workloads/ids.ts';
import type { Change, NextWrite, Workload } from '../workloads/workload.ts';

/** The numbers of the ids and keys begin after this one. */
const BEFORE_FIRST = 9_000_000;
/** No load goes on beyond so many writes in one recording, since the time to build each state grows with them. */
const MOST_WRITES = 3000;

/** A write of the current recording. Its times are those of `Date.now`. */
export interface Sent extends Change {
  readonly workload: Workload;
  readonly sentMs: number;
  /** Infinite unless it was acknowledged. */
  acknowledgedMs: number;
  /** The place among all of the first write that was sent after its acknowledgement. Milliseconds are too coarse for that. */
  firstAfter: number;
}

/** What a history records of a write. */
export type WriteCall = Pick<NextWrite, 'method' | 'args'>;

const writers = new WeakMap<Run, Writer>();

/** Writes to one open store. */
export class Writer {
  private readonly driver: Store;
  private readonly run: Run;
  /** The writes since the recording began, in their order. */
  sent: Sent[] = [];
  /** Those of them that were acknowledged, in the order of their answers. */
  acknowledged: Acknowledgement[] = [];
  /** All writes on this system. */
  readonly calls: WriteCall[] = [];
  /** The writes that have not been answered. */
  readonly pending = new Set<WriteCall>();
  /** Why the latest write that has failed did so. */
  problem: string | undefined;
  readonly #items = new Set<string | undefined>();
  readonly #nextId: () => NextWrite;
  /** The workloads in their turns, each with its next write. */
  #turns: readonly { readonly workload: Workload; next(): NextWrite }[] = [];
  #turn = 0;
  #beforeFirstKey = BEFORE_FIRST;

  private constructor(driver: Store, run: Run) {
    this.driver = driver;
    this.run = run;
    this.#nextId = ids.writes(driver, BEFORE_FIRST);
    this.beginRecording();
  }

  /** No id is written twice on one system. */
  static of(driver: Store, run: Run): Writer {
    const writer = writers.get(run) ?? new Writer(driver, run);
    writers.set(run, writer);
    return writer;
  }

  /** Whether any write has had this id, key or item. */
  hasSent(item: string): boolean {
    return this.#items.has(item);
  }

  /** An answer to a write of an earlier recording then counts for nothing, and none of its keys is written again. */
  beginRecording(): void {
    this.#beforeFirstKey += this.sent.length;
    const others = this.run.view(Data).sets.filter(({ workload }) => workload !== ids);
    this.#turns = others.flatMap(({ workload }) => [
      { workload, next: workload.writes(this.driver, this.#beforeFirstKey) },
      { workload: ids, next: this.#nextId },
    ]);
    this.#turn = 0;
    this.sent = [];
    this.acknowledged = [];
    this.problem = undefined;
  }

  /** Makes one write, and says whether it was acknowledged. Never rejects. */
  readonly write = async (): Promise<boolean> => {
    const { acknowledged } = this;
    const { workload, next } = this.#nextTurn();
    const { method, args, send, onAnswer } = next();
    const change = workload.changeOf({ type: 'call', method, args });
    if (change === undefined) throw new RangeError(`${method} is no write of ${workload.title}`);
    const never = Number.POSITIVE_INFINITY;
    const sent = { ...change, workload, sentMs: Date.now(), acknowledgedMs: never, firstAfter: never };
    const call = { method, args };
    this.sent.push(sent);
    this.calls.push(call);
    this.#items.add(change.key).add(change.item);
    this.pending.add(call);
    const answer = await this.#answerTo(send);
    this.pending.delete(call);
    onAnswer?.(answer);
    if (answer !== 'ok') return false;
    // The clock of the recording has microseconds.
    sent.acknowledgedMs = Date.now() + 1;
    sent.firstAfter = this.sent.length;
    acknowledged.push({ id: nameOf(change), ms: sent.acknowledgedMs });
    return true;
  };

  /**
   * Lets so many clients write, each waiting for its answer, while `work` goes on.
   * @param limits after how many acknowledgements of the recording the clients stop, and how long each rests between two writes.
   */
  async under<Result>(
    clients: number,
    work: () => Promise<Result>,
    { writes = MOST_WRITES, restMs = 0 } = {},
  ): Promise<Result> {
    let isOver = false;
    const keepWriting = async (): Promise<void> => {
      while (!isOver && this.acknowledged.length < writes)
        await this.run.sleep((await this.write()) ? restMs : durations.crashPoints.retryMs);
    };
    const writing = Promise.allSettled(Array.from({ length: clients }, keepWriting));
    try {
      return await work();
    } finally {
      isOver = true;
      await this.run.within(durations.crashPoints.lastAnswersMs(this.run.settleMs), () => writing);
    }
  }

  /** Only ids are sent until the store serves, so that each recording has the same writes from then on. */
  #nextTurn(): { readonly workload: Workload; next(): NextWrite } {
    const turn = this.acknowledged.length === 0 ? undefined : this.#turns[this.#turn++ % this.#turns.length];
    return turn ?? { workload: ids, next: this.#nextId };
  }

  async #answerTo(send: NextWrite['send']): Promise<Answer | undefined> {
    try {
      return await send();
    } catch (error) {
      this.problem = withCauses(error);
      return undefined;
    }
  }
}

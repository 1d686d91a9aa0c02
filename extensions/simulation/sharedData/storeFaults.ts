import { EventEmitter, once } from 'node:events';
import type { StoreOperation } from '../../server/s3/faults.ts';

/** What becomes of a request that was told to fail. */
export type Fate = 'fails' | 'passes';

/** What goes wrong with the frontend's requests for snapshots. One that is to fail hangs first, so that a scenario can act at that step. */
export class StoreFaults {
  /** Every request is refused. */
  isBroken = false;
  /** Somebody waits for the frontend, so that a request fails without hanging. */
  isUrgent = false;
  readonly #countdown = new Map<StoreOperation, number>();
  readonly #timingOut = new Set<StoreOperation>();
  readonly #hanging = new EventEmitter();

  /** Whether a request hangs. */
  get isHanging(): boolean {
    return this.#hanging.listenerCount('end') > 0;
  }

  /** Whether a request is still to fail. */
  get isArmed(): boolean {
    return this.#countdown.size > 0;
  }

  /** No request of this kind is to fail any more. */
  disarm(operation: StoreOperation): void {
    this.#countdown.delete(operation);
  }

  /** The nth file from now on fails, of those that requests of this kind are about. */
  arm(operation: StoreOperation, nth: number, timesOut = false): void {
    this.#countdown.set(operation, nth);
    if (timesOut) this.#timingOut.add(operation);
    else this.#timingOut.delete(operation);
  }

  /** Whether the request of this kind that fails is carried out all the same. */
  timesOut(operation: StoreOperation): boolean {
    return this.#timingOut.has(operation);
  }

  /** Counts the files of a request. @returns how many of them come before the one that fails; undefined when none does */
  count(operation: StoreOperation, files: number): number | undefined {
    const left = this.#countdown.get(operation);
    if (left === undefined) return undefined;
    if (left > files) return void this.#countdown.set(operation, left - files);
    this.#countdown.delete(operation);
    return left - 1;
  }

  /** Lets a request hang. */
  async hang(): Promise<Fate> {
    if (this.isUrgent) return 'fails';
    const [fate] = await once(this.#hanging, 'end');
    return fate;
  }

  /** Ends the requests that hang. */
  release(fate: Fate): void {
    this.#hanging.emit('end', fate);
  }

  /** Nothing fails any more, and what hangs goes on. */
  heal(): void {
    this.isBroken = false;
    this.#countdown.clear();
    this.release('passes');
  }
}

import type { Clock } from '../backends/clock.ts';

/** Commands run in the first milliseconds of a second. Long timers count from a multiple of this, so that they fire during waits. */
const GRID_MS = 500;

/** The frontend's time, with the timers of the backends. */
export class VirtualClock implements Clock {
  nowMs = 0;
  /** The earliest first, and equal ones in the order in which they were set. */
  #timers: { readonly dueMs: number; readonly act: () => void }[] = [];
  #fired = 0;

  now(): number {
    return this.nowMs;
  }

  after(ms: number, act: () => void): () => void {
    const timer = { dueMs: this.nowMs + ms - (ms < 1000 ? 0 : this.nowMs % GRID_MS), act };
    this.#timers.splice(this.#timers.findLastIndex(({ dueMs }) => dueMs <= timer.dueMs) + 1, 0, timer);
    return () => {
      const place = this.#timers.indexOf(timer);
      if (place >= 0) this.#timers.splice(place, 1);
    };
  }

  /** When the next timer is due. */
  get nextMs(): number {
    return this.#timers[0]?.dueMs ?? Number.POSITIVE_INFINITY;
  }

  /** Rises whenever a timer fires, and at each half second, which is when the frontend's daemons have their rounds. */
  get ticks(): number {
    return this.#fired + Math.floor(this.nowMs / GRID_MS);
  }

  /** Fires the timers that are due. */
  fire(): void {
    for (; this.nextMs <= this.nowMs; this.#fired += 1) this.#timers.shift()?.act();
  }

  /** Cancels all timers. */
  clear(): void {
    this.#timers = [];
  }
}

/** The clocks of one machine. They follow the world's time, unless a fault makes them drift or jump. */

/** Every world begins with the year 2024. */
export const EPOCH_MS = Date.UTC(2024, 0);

export class NodeClock {
  readonly #world: { readonly nowMs: number };
  #rate = 1;
  /** The world's time and the monotonic time at which the rate last changed. */
  #since = { worldMs: 0, monotonicMs: 0 };
  #wallOffsetMs = EPOCH_MS;

  constructor(world: { readonly nowMs: number }) {
    this.#world = world;
  }

  /** What timers, `performance.now` and `process.hrtime` go by. It drifts, but never jumps. */
  get monotonicMs(): number {
    return this.#since.monotonicMs + (this.#world.nowMs - this.#since.worldMs) * this.#rate;
  }

  /** What `Date` shows, before rounding. */
  get wallMs(): number {
    return this.#wallOffsetMs + this.monotonicMs;
  }

  /** From now on, so many milliseconds pass here in one of the world's. Timers that are already set keep their time. */
  drift(rate: number): void {
    this.#since = { worldMs: this.#world.nowMs, monotonicMs: this.monotonicMs };
    this.#rate = rate;
  }

  /** Sets the time of day forward, or back if negative. */
  jump(byMs: number): void {
    this.#wallOffsetMs += byMs;
  }

  /** Ends the drift, and sets the time of day right. */
  correct(): void {
    this.drift(1);
    this.#wallOffsetMs = EPOCH_MS + this.#world.nowMs - this.monotonicMs;
  }

  /** How long a span of this clock lasts in the world. */
  inWorldMs(spanMs: number): number {
    return spanMs / this.#rate;
  }
}

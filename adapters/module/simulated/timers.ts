/** Knows which events of an adapter's world are timers, and draws the order of those that are due together. */
import type { SimulatedProcess } from '../../simulator/process.ts';
import { Draws } from '../../simulator/random/draws.ts';
import type { WorldEvent } from '../../simulator/world.ts';

/** A timer that the system has set. */
export interface Timer {
  /** Timers are counted in the order in which they were first set. */
  readonly number: number;
  /** It is 0 for an immediate. */
  readonly delayMs: number;
  /** Its stack is that of the code which has set it. Only while `keepsPlaces` is on. */
  readonly origin: Error | undefined;
}

export class Timers {
  /** Whether timers remember where they were set, which costs time. */
  keepsPlaces = false;
  /** Told of each timer that the system sets. */
  onSet: ((timer: Timer) => void) | undefined;
  readonly #process: SimulatedProcess;
  /** By the object that the system holds, and by the event for which that waits. */
  readonly #known = new WeakMap<object, Timer>();
  /** For each seed, the numbers that it has not given yet. */
  readonly #streams = new Map<number, Draws>();
  #order: Draws | undefined;
  #count = 0;

  constructor(process: SimulatedProcess) {
    this.#process = process;
    process.random = new Draws(process.world.seed);
    process.onTimer = (handle, event, delayMs) => {
      this.#known.set(event, this.#known.get(handle) ?? this.#add(handle, delayMs));
    };
  }

  /** From now on this seed, with that of the scenario, draws the system's random numbers. It alone draws the order of timers. */
  shuffle(seed: number): void {
    // A seed that comes again goes on where it was, or the system's random ids would repeat.
    const random = this.#streams.get(seed) ?? new Draws(seed ^ this.#process.world.seed);
    this.#streams.set(seed, random);
    this.#process.random = random;
    this.#order = new Draws(-seed);
  }

  of(event: WorldEvent): Timer | undefined {
    return this.#known.get(event);
  }

  /** The event that is to come next. Packets and other work keep their place. */
  next(): WorldEvent | undefined {
    const { queue, nowMs } = this.#process.world;
    const { first } = queue;
    const all = queue.dueBy(nowMs);
    if (all.length === 1 || first === undefined || !this.#known.has(first)) return first;
    const due = all
      .flatMap((event) => {
        const timer = this.of(event);
        return timer === undefined ? [] : [{ event, timer }];
      })
      .sort((one, other) => one.event.atMs - other.event.atMs || one.timer.number - other.timer.number);
    const drawn = due.length > 1 ? (this.#order?.integer(0, due.length - 1) ?? 0) : 0;
    // Node.js promises the order of immediates, but not that of timers.
    return (due.find(({ timer }) => timer.delayMs === 0) ?? due[drawn])?.event;
  }

  #add(handle: object, delayMs: number): Timer {
    this.#count += 1;
    const timer = { number: this.#count, delayMs, origin: this.keepsPlaces ? new Error() : undefined };
    this.#known.set(handle, timer);
    this.onSet?.(timer);
    return timer;
  }
}

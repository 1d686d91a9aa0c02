/**
 * A simulated clock for whole runs of the kit. Vitest's fake timers search all pending timers for each one that they
 * fire, which took more than a third of the time of a run.
 */
import os from 'node:os';
import { setTimeout as realSleep, setImmediate as turn } from 'node:timers/promises';

class Timer {
  readonly atMs: number;
  readonly fire: () => void;

  constructor(atMs: number, fire: () => void) {
    this.atMs = atMs;
    this.fire = fire;
  }

  /** A simulated timer never keeps the process alive. */
  unref(): this {
    return this;
  }
}

class Clock {
  nowMs = 0;
  /** Sorted so that the next timer is the last. Short waits are the most frequent, and they then move few others. */
  readonly #timers: Timer[] = [];

  /** As in Node.js, a timer waits at least a millisecond, and timers of the same instant fire in the order of their start. */
  readonly setTimeout = (fire: () => void, ms = 1): Timer => {
    const timer = new Timer(this.nowMs + Math.max(1, Math.trunc(ms)), fire);
    this.#timers.splice(this.#firstDueBy(timer.atMs), 0, timer);
    return timer;
  };

  /** Says whether the timer was one of this clock. */
  clear(timer: unknown): boolean {
    if (!(timer instanceof Timer)) return false;
    const place = this.#timers.indexOf(timer, this.#firstDueBy(timer.atMs));
    if (place >= 0) this.#timers.splice(place, 1);
    return true;
  }

  fireNext(): void {
    const timer = this.#timers.pop();
    this.nowMs = timer?.atMs ?? this.nowMs;
    timer?.fire();
  }

  /** The first place from which all timers are due by this instant. */
  #firstDueBy(atMs: number): number {
    let [low, high] = [0, this.#timers.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#timers[middle]?.atMs ?? 0) > atMs) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** Makes the clock that of the process, and gives the function that puts the real one back. */
function install(clock: Clock): () => void {
  const real = { setTimeout, clearTimeout };
  Object.assign(globalThis, {
    setTimeout: clock.setTimeout,
    clearTimeout: (timer: NodeJS.Timeout | undefined) => clock.clear(timer) || real.clearTimeout(timer),
  });
  Object.assign(performance, { now: () => clock.nowMs });
  // Simulated time knows nothing of the load of the real machine.
  const { loadavg } = os;
  os.loadavg = () => [0, 0, 0];
  return () => {
    os.loadavg = loadavg;
    Object.assign(globalThis, real);
    Reflect.deleteProperty(performance, 'now');
  };
}

/**
 * Runs work whose waits take no real time, so that its deadlines do not depend on the machine.
 * @param isBusy holds the clock, as while a real program works.
 */
export async function inFakeTime<T>(work: () => Promise<T>, isBusy = () => false): Promise<T> {
  const clock = new Clock();
  const uninstall = install(clock);
  let isOver = false;
  const end = (): void => {
    isOver = true;
  };
  const working = (async () => work())();
  working.then(end, end);
  // Each turn lets everything run that the last timer has set off, before the clock moves on.
  for (await turn(); !isOver; await turn()) {
    if (isBusy()) await realSleep(1);
    else clock.fireNext();
  }
  uninstall();
  return working;
}

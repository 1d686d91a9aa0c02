/** The clock of one scenario. It fires the system's timers one at a time, and lets all promises settle after each. */
import { AsyncResource } from 'node:async_hooks';
import type { Clock } from '@sinonjs/fake-timers';
import { uniformFloat64 } from 'pure-rand/distribution/uniformFloat64';
import { xoroshiro128plus } from 'pure-rand/generator/xoroshiro128plus';
import { NoAnswer, TargetError } from '../../adapter.ts';
import { liftFakesBy, progress, realNow, realSetImmediate, realSetTimeout } from '../../realTime.ts';
import { elapsedMs, newFakeClock, type Replacement, replace } from './globals.ts';
import { fullPatience, type Span } from './patience.ts';
import { RealWork } from './realWork.ts';

/** A timer that the system has set. */
export interface Timer {
  readonly delayMs: number;
  /** Its stack is that of the code which has set it. Only while `keepsPlaces` is on. */
  readonly origin: Error | undefined;
}

/** Called right before a timer fires. */
type Prepare = (timer: Timer) => Promise<void>;

interface Due {
  readonly timer: Timer;
  readonly id: number;
  readonly isImmediate: boolean;
  readonly call: () => Promise<void>;
}

/** After so many timers the event loop gets a turn, so that a time limit can end the run. */
const TIMERS_OF_A_TURN = 5_000;
/** Code that polls by `setImmediate` would keep time from ever passing. After so many of those a millisecond is over. */
const IMMEDIATES_OF_A_MS = 100;
const LONGEST_DELAY_MS = 2 ** 31 - 1;
/** How long the clock stands still for real work. */
const REAL_PATIENCE_MS = 5_000;
/** A call that seems to hang gets so much real time, since it may wait for real work that cannot be seen. */
const LAST_CHANCE_MS = 1_000;

const realNextTick = process.nextTick;

/** The clock whose functions are the global ones. */
let inForce: SimulatedClock | undefined;
/** Only while it does can the event loop turn, and another scenario of this thread want its own clock. */
let isAwaitingRealWork = false;

export class SimulatedClock {
  /** Whether timers remember where they were set, which costs time. */
  keepsPlaces = false;
  /** Told of each timer that the system sets. */
  onSet: ((timer: Timer) => void) | undefined;
  readonly #clock: Clock;
  readonly #replacements: readonly Replacement[];
  /** A timer of the kit's own, at which the library stops if the system has no earlier one. */
  readonly #setStop: Clock['setTimeout'];
  #stop: { readonly atMs: number; readonly timer: ReturnType<Clock['setTimeout']> } | undefined;
  /** The timers whose time has come. The library hands them over, and they are fired from here. */
  #due: Due[] = [];
  #order: (() => number) | undefined;
  #random = drawing(0);
  /** For each seed, the numbers that it has not given yet. */
  readonly #streams = new Map<number, () => number>();
  #restore: (() => void) | undefined;
  #fired = 0;
  #immediates = 0;
  #ticksAsked = 0;
  readonly #realWork = new RealWork();
  #isEnded = false;

  static {
    liftFakesBy(() => {
      const clock = inForce;
      if (clock === undefined) return undefined;
      clock.#leave();
      return () => clock.#takeOver();
    });
  }

  constructor() {
    const { clock, replacements } = newFakeClock();
    this.#clock = clock;
    this.#setStop = clock.setTimeout;
    for (const name of ['setTimeout', 'setInterval', 'setImmediate'] as const) this.#intercept(name);
    for (const name of ['clearTimeout', 'clearInterval', 'clearImmediate'] as const) this.#interceptClearing(name);
    const nextTick = (...args: Parameters<typeof realNextTick>): void => {
      this.#ticksAsked += 1;
      realNextTick(...args);
    };
    this.#replacements = [
      ...replacements,
      ...this.#realWork.replacements,
      [Math, 'random', () => this.#random()],
      [process, 'nextTick', nextTick],
    ];
  }

  get nowMs(): number {
    return elapsedMs(this.#clock);
  }

  /** From now on this seed draws `Math.random`, and the order of timers that are due together. */
  shuffle(seed: number): void {
    // A seed that comes again goes on where it was, or the system's random ids would repeat.
    this.#random = this.#streams.get(seed) ?? drawing(seed);
    this.#streams.set(seed, this.#random);
    this.#order = drawing(-seed);
  }

  /** Does something with the user's code, for which this is the only clock. All other methods are for use within it. */
  async within<T>(work: () => Promise<T>): Promise<T> {
    await this.#enter();
    try {
      return await this.#realWork.watch(async () => {
        const result = await work();
        if (this.#realWork.hasRequests) await this.#finishRequests();
        return result;
      });
    } finally {
      this.#realWork.stopWatching();
      this.#leave();
      await eventLoopTurn();
    }
  }

  /** Gives up whatever is still under way. The system's timers never fire again. */
  end(): void {
    this.#isEnded = true;
    this.#realWork.stopWatching();
    this.#leave();
  }

  /** Lets the system do all that it can do without a timer. */
  async settle(): Promise<void> {
    // A callback of `nextTick` runs when no promise has anything left to do, provided that a promise has asked for it.
    await undefined;
    for (let asked = -1; asked !== this.#ticksAsked;) {
      asked = this.#ticksAsked;
      await new Promise((resolve) => realNextTick(resolve));
    }
  }

  /**
   * Fires the next timer while no call waits, and lets the real work end that it begins.
   *
   * @returns false if no timer is due by then. That time has then come.
   */
  async pass(untilMs: number): Promise<boolean> {
    if (this.#realWork.hasRequests) await this.#finishRequests();
    if (this.#isPauseDue()) await this.#pause();
    const timer = await this.#fire(untilMs);
    if (this.#realWork.hasRequests) await this.#finishRequests();
    return timer !== undefined;
  }

  /**
   * Fires timers, one with each step of the iteration, for as long as a call waits. Real I/O that ends counts as a step too.
   *
   * @throws NoAnswer if it would wait for ever.
   */
  async *whileWaiting(
    isWaiting: () => boolean,
    prepare?: Prepare,
    patience = (): Span => fullPatience,
  ): AsyncGenerator<Timer | undefined> {
    const startMs = this.nowMs;
    for (let count = 0; isWaiting(); count += 1) {
      if (this.#realWork.isUnderWay) {
        await this.#standStill(() => isWaiting() && this.#realWork.isUnderWay);
        yield undefined;
        continue;
      }
      if (this.#isPauseDue()) await this.#expectStuck(isWaiting, 0);
      const span = patience();
      const timer = count < span.timers ? await this.#fire(startMs + span.ms, prepare) : undefined;
      if (timer === undefined) {
        // Shrinking makes a call hang many more times, so only the first time is worth the wait.
        if (span === fullPatience) await this.#expectStuck(isWaiting, LAST_CHANCE_MS);
        throw new NoAnswer(this.#whyNoAnswer(span));
      }
      yield timer;
    }
  }

  /** What a call of the user's code comes to, while time passes. */
  async answerOf<T>(call: () => T | Promise<T>): Promise<T> {
    let isWaiting = true;
    const answer = (async () => call())();
    const stopWaiting = (): void => {
      isWaiting = false;
    };
    answer.then(stopWaiting, stopWaiting);
    await this.settle();
    for await (const _ of this.whileWaiting(() => isWaiting));
    return answer;
  }

  /** Fires the next timer, if one is due by then. Otherwise that time has come, and the answer is undefined. */
  async #fire(untilMs: number, prepare?: Prepare): Promise<Timer | undefined> {
    this.#expectRunning();
    this.#fired += 1;
    progress.timers += 1;
    const due = this.#nextDue(untilMs);
    if (due === undefined) return undefined;
    if (prepare !== undefined) await prepare(due.timer);
    await due.call();
    await this.settle();
    return due.timer;
  }

  #expectRunning(): void {
    // The fakes are taken away from a call that the kit has given up on.
    if (inForce !== this) throw new TargetError('unable', 'the scenario is over');
  }

  /**
   * Pauses for so much real time, and at least once.
   *
   * @throws TargetError if the call goes on meanwhile. Simulated time has then outrun real work that could not be seen.
   */
  async #expectStuck(isWaiting: () => boolean, forMs: number): Promise<void> {
    const endMs = realNow() + forMs;
    do {
      await this.#pause(forMs === 0 ? eventLoopTurn : realPause);
      if (!isWaiting() || this.#realWork.hasHandles) throw realWorkError();
    } while (realNow() < endMs && !this.#isEnded);
  }

  #whyNoAnswer(span: Span): string {
    if (this.#clock.countTimers() === 0) return 'it waits, and no timer is left that could wake it';
    if (span.ms < fullPatience.ms || span.timers < fullPatience.timers)
      return `it still waits after ${span.ms / 1000} s of simulated time, or after ${span.timers} timers; the first time, the kit waited longer`;
    return 'it still waits after an hour of simulated time, or after half a million timers';
  }

  async #enter(): Promise<void> {
    while (isAwaitingRealWork) await realPause();
    this.#takeOver();
  }

  #takeOver(): void {
    // Code that was ended in an endless loop has never left.
    if (inForce !== undefined) inForce.#leave();
    inForce = this;
    this.#restore = replace(this.#replacements);
  }

  #leave(): void {
    this.#restore?.();
    this.#restore = undefined;
    if (inForce === this) inForce = undefined;
  }

  #isPauseDue(): boolean {
    return (this.#fired + 1) % TIMERS_OF_A_TURN === 0;
  }

  async #pause(wait = eventLoopTurn): Promise<void> {
    this.#leave();
    await wait();
    if (!this.#isEnded) await this.#enter();
    if (this.#isEnded) this.#leave();
  }

  /** What follows on a request must run on this clock, so it cannot be left to the event loop. */
  #finishRequests(): Promise<void> {
    return this.#standStill(() => this.#realWork.hasRequests);
  }

  async #standStill(isBusy: () => boolean): Promise<void> {
    const endMs = realNow() + REAL_PATIENCE_MS;
    isAwaitingRealWork = true;
    while (isBusy() && inForce === this && realNow() < endMs) await eventLoopTurn();
    isAwaitingRealWork = false;
    this.#expectRunning();
    if (isBusy()) throw realWorkError();
  }

  #nextDue(untilMs: number): Due | undefined {
    // Those that were set just now for this very moment come into the draw too.
    this.#clock.tick(this.#immediates >= IMMEDIATES_OF_A_MS && this.nowMs < untilMs ? 1 : 0);
    this.#immediates %= IMMEDIATES_OF_A_MS;
    while (this.#due.length === 0 && this.nowMs < untilMs) {
      this.#stopAt(Math.min(untilMs, this.nowMs + LONGEST_DELAY_MS));
      this.#clock.next();
      this.#clock.tick(0);
    }
    // Node.js promises the order of immediates, but not that of timers.
    const immediate = this.#due.findIndex(({ isImmediate }) => isImmediate);
    if (immediate >= 0) this.#immediates += 1;
    const drawn = this.#due.length > 1 ? Math.floor((this.#order?.() ?? 0) * this.#due.length) : 0;
    return this.#due.splice(immediate >= 0 ? immediate : drawn, 1)[0];
  }

  #stopAt(atMs: number): void {
    if (this.#stop?.atMs === atMs) return;
    if (this.#stop !== undefined) this.#clock.clearTimeout(this.#stop.timer);
    this.#stop = { atMs, timer: this.#setStop(() => undefined, atMs - this.nowMs) };
  }

  #intercept(name: 'setTimeout' | 'setInterval' | 'setImmediate'): void {
    const set = this.#clock[name];
    const isImmediate = name === 'setImmediate';
    const intercepted = (callback: unknown, ...rest: unknown[]): unknown => {
      if (typeof callback !== 'function') return Reflect.apply(set, undefined, [callback]);
      const delayMs = isImmediate ? 0 : delayAsInNode(rest.shift());
      const timer = { delayMs, origin: this.keepsPlaces ? new Error() : undefined };
      const call = inThisContext(() => Reflect.apply(callback, handle, rest));
      const handOver = () => this.#due.push({ timer, id: Number(handle), isImmediate, call });
      const args: unknown[] = isImmediate ? [handOver] : [handOver, delayMs];
      const handle: NodeJS.Timeout = Reflect.apply(set, undefined, args);
      const { refresh } = handle;
      handle.refresh = () => {
        this.#forget(handle);
        return refresh.call(handle);
      };
      this.onSet?.(timer);
      return handle;
    };
    Reflect.set(this.#clock, name, Object.assign(intercepted, set));
  }

  #interceptClearing(name: 'clearTimeout' | 'clearInterval' | 'clearImmediate'): void {
    const clear = this.#clock[name];
    Reflect.set(this.#clock, name, (handle: unknown) => {
      this.#forget(handle);
      Reflect.apply(clear, undefined, [handle]);
    });
  }

  #forget(handle: unknown): void {
    if (this.#due.length > 0) this.#due = this.#due.filter(({ id }) => id !== Number(handle));
  }
}

function realWorkError(): TargetError {
  return new TargetError(
    'unable',
    'with fakeTimers, the system waits for real I/O, a thread or a real timer. Replace that by a stand-in that waits with setTimeout',
  );
}

/**
 * A timer keeps what each `AsyncLocalStorage` held when it was set. The callback runs after a promise, since the watchdog cannot end an
 * endless loop within the scope of a resource.
 */
function inThisContext(callback: () => void): () => Promise<void> {
  const context = new AsyncResource('SimulatedTimer', { requireManualDestroy: true });
  const run = (): void => void callback();
  const begin = (): Promise<void> => Promise.resolve().then(run);
  return () => context.runInAsyncScope(begin);
}

function delayAsInNode(given: unknown): number {
  const delayMs = Number(given);
  return delayMs >= 1 && delayMs <= LONGEST_DELAY_MS ? Math.trunc(delayMs) : 1;
}

/** Numbers from 0 to 1, as `Math.random` gives them. */
function drawing(seed: number): () => number {
  const generator = xoroshiro128plus(seed);
  // The first numbers of similar seeds are similar.
  generator.jump();
  return () => uniformFloat64(generator);
}

export function eventLoopTurn(): Promise<void> {
  return new Promise((resolve) => realSetImmediate(resolve));
}

function realPause(): Promise<void> {
  return new Promise((resolve) => realSetTimeout(resolve, 1));
}

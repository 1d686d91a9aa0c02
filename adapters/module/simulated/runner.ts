/** Runs the code of an adapter as the one process of a world. It fires the events one at a time, so that the kit can look in between. */

import { NoAnswer, TargetError } from '../../adapter.ts';
import { realNow, realSetImmediate, realSetTimeout } from '../../realTime.ts';
import { installSimulator } from '../../simulator/install.ts';
import { SimulatedProcess } from '../../simulator/process.ts';
import { World, type WorldEvent } from '../../simulator/world.ts';
import { strayError } from '../blame.ts';
import { fullPatience, type Span } from './patience.ts';
import { RealWork } from './realWork.ts';
import { type Timer, Timers } from './timers.ts';

/** Called right before a timer fires. */
type Prepare = (timer: Timer) => Promise<void>;

/** How long the clock stands still for real work. */
const REAL_PATIENCE_MS = 5_000;
/** A call that seems to hang gets so much real time, since it may wait for real work that cannot be seen. */
const LAST_CHANCE_MS = 1_000;

export class Runner {
  readonly timers: Timers;
  readonly #world: World;
  readonly #process: SimulatedProcess;
  readonly #realWork: RealWork;
  /** The first error that nothing has caught, until it is thrown. */
  #stray: TargetError | undefined;
  /** Counts the calls of `within`. One that the kit has given up on must not go on beside the next. */
  #uses = 0;

  /** @param seed that of the scenario. */
  constructor(seed = 0) {
    installSimulator();
    this.#world = new World({ seed, hasRealWork: true });
    this.#process = new SimulatedProcess(this.#world, 'adapter');
    this.#process.onUncaught = (error, origin) => {
      const how = origin === 'unhandledRejection' ? 'an unhandled rejection' : 'an uncaught exception';
      this.#stray ??= strayError(how, error);
    };
    this.timers = new Timers(this.#process);
    this.#realWork = new RealWork(this.#process);
  }

  get nowMs(): number {
    return Math.floor(this.#world.nowMs);
  }

  /** Calls the user's code. */
  call<T>(code: () => T): T {
    return this.#process.run(code);
  }

  /** Does something with the user's code, and follows the real work that it begins. All that lets time pass is for use within it. */
  async within<T>(work: () => Promise<T>): Promise<T> {
    this.#uses += 1;
    this.#realWork.watch();
    try {
      const result = await work();
      if (this.#realWork.hasRequests) await this.#finishRequests();
      return result;
    } finally {
      this.#realWork.stopWatching();
    }
  }

  /** Gives up whatever is still under way. The system's timers never fire again. */
  end(): void {
    this.#uses += 1;
    this.#realWork.stopWatching();
    this.#world.end();
  }

  /**
   * Lets the system do all that it can do without an event.
   *
   * @throws Breakdown if it has left an error uncaught.
   */
  settle(): Promise<void> {
    return this.#drive(() => false);
  }

  /** Fires the events up to that time, while no call waits, and lets the real work end that they begin. */
  async passUntil(untilMs: number): Promise<void> {
    for (let isOver = false; !isOver;) {
      await this.#drive(() => {
        if (this.#realWork.hasRequests) return false;
        const event = this.#nextBy(untilMs);
        isOver = event === undefined;
        if (event !== undefined) this.#fire(event);
        return !isOver;
      });
      if (!isOver) await this.#finishRequests();
    }
  }

  /**
   * The same for one event.
   *
   * @returns false if none is due by then. That time has then come.
   */
  async passOne(untilMs: number): Promise<boolean> {
    if (this.#realWork.hasRequests) await this.#finishRequests();
    const event = this.#nextBy(untilMs);
    if (event === undefined) return false;
    this.#fire(event);
    await this.settle();
    if (this.#realWork.hasRequests) await this.#finishRequests();
    return true;
  }

  /**
   * Fires events for as long as a call waits. Each is a step of the iteration, and so is real work that ends.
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
      if (this.#realWork.mayGetReply && (await this.#isRepliedTo(isWaiting))) {
        yield undefined;
        continue;
      }
      const span = patience();
      const event = count < span.timers ? this.#nextBy(startMs + span.ms) : undefined;
      if (event === undefined) {
        // Shrinking makes a call hang many more times, so only the first time is worth the wait.
        if (span === fullPatience) await this.#expectStuck(isWaiting);
        throw new NoAnswer(this.#whyNoAnswer(span));
      }
      const timer = this.timers.of(event);
      if (prepare !== undefined && timer !== undefined) await prepare(timer);
      this.#fire(event);
      await this.settle();
      yield timer;
    }
  }

  /** What a call of the user's code comes to, while time passes. */
  async answerOf<T>(code: () => T | Promise<T>): Promise<T> {
    let isWaiting = true;
    const answer = this.call(async () => code());
    const stopWaiting = (): void => {
      isWaiting = false;
    };
    answer.then(stopWaiting, stopWaiting);
    await this.settle();
    for await (const _ of this.whileWaiting(() => isWaiting));
    return answer;
  }

  #drive(step: () => boolean): Promise<void> {
    const use = this.#uses;
    return this.#world.drive(() => {
      if (use !== this.#uses) throw new TargetError('unable', 'the scenario is over');
      const stray = this.#stray;
      this.#stray = undefined;
      if (stray !== undefined) throw stray;
      return step();
    });
  }

  /** The next event, if one is due by then. The clock goes on to its time, or else to that time. */
  #nextBy(untilMs: number): WorldEvent | undefined {
    const atMs = this.#world.queue.first?.atMs ?? Infinity;
    this.#world.spend(Math.max(0, Math.min(atMs, untilMs) - this.#world.nowMs));
    return atMs <= untilMs ? this.timers.next() : undefined;
  }

  /** An event gets a tick of its own, since the watchdog could not end an endless loop within a real immediate. */
  #fire(event: WorldEvent): void {
    process.nextTick(() => {
      // A look at the system may have let real work end, which has cleared the timer.
      if (event.index >= 0) this.#world.fire(event);
    });
  }

  /** After a message to a thread or program, the time until the next event passes in real time, so that no timeout outruns the reply. */
  async #isRepliedTo(isWaiting: () => boolean): Promise<boolean> {
    const { queue, nowMs } = this.#world;
    const { first } = queue;
    const endMs = realNow() + (first?.atMs ?? Infinity) - nowMs;
    const hasGoneOn = (): boolean => !isWaiting() || queue.first !== first;
    while (!hasGoneOn() && this.#realWork.mayGetReply && realNow() < endMs) await this.#pause(realPause);
    return hasGoneOn();
  }

  /** @throws TargetError if the call goes on in real time. Simulated time has then outrun real work that could not be seen. */
  async #expectStuck(isWaiting: () => boolean): Promise<void> {
    for (const endMs = realNow() + LAST_CHANCE_MS; realNow() < endMs;) {
      await this.#pause(realPause);
      if (!isWaiting() || this.#realWork.hasHandles) throw realWorkError();
    }
  }

  #whyNoAnswer(span: Span): string {
    if (this.#world.queue.first === undefined) return 'it waits, and no timer is left that could wake it';
    if (span.ms < fullPatience.ms || span.timers < fullPatience.timers)
      return `it still waits after ${span.ms / 1000} s of simulated time, or after ${span.timers} timers; the first time, the kit waited longer`;
    return 'it still waits after an hour of simulated time, or after half a million timers';
  }

  #finishRequests(): Promise<void> {
    return this.#standStill(() => this.#realWork.hasRequests);
  }

  async #standStill(isBusy: () => boolean): Promise<void> {
    const endMs = realNow() + REAL_PATIENCE_MS;
    while (isBusy() && realNow() < endMs) await this.#pause(realSetImmediate);
    if (isBusy()) throw realWorkError();
  }

  #pause(wait: (callback: () => void) => unknown): Promise<void> {
    const release = this.#world.hold();
    wait(release);
    return this.settle();
  }
}

function realWorkError(): TargetError {
  return new TargetError(
    'unable',
    'with fakeTimers, the system waits for real I/O, a thread or a program. Replace that by a stand-in that waits with setTimeout',
  );
}

function realPause(callback: () => void): void {
  realSetTimeout(callback, 1);
}

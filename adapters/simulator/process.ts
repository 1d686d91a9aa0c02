/** One run of a program on a node of a world, from its start to its end. */
import { AsyncLocalStorage, type AsyncResource } from 'node:async_hooks';
import { SimulatedContext } from './context.ts';
import type { Draws } from './random/draws.ts';
import { CannotSimulate } from './refusal.ts';
import type { SimulatedNode, World, WorldEvent } from './world.ts';

const running = new AsyncLocalStorage<SimulatedProcess | undefined>();

/** The process whose code is running, which may be dead. The answer follows promises, ticks and callbacks. */
export function currentProcess(): SimulatedProcess | undefined {
  return running.getStore();
}

/** Runs code for which every builtin is the real one, as it is for all that this code begins. */
export function unsimulated<T>(work: () => T): T {
  return running.run(undefined, work);
}

/** What follows belongs to no simulated process. */
export function leaveProcess(): void {
  running.enterWith(undefined);
}

/** Keeps what each `AsyncLocalStorage` holds right now, for a callback that comes later. */
export function currentContext(): AsyncResource {
  return new SimulatedContext();
}

export interface EventOptions {
  /** Whether the process stays alive for this event. The default is true. */
  readonly isReferenced?: boolean;
  /** From `currentContext`, called within this process. Without it the event sees none of the user's `AsyncLocalStorage`. */
  readonly context?: AsyncResource;
}

/** An event that runs within a process. It waits while that is frozen, and never comes if that is dead. */
export interface ProcessEvent extends WorldEvent {
  cancel(): void;
  setReferenced(isReferenced: boolean): void;
}

export type UncaughtOrigin = 'uncaughtException' | 'unhandledRejection';

export class SimulatedProcess {
  readonly world: World;
  readonly node: SimulatedNode;
  /** The numbers behind `Math.random` and `node:crypto`. Each start on a node gets new ones. */
  random: Draws;
  /** The node's monotonic time at the start. */
  readonly startedMs: number;
  readonly startedWallMs: number;
  /** Told of an error that nothing has caught, within the process. By default the world fails with it. */
  onUncaught: (error: unknown, origin: UncaughtOrigin) => void = (error) => this.world.fail(error);
  /** Told, within the process, when nothing is left that keeps it alive. A program then ends. By default nothing happens. */
  onIdle: (() => void) | undefined;
  /** Told, within the process, of each timer that is set, and again when it repeats or is refreshed. An immediate's delay is 0. */
  onTimer: ((timer: object, event: ProcessEvent, delayMs: number) => void) | undefined;
  /** Told, outside the process, just before each of its events. */
  onEvent: (() => void) | undefined;
  readonly #context: AsyncResource;
  readonly #atEnd = new Set<() => void>();
  /** What became due while the process was frozen. */
  #postponed: (() => void)[] = [];
  #state: 'running' | 'frozen' | 'dead' = 'running';
  #blockEnd: WorldEvent | undefined;
  #references = 0;
  #isIdleCheckPlanned = false;

  constructor(world: World, nodeName: string) {
    this.world = world;
    this.node = world.node(nodeName);
    this.random = world.draws(`processes of ${nodeName}`);
    this.startedMs = this.node.clock.monotonicMs;
    this.startedWallMs = this.node.clock.wallMs;
    this.#context = running.run(this, currentContext);
    this.onEnd(world.onEnd(() => this.end()));
  }

  get isAlive(): boolean {
    return this.#state !== 'dead';
  }

  get isFrozen(): boolean {
    return this.#state === 'frozen';
  }

  /** Whether no referenced event or handle is left. */
  get isIdle(): boolean {
    return this.#references === 0;
  }

  /** Runs code as this process right now, whatever its state. What it throws goes to the caller. */
  run<T>(work: () => T): T {
    if (this.#references === 0) this.#planIdleCheck();
    return this.#context.runInAsyncScope(work);
  }

  /**
   * Runs a callback as the event loop of this process would: at once if it is running, after the thaw if it is frozen, and never if it is
   * dead. What it throws is an uncaught error of the process. Call it from an event of the world, and only once there.
   */
  deliver(callback: () => void, context = this.#context): void {
    if (this.#state === 'dead') return;
    if (this.#state === 'frozen' || this.#blockEnd !== undefined) {
      this.#postponed.push(() => this.deliver(callback, context));
      return;
    }
    this.onEvent?.();
    try {
      context.runInAsyncScope(callback);
    } catch (error) {
      this.raise(error, 'uncaughtException');
    }
    if (this.#references === 0) this.#planIdleCheck();
  }

  /** Plans a callback, after so many of the world's milliseconds. Those of the same time keep their order. */
  schedule(delayMs: number, callback: () => void, { isReferenced = true, context }: EventOptions = {}): ProcessEvent {
    const event = new PlannedCallback(this, this.world.nowMs + delayMs, callback, context);
    if (this.#state === 'dead') return event;
    event.setReferenced(isReferenced);
    this.world.queue.add(event);
    return event;
  }

  /** Counts a handle that keeps the process alive, such as a listening server. Each call needs one of `unref`. */
  ref(): void {
    this.#references += 1;
  }

  unref(): void {
    this.#references -= 1;
    if (this.#references === 0) this.#planIdleCheck();
  }

  /** Reports an error that nothing has caught. A dead process has none. */
  raise(error: unknown, origin: UncaughtOrigin): void {
    if (this.#state === 'dead') return;
    try {
      this.run(() => this.onUncaught(error, origin));
    } catch (failure) {
      if (this.isAlive) this.world.fail(failure);
    }
  }

  /** Ends the run without a verdict, even if the user's code catches what this throws. */
  refuse(what: string): never {
    const refusal = new CannotSimulate(what);
    if (this.isAlive) this.world.fail(refusal);
    throw refusal;
  }

  freeze(): void {
    if (this.#state === 'running') this.#state = 'frozen';
  }

  thaw(): void {
    if (this.#state !== 'frozen') return;
    this.#state = 'running';
    this.#catchUp();
  }

  /** Accounts for a call that has blocked this process alone. Its code goes on at once, but its next event waits that much longer. */
  block(ms: number): void {
    const { world } = this;
    const leftMs = (this.#blockEnd?.atMs ?? world.nowMs) - world.nowMs;
    if (this.#blockEnd !== undefined) world.cancel(this.#blockEnd);
    this.#blockEnd = world.schedule(leftMs + ms, () => {
      this.#blockEnd = undefined;
      this.#catchUp();
    });
  }

  /** Ends the wait at once, as when the calls that were to block have become quick. */
  unblock(): void {
    if (this.#blockEnd !== undefined) this.block(this.world.nowMs - this.#blockEnd.atMs);
  }

  #catchUp(): void {
    // They come before all that is due now, since they were due earlier.
    for (const fire of this.#postponed)
      this.world.queue.add({ atMs: -1, rank: this.world.nextRank(), index: -1, fire });
    this.#postponed = [];
    if (this.#references === 0) this.#planIdleCheck();
  }

  /** The listener runs outside any process, when this one is already dead. Returns the function that takes it away. */
  onEnd(listener: () => void): () => void {
    this.#atEnd.add(listener);
    return () => void this.#atEnd.delete(listener);
  }

  /** None of its events comes any more. Ticks and promises that are already queued still run, so a fake must do nothing for the dead. */
  end(): void {
    if (this.#state === 'dead') return;
    this.#state = 'dead';
    this.#postponed = [];
    const own = this.world.queue.all.filter((event) => event instanceof PlannedCallback && event.process === this);
    for (const event of own) this.world.cancel(event);
    unsimulated(() => {
      for (const listener of this.#atEnd) listener();
    });
    this.#atEnd.clear();
  }

  #planIdleCheck(): void {
    if (this.#isIdleCheckPlanned || this.onIdle === undefined) return;
    this.#isIdleCheckPlanned = true;
    this.world.whenSettled(() => {
      try {
        if (this.#references === 0 && this.#state === 'running') this.deliver(() => this.onIdle?.());
      } finally {
        this.#isIdleCheckPlanned = false;
      }
    });
  }
}

class PlannedCallback implements ProcessEvent {
  readonly process: SimulatedProcess;
  readonly atMs: number;
  readonly rank: number;
  index = -1;
  readonly #callback: () => void;
  readonly #context: AsyncResource | undefined;
  #isReferenced = false;
  #isOver = false;

  constructor(process: SimulatedProcess, atMs: number, callback: () => void, context: AsyncResource | undefined) {
    this.process = process;
    this.atMs = atMs;
    this.rank = process.world.nextRank();
    this.#callback = callback;
    this.#context = context;
  }

  fire(): void {
    this.process.deliver(() => {
      // It may have been cancelled while it waited for a thaw.
      if (this.#isOver) return;
      this.cancel();
      this.#callback();
    }, this.#context);
  }

  cancel(): void {
    this.setReferenced(false);
    this.#isOver = true;
    this.process.world.cancel(this);
  }

  setReferenced(isReferenced: boolean): void {
    if (this.#isOver || isReferenced === this.#isReferenced) return;
    this.#isReferenced = isReferenced;
    if (isReferenced) this.process.ref();
    else this.process.unref();
  }
}

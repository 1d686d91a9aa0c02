/** One scenario: a seed, a virtual clock, a queue of events and a trace. */
import { NoAnswer } from '../contract/errors.ts';
import { progress } from '../realTime.ts';
import { EventQueue, type Queued } from './events.ts';
import { Draws } from './random/draws.ts';
import { NodeClock } from './time/nodeClock.ts';
import { Trace } from './trace.ts';
import { afterPass, onTurn } from './turns.ts';

export interface WorldOptions {
  readonly seed: number;
  /** Whether to keep a trace, which costs time and changes nothing else. */
  readonly traced?: boolean;
  /** Whether its code may use real files, addons and threads. Whoever drives the world must then wait for those. */
  readonly hasRealWork?: boolean;
  /** Whether each turn gets a tick of its own. Node.js does not survive if the watchdog ends code within a real immediate. */
  readonly isWatched?: boolean;
}

/** A machine. It outlives its processes. */
export interface SimulatedNode {
  readonly name: string;
  readonly clock: NodeClock;
}

export interface WorldEvent extends Queued {
  fire(): void;
}

/** How long `run` waits before it gives up. */
export interface Patience {
  readonly ms?: number;
  readonly events?: number;
}

export class World {
  readonly seed: number;
  readonly hasRealWork: boolean;
  /** Undefined unless the world is traced. Write `world.trace?.record(...)`, which then costs nothing. */
  readonly trace: Trace | undefined;
  /** Only for `SimulatedProcess`. Everything else uses `schedule`. */
  readonly queue = new EventQueue<WorldEvent>();
  readonly #isWatched: boolean;
  readonly #nodes = new Map<string, SimulatedNode>();
  readonly #draws = new Map<string, Draws>();
  readonly #atEnd = new Set<() => void>();
  #whenSettled: (() => void)[] = [];
  #nowMs = 0;
  #ranks = 0;
  #fired = 0;
  #holds = 0;
  /** The turns that wait for the end of the holds. */
  readonly #held: (() => void)[] = [];
  #failure: { readonly error: unknown } | undefined;
  #isEnded = false;
  #heedsNativeWork = false;

  constructor({ seed, traced = false, hasRealWork = false, isWatched = false }: WorldOptions) {
    this.#isWatched = isWatched;
    this.hasRealWork = hasRealWork;
    this.seed = seed;
    this.trace = traced ? new Trace(this) : undefined;
  }

  /** Milliseconds since the start. A node's own clocks may differ. */
  get nowMs(): number {
    return this.#nowMs;
  }

  get eventsFired(): number {
    return this.#fired;
  }

  get isEnded(): boolean {
    return this.#isEnded;
  }

  /** The node of this name, which is made when it is first asked for. */
  node(name: string): SimulatedNode {
    const node = this.#nodes.get(name) ?? { name, clock: new NodeClock(this) };
    this.#nodes.set(name, node);
    return node;
  }

  /** The stream of random numbers of this name, such as `network`. */
  draws(name: string): Draws {
    const draws = this.#draws.get(name) ?? new Draws(this.seed, name);
    this.#draws.set(name, draws);
    return draws;
  }

  /** A number that grows with each call, so that events of the same time come in the order in which they were planned. */
  nextRank(): number {
    this.#ranks += 1;
    return this.#ranks;
  }

  /** Plans something that belongs to no process, such as a packet on its way. It runs outside all of them. */
  schedule(delayMs: number, fire: () => void): WorldEvent {
    const event = { atMs: this.#nowMs + delayMs, rank: this.nextRank(), index: -1, fire };
    this.queue.add(event);
    return event;
  }

  cancel(event: WorldEvent): void {
    this.queue.remove(event);
  }

  /** Runs before the next event, when no tick or promise has anything left to do. */
  whenSettled(work: () => void): void {
    this.#whenSettled.push(work);
  }

  /** Nothing happens and no time passes until the returned function is called. That is for real work, such as the loading of a module. */
  hold(): () => void {
    let isHeld = true;
    this.#holds += 1;
    return () => {
      if (!isHeld) return;
      isHeld = false;
      this.#holds -= 1;
      if (this.#holds === 0) this.#resume();
    };
  }

  /** Lets time pass in the middle of an event, as it does for code that blocks. What becomes due meanwhile comes late. */
  spend(ms: number): void {
    this.#nowMs += ms;
  }

  /**
   * TLS and HTTP/2 go on with their work in native immediates, which run only once in a pass through the event loop. So from the first
   * call on, each event is followed by whole passes. A further call waits for some more.
   */
  heedNativeWork(): void {
    this.#heedsNativeWork = true;
    afterPass(this.hold());
  }

  /** Makes `run` reject with this error, whatever the user's code catches. The first failure counts. */
  fail(error: unknown): void {
    this.#failure ??= { error };
    this.#resume();
  }

  /**
   * Fires events until the promise has settled, and gives its result. Only one call may be under way.
   *
   * @throws NoAnswer if no event is left, or the patience is at its end.
   */
  async run<T>(answer: Promise<T>, { ms = Infinity, events = Infinity }: Patience = {}): Promise<T> {
    let isAnswered = false;
    const note = (): void => {
      isAnswered = true;
    };
    answer.then(note, note);
    const [untilMs, lastEvent] = [this.#nowMs + ms, this.#fired + events];
    await this.drive(() => {
      if (isAnswered) return false;
      if (this.queue.first === undefined) throw new NoAnswer('it waits, and nothing is left that could wake it');
      if (this.#fired >= lastEvent) throw new NoAnswer(`it still waits after ${events} events`);
      if (!this.fireNext(untilMs)) throw new NoAnswer(`it still waits after ${ms / 1000} s of simulated time`);
      return true;
    });
    return answer;
  }

  /** Fires all events of so many milliseconds. */
  pass(ms: number): Promise<void> {
    const untilMs = this.#nowMs + ms;
    return this.drive(() => this.fireNext(untilMs));
  }

  /** Calls `step` whenever all processes have come to rest, until it returns false. It may call `fireNext` once. */
  drive(step: () => boolean): Promise<void> {
    const { promise, resolve, reject } = Promise.withResolvers<void>();
    const advance = (): void => {
      try {
        if (this.#failure !== undefined) throw this.#failure.error;
        if (this.#holds > 0) this.#held.push(turn);
        else if (this.#finishSettling() || step()) onTurn(turn);
        else resolve();
      } catch (error) {
        reject(error);
      }
    };
    const turn = this.#isWatched ? () => process.nextTick(advance) : advance;
    onTurn(turn);
    return promise;
  }

  /** Fires the next event if one is due by then. Otherwise that time has come. Call it only from a step of `drive`. */
  fireNext(untilMs: number): boolean {
    const event = this.queue.first;
    if (event === undefined || event.atMs > untilMs) {
      if (untilMs !== Infinity) this.#nowMs = Math.max(this.#nowMs, untilMs);
      return false;
    }
    this.fire(event);
    return true;
  }

  /** Fires this event of the queue, which must be one of the earliest. */
  fire(event: WorldEvent): void {
    this.queue.remove(event);
    this.#nowMs = Math.max(this.#nowMs, event.atMs);
    this.#fired += 1;
    progress.timers += 1;
    event.fire();
    if (this.#heedsNativeWork) this.heedNativeWork();
  }

  /** Returns the function that takes the listener away. */
  onEnd(listener: () => void): () => void {
    this.#atEnd.add(listener);
    return () => void this.#atEnd.delete(listener);
  }

  /** Ends every process. Nothing of this world ever runs again. */
  end(): void {
    if (this.#isEnded) return;
    this.#isEnded = true;
    for (const listener of this.#atEnd) listener();
    this.#atEnd.clear();
    this.fail(new Error('the simulated world has ended'));
  }

  #resume(): void {
    for (const turn of this.#held.splice(0)) onTurn(turn);
  }

  /** Whether there was work that waited for this moment. */
  #finishSettling(): boolean {
    if (this.#whenSettled.length === 0) return false;
    const waiting = this.#whenSettled;
    this.#whenSettled = [];
    for (const work of waiting) work();
    return true;
  }
}

/** `setImmediate` in all its forms. An immediate comes after all that is due right now, and before time passes. */
import { addAbortListener } from 'node:events';
import timers from 'node:timers';
import timerPromises from 'node:timers/promises';
import { realSetImmediate } from '../../realTime.ts';
import { type Builtin, intercept, isCallable } from '../intercept.ts';
import { currentContext, type ProcessEvent, type SimulatedProcess, unsimulated } from '../process.ts';

/** Code that polls by `setImmediate` would keep time from ever passing. After so many rounds of it, a millisecond is over. */
const ROUNDS_OF_A_MS = 100;

/** The immediates of a process that are set before the first of them runs. */
interface Round {
  readonly atMs: number;
  /** How many rounds have come before it at this time. */
  readonly count: number;
  hasBegun: boolean;
}

const latestRounds = new WeakMap<SimulatedProcess, Round>();

function openRound(process: SimulatedProcess): Round {
  const { nowMs } = process.world;
  const latest = latestRounds.get(process);
  if (latest?.hasBegun === false && latest.atMs >= nowMs) return latest;
  const count = latest?.atMs === nowMs ? latest.count + 1 : 0;
  const round = { atMs: count < ROUNDS_OF_A_MS ? nowMs : nowMs + 1, count: count % ROUNDS_OF_A_MS, hasBegun: false };
  latestRounds.set(process, round);
  return round;
}

class Immediate {
  readonly #event: ProcessEvent;
  #isReferenced = true;
  #isOver = false;

  constructor(process: SimulatedProcess, callback: Builtin, args: readonly unknown[]) {
    const round = openRound(process);
    const fire = (): void => {
      round.hasBegun = true;
      this.#isOver = true;
      Reflect.apply(callback, this, args);
    };
    this.#event = process.schedule(Math.max(0, round.atMs - process.world.nowMs), fire, { context: currentContext() });
    process.onTimer?.(this, this.#event, 0);
  }

  ref(): this {
    this.#isReferenced = true;
    this.#event.setReferenced(true);
    return this;
  }

  unref(): this {
    this.#isReferenced = false;
    this.#event.setReferenced(false);
    return this;
  }

  hasRef(): boolean {
    return this.#isReferenced && !this.#isOver;
  }

  /** Whether it has run, or has been cleared. The name is that of Node's class. */
  get _destroyed(): boolean {
    return this.#isOver;
  }

  [Symbol.dispose](): void {
    this.#isOver = true;
    this.#event.cancel();
  }
}

export function interceptImmediates(): void {
  adoptInternalImmediates();
  for (const owner of [globalThis, timers]) {
    intercept(owner, 'setImmediate', (process, [callback, ...args], real) =>
      isCallable(callback) ? new Immediate(process, callback, args) : real(callback),
    );
    intercept(owner, 'clearImmediate', (_, [given], real) =>
      given instanceof Immediate ? given[Symbol.dispose]() : real(given),
    );
  }
  intercept(timerPromises, 'setImmediate', promised);
}

/** Node.js words every refusal and abort itself: it gives them at once, without an immediate. */
function promised(process: SimulatedProcess, [value, options = {}]: unknown[], real: Builtin): unknown {
  const { signal, ref = true }: { signal?: unknown; ref?: unknown } = Object(options);
  const isUsable = signal === undefined || (signal instanceof AbortSignal && !signal.aborted);
  if (Object(options) !== options || !isUsable || typeof ref !== 'boolean') return real(value, options);
  const { promise, resolve, reject } = Promise.withResolvers();
  const immediate = new Immediate(process, resolve, [value]);
  if (!ref) immediate.unref();
  if (signal === undefined) return promise;
  const listener = addAbortListener(signal, () => {
    if (immediate._destroyed) return;
    immediate[Symbol.dispose]();
    Promise.resolve(real(value, options)).catch(reject);
  });
  return promise.finally(() => listener[Symbol.dispose]());
}

/** What the constructor of Node's class has written by the time that it calls `ref`. */
interface NodeImmediate {
  _onImmediate: Builtin | undefined;
  readonly _argv: unknown[] | undefined;
  readonly _destroyed: boolean;
}

/** Node's own modules have their copies of the function. Their immediates stay in the real queue, but do nothing there. */
function adoptInternalImmediates(): void {
  const prototype: NodeImmediate = Object.getPrototypeOf(unsimulated(() => realSetImmediate(() => undefined)));
  const adopted = new WeakSet<object>();
  intercept(prototype, 'ref', (process, _, real, immediate) => {
    const { _onImmediate: callback, _argv: args = [] } = immediate;
    if (callback === undefined || adopted.has(immediate)) return real.call(immediate);
    adopted.add(immediate);
    let hasRun = false;
    immediate._onImmediate = () => {
      hasRun = true;
    };
    const unlessCleared = (): unknown => (hasRun || !immediate._destroyed) && callback.apply(immediate, args);
    new Immediate(process, unlessCleared, []);
    return real.call(immediate);
  });
}

/**
 * `setTimeout`, `setInterval`, and the timers that Node.js makes for itself: those of sockets and of
 * `node:timers/promises`. All are objects of Node's own class, so they check their arguments and are cleared as real ones are. Only the
 * list in which they wait is the world's.
 */
import type { AsyncResource } from 'node:async_hooks';
import { Socket } from 'node:net';
import timers from 'node:timers';
import { realSetTimeout } from '../../realTime.ts';
import { type Builtin, intercept, isCallable } from '../intercept.ts';
import { currentContext, currentProcess, type ProcessEvent, type SimulatedProcess, unsimulated } from '../process.ts';

/** The fields of Node's class. Its constructor and its lists write them, and that is how a simulated timer learns what happens to it. */
interface NodeTimeout {
  _idleTimeout: number;
  _idlePrev: Linked | null;
  _idleNext: Linked | null;
  _onTimeout: Builtin | null | undefined;
  _timerArgs: unknown[] | undefined;
  _repeat: number | null;
  ref(): this;
  unref(): this;
  hasRef(): boolean;
  refresh(): this;
  close(): this;
  [Symbol.toPrimitive](): number;
}

type Linked = Pick<NodeTimeout, '_idlePrev' | '_idleNext'>;

type TimeoutClass = new (
  callback: Builtin,
  delayMs: unknown,
  args: unknown[] | undefined,
  repeats: boolean,
  isReferenced: boolean,
) => NodeTimeout;

/** Node.js does not export the class. */
const RealTimeout: TimeoutClass = Object.getPrototypeOf(
  unsimulated(() => realSetTimeout(() => undefined).close()),
).constructor;

const waiting = Symbol('simulated');

/** For each process, the timers whose numbers somebody has asked for. Real numbers would differ from run to run. */
const numbered = new WeakMap<SimulatedProcess, { last: number; readonly timers: Map<number, Timeout> }>();

/** The state of a timer, apart from the timer itself, since an object that changes its class gets no private fields. */
interface Waiting {
  readonly process: SimulatedProcess;
  context: AsyncResource | undefined;
  event: ProcessEvent | undefined;
  startMs: number | null;
  isReferenced: boolean;
  isDestroyed: boolean;
  number: number | undefined;
}

class Timeout extends RealTimeout {
  declare [waiting]: Waiting;

  get _idleStart(): number | null {
    // An HTTP agent compares the start of a socket's timeout with the real clock, and would drop each kept connection as overdue.
    return this._timerArgs?.[0] instanceof Socket ? Infinity : this[waiting].startMs;
  }

  /** The constructor writes null. A time is written just before the timer is put into a real list. */
  set _idleStart(realMs: number | null) {
    if (realMs === null) {
      this[waiting] = newWaiting();
      return;
    }
    // Node.js forgets the `Date` header of HTTP at the next real second. That cache is the whole thread's, so its timer stays real.
    if (this._onTimeout?.name === 'resetCache' && !super.hasRef()) {
      const forget = this._onTimeout;
      unsimulated(() => realSetTimeout(forget, this._idleTimeout).unref());
    } else {
      if (super.hasRef()) this[waiting].isReferenced = true;
      super.unref();
      plan(this);
    }
    // No real timer fires before the promises have run.
    void Promise.resolve(this).then(unlink);
  }

  get _destroyed(): boolean {
    return this[waiting].isDestroyed;
  }

  set _destroyed(isDestroyed: boolean) {
    const state = this[waiting];
    state.isDestroyed = isDestroyed;
    if (!isDestroyed) return;
    state.event?.cancel();
    state.event = undefined;
    state.context = undefined;
    if (state.number !== undefined) numbered.get(state.process)?.timers.delete(state.number);
  }

  override ref(): this {
    this[waiting].isReferenced = true;
    this[waiting].event?.setReferenced(true);
    return this;
  }

  override unref(): this {
    this[waiting].isReferenced = false;
    this[waiting].event?.setReferenced(false);
    return this;
  }

  override hasRef(): boolean {
    return this[waiting].isReferenced;
  }

  override refresh(): this {
    if (this._idleTimeout >= 0) plan(this);
    return this;
  }

  override [Symbol.toPrimitive](): number {
    const state = this[waiting];
    if (state.number !== undefined) return state.number;
    const known = numbered.get(state.process) ?? { last: 0, timers: new Map() };
    numbered.set(state.process, known);
    known.last += 1;
    state.number = known.last;
    if (!state.isDestroyed) known.timers.set(state.number, this);
    return state.number;
  }
}

function newWaiting(): Waiting {
  const process = currentProcess();
  if (process === undefined) throw new Error('a simulated timer needs a simulated process');
  return {
    process,
    context: undefined,
    event: undefined,
    startMs: null,
    isReferenced: false,
    isDestroyed: false,
    number: undefined,
  };
}

function plan(timer: Timeout): void {
  const state = timer[waiting];
  const { process, isReferenced } = state;
  const { clock } = process.node;
  const delayMs = Math.trunc(timer._idleTimeout);
  state.event?.cancel();
  state.isDestroyed = false;
  state.startMs = Math.floor(clock.monotonicMs - process.startedMs);
  state.context ??= currentProcess() === process ? currentContext() : process.run(currentContext);
  state.event = process.schedule(clock.inWorldMs(delayMs), () => fire(timer), { isReferenced, context: state.context });
  process.onTimer?.(timer, state.event, delayMs);
}

function fire(timer: Timeout): void {
  const state = timer[waiting];
  state.event = undefined;
  try {
    timer._onTimeout?.(...(timer._timerArgs ?? []));
  } finally {
    if (timer._onTimeout && timer._repeat !== null && timer._idleTimeout !== -1) {
      timer._idleTimeout = timer._repeat;
      plan(timer);
    } else if (state.event === undefined) timer._destroyed = true;
  }
}

function unlink(timer: Linked): void {
  const { _idlePrev: previous, _idleNext: next } = timer;
  if (previous === null || next === null) return;
  previous._idleNext = next;
  next._idlePrev = previous;
  timer._idlePrev = timer;
  timer._idleNext = timer;
}

export function interceptTimeouts(): void {
  adoptInternalTimeouts();
  for (const owner of [globalThis, timers]) {
    intercept(owner, 'setTimeout', (_, args, real) => start(args, false) ?? real(...args));
    intercept(owner, 'setInterval', (_, args, real) => start(args, true) ?? real(...args));
    intercept(owner, 'clearTimeout', clear);
    intercept(owner, 'clearInterval', clear);
  }
  intercept(AbortSignal, 'timeout', (_, [delayMs], real, self) => timeoutSignal(delayMs) ?? real.call(self, delayMs));
}

/**
 * Node.js keeps the timer of such a signal until the signal is collected. A simulated timer refers to its world, and that may refer to
 * the signal, so neither would ever be. This gives undefined for a delay that Node.js refuses.
 */
function timeoutSignal(delayMs: unknown): AbortSignal | undefined {
  if (typeof delayMs !== 'number' || delayMs !== delayMs >>> 0) return undefined;
  const controller = new AbortController();
  const abort = (): void =>
    controller.abort(new DOMException('The operation was aborted due to timeout', 'TimeoutError'));
  start([abort, delayMs], false)?.unref();
  return controller.signal;
}

/** This only saves the detour through a real list. It gives undefined for arguments that Node.js refuses. */
function start([callback, delayMs, ...args]: unknown[], repeats: boolean): Timeout | undefined {
  if (!isCallable(callback)) return undefined;
  const timer = new Timeout(callback, delayMs, args.length > 0 ? args : undefined, repeats, false);
  plan(timer.ref());
  return timer;
}

function clear(process: SimulatedProcess, [given]: unknown[], real: Builtin): void {
  const isNumber = typeof given === 'number' || typeof given === 'string';
  const timer = isNumber ? numbered.get(process)?.timers.get(Number(given)) : given;
  if (timer instanceof Timeout) timer.close();
  else real(timer);
}

/** A timer that is made within a process changes its class while its constructor runs. */
function adoptInternalTimeouts(): void {
  Object.defineProperty(RealTimeout.prototype, '_idleStart', {
    configurable: true,
    set(this: NodeTimeout, value: unknown) {
      if (currentProcess() === undefined) keepAsField(this, value);
      else {
        Object.setPrototypeOf(this, Timeout.prototype);
        Reflect.set(this, '_idleStart', value);
      }
    },
  });
}

function keepAsField(timer: NodeTimeout, value: unknown): void {
  Object.defineProperty(timer, '_idleStart', { value, writable: true, enumerable: true, configurable: true });
}

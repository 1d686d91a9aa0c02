/**
 * `fetch`, `WebSocket` and `EventSource` stay Node's own. They send through undici's global dispatcher, which pools connections and
 * drives all its timeouts by one timer. Neither may be shared, so each simulated process gets a dispatcher of its own.
 */
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import { intercept } from '../intercept.ts';
import { type SimulatedProcess, unsimulated } from '../process.ts';
import { binding } from './bindings.ts';

interface Dispatcher {
  dispatch(...args: unknown[]): unknown;
}

const SOURCE = 'internal/deps/undici/undici';
const SHARED_TIMERS = '= require_timers();';
const MOST_FETCHES_AT_ONCE = 30_000;

const ordinaryTimers = {
  setFastTimeout: (callback: (argument: unknown) => void, ms: number, argument: unknown) =>
    setTimeout(callback, ms, argument).unref(),
  clearFastTimeout: (timer: NodeJS.Timeout) => clearTimeout(timer),
  clearTimeout: (timer: NodeJS.Timeout) => clearTimeout(timer),
};

/** Node.js gives no access to undici's timers. So its own copy of undici is evaluated once more, with ordinary timers in their place. */
function loadDispatcherClass(): (new () => Dispatcher) | undefined {
  const source = binding('natives')[SOURCE];
  if (!source?.includes(SHARED_TIMERS)) return undefined;
  const body = `${source.replaceAll(SHARED_TIMERS, '= ordinaryTimers;')}\nreturn require_agent();`;
  const load = compileFunction(body, ['require', 'module', 'ordinaryTimers'], { filename: `node:${SOURCE}` });
  return load(createRequire(import.meta.url), { exports: {} }, ordinaryTimers);
}

/**
 * Each `fetch` leaves an entry in one buffer of the thread. When that is full, Node.js drops entries in an immediate, so a run would
 * depend on those before it. And if that immediate dies with its process, all further entries are kept for ever.
 */
function keepResourceTimingsFromOverflowing(): void {
  performance.setResourceTimingBufferSize(MOST_FETCHES_AT_ONCE);
  performance.clearResourceTimings();
}

export function interceptFetch(): void {
  let OwnDispatcher: (new () => Dispatcher) | undefined;
  const dispatchers = new WeakMap<SimulatedProcess, Dispatcher>();
  const dispatcherOf = (process: SimulatedProcess): Dispatcher => {
    OwnDispatcher ??= unsimulated(loadDispatcherClass) ?? process.refuse('The fetch of this release of Node.js');
    const dispatcher = dispatchers.get(process) ?? new OwnDispatcher();
    dispatchers.set(process, dispatcher);
    return dispatcher;
  };
  // Node.js loads undici, which makes the global dispatcher, when one of its classes is first asked for.
  void globalThis.Response;
  const shared: Dispatcher | undefined =
    Reflect.get(globalThis, Symbol.for('undici.globalDispatcher.2')) ??
    Reflect.get(globalThis, Symbol.for('undici.globalDispatcher.1'));
  if (shared === undefined) return;
  intercept(shared, 'dispatch', (process, args) => {
    keepResourceTimingsFromOverflowing();
    return dispatcherOf(process).dispatch(...args);
  });
}

/**
 * What a program registers with the whole thread. It would hear other nodes, run on within the user's tests, and keep its world in
 * memory. So it ends with its process.
 */
import asyncHooks from 'node:async_hooks';
import diagnostics from 'node:diagnostics_channel';
import perfHooks from 'node:perf_hooks';
import threads from 'node:worker_threads';
import { type Builtin, intercept, isCallable } from '../intercept.ts';
import { suffixOf } from '../locks.ts';
import { currentProcess, type SimulatedProcess } from '../process.ts';
import { isConfined } from './refusals.ts';

export function interceptSubscriptions(): void {
  const hook: asyncHooks.AsyncHook = Object.getPrototypeOf(asyncHooks.createHook({}));
  intercept(hook, 'enable', (process, args, real, self) => {
    const result = real.apply(self, args);
    endWith(process, () => self.disable());
    return result;
  });
  intercept(perfHooks.PerformanceObserver.prototype, 'observe', (process, args, real, self) => {
    real.apply(self, args);
    endWith(process, () => self.disconnect());
  });
  intercept(perfHooks, 'monitorEventLoopDelay', (process, args, real) => {
    const monitor: { disable(): unknown } = Object(real(...args));
    endWith(process, () => monitor.disable());
    return monitor;
  });
  // Only a driver has the real `process`. `once` leads to `on`.
  for (const name of ['on', 'addListener', 'prependListener'])
    intercept(process, name, (caller, args, real, self) => {
      const result = real.apply(self, args);
      endWith(caller, () => Reflect.apply(self.off, self, args));
      return result;
    });
  interceptDiagnostics();
  interceptBroadcasts();
}

/** The modules of an adapter outlive a scenario, and so does what they register. */
function endWith(process: SimulatedProcess, end: () => void): void {
  if (!isConfined(process)) return;
  if (process.isAlive) process.onEnd(end);
  else end();
}

function interceptDiagnostics(): void {
  // A channel changes its class with its first subscriber.
  const sample = diagnostics.channel(Symbol());
  const ignore = (): void => undefined;
  sample.subscribe(ignore);
  const active: diagnostics.Channel = Object.getPrototypeOf(sample);
  sample.unsubscribe(ignore);

  const filters = new WeakMap<SimulatedProcess, WeakMap<Builtin, Builtin>>();
  const filterOf = (process: SimulatedProcess, listener: Builtin): Builtin => {
    const own = filters.get(process) ?? new WeakMap<Builtin, Builtin>();
    const filter: Builtin = own.get(listener) ?? ((...args) => currentProcess() === process && listener(...args));
    filters.set(process, own.set(listener, filter));
    return filter;
  };
  intercept(active, 'subscribe', (process, [listener], real, channel) => {
    if (!isConfined(process) || !isCallable(listener)) return real.call(channel, listener);
    const filter = filterOf(process, listener);
    real.call(channel, filter);
    return endWith(process, () => channel.unsubscribe(filter));
  });
  intercept(active, 'unsubscribe', (process, [listener], real, channel) =>
    real.call(channel, isConfined(process) && isCallable(listener) ? filterOf(process, listener) : listener),
  );
}

function interceptBroadcasts(): void {
  const BroadcastChannel = new Proxy(threads.BroadcastChannel, {
    construct(real, args, newTarget) {
      const process = currentProcess();
      if (process === undefined || !isConfined(process)) return Reflect.construct(real, args, newTarget);
      const name = String(args[0]);
      const channel: threads.BroadcastChannel = Reflect.construct(real, [name + suffixOf(process)], newTarget);
      endWith(process, () => channel.close());
      return Object.defineProperty(channel, 'name', { value: name });
    },
  });
  for (const owner of [globalThis, threads]) Object.assign(owner, { BroadcastChannel });
}

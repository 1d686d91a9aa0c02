/** Node.js keeps Web Locks for the whole real process. So each simulated one gets names of its own, and its locks are freed at its end. */
import { locks } from 'node:worker_threads';
import { intercept, isCallable } from './intercept.ts';
import { type SimulatedProcess, unsimulated } from './process.ts';

const suffixes = new WeakMap<SimulatedProcess, string>();

/** Makes a name unique to a process. */
export function suffixOf(process: SimulatedProcess): string {
  // Other threads share the locks, so a counter would not do. The suffix is never shown.
  const suffix = suffixes.get(process) ?? ` ${unsimulated(() => crypto.randomUUID())}`;
  suffixes.set(process, suffix);
  return suffix;
}

export function interceptLocks(): void {
  const prototype: object = Object.getPrototypeOf(locks);
  intercept(prototype, 'request', (process, [name, ...rest], real, self) => {
    const callback = rest.pop();
    if (!isCallable(callback)) return real.call(self, name, ...rest, callback);
    const whileAlive = (lock: object | null): unknown => {
      if (!process.isAlive) return undefined;
      const { promise, resolve, reject } = Promise.withResolvers();
      const forget = process.onEnd(() => resolve(undefined));
      const shown = lock && Object.defineProperty(lock, 'name', { value: String(name) });
      void Promise.try(callback, shown).then(resolve, reject).finally(forget);
      return promise;
    };
    const released = real.call(self, `${String(name)}${suffixOf(process)}`, ...rest, whileAlive);
    return Promise.resolve(released).then((result) => (process.isAlive ? result : new Promise(() => undefined)));
  });
  intercept(prototype, 'query', async (process, _, real, self) => {
    const suffix = suffixOf(process);
    const all: Record<'held' | 'pending', { name: string }[]> = Object(await real.call(self));
    const own = (list: readonly { name: string }[]) =>
      list
        .filter(({ name }) => name.endsWith(suffix))
        .map((each) => ({ ...each, name: each.name.slice(0, -suffix.length) }));
    return { held: own(all.held), pending: own(all.pending) };
  });
}

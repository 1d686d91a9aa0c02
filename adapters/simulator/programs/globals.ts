/** Gives each program its own `process` and `console`, and keeps to itself what it sets on `globalThis`. */
import type { Builtin } from '../intercept.ts';
import { currentProcess, type SimulatedProcess, unsimulated } from '../process.ts';
import { ownView } from './ownView.ts';

const realGlobal = globalThis;
const ownGlobals = new WeakMap<SimulatedProcess, object>();
const redirected = new Set<string>();
/** The names that the real global object has only because some program has set them. */
const invented = new Set<PropertyKey>();

/** Some packages keep their state in members of these functions, as GUN keeps its queue of tasks in `setTimeout.turn`. */
const TIMER_FUNCTIONS = ['setTimeout', 'setInterval', 'setImmediate'];

/** From now on, code of this process that names one of `own`, or `globalThis`, gets its own. */
export function giveGlobals(process: SimulatedProcess, own: object): void {
  const view = ownView(realGlobal, own, {
    onWrite: (key) => typeof key === 'string' && redirect(key),
    isHidden: (key) => invented.has(key),
  });
  for (const name of ['globalThis', 'global'])
    Object.defineProperty(own, name, { value: view, writable: true, configurable: true });
  for (const name of TIMER_FUNCTIONS) {
    const value = copyOf(unsimulated(() => Reflect.get(realGlobal, name)));
    Object.defineProperty(own, name, { value, writable: true, configurable: true, enumerable: true });
  }
  for (const name of Object.getOwnPropertyNames(own)) redirect(name);
  ownGlobals.set(process, own);
}

function copyOf(shared: Builtin): Builtin {
  const { prototype: _, ...members } = Object.getOwnPropertyDescriptors(shared);
  return Object.defineProperties((...args: unknown[]) => shared(...args), members);
}

/** A bare name is looked up in the real global object, which therefore has to ask whose code is running. */
export function redirect(name: string): void {
  if (redirected.has(name)) return;
  redirected.add(name);
  const original = Object.getOwnPropertyDescriptor(realGlobal, name);
  if (original?.configurable === false) return;
  if (!(name in realGlobal)) invented.add(name);
  const others = Object.defineProperty({}, name, original ?? { writable: true, configurable: true });
  const ownOfCaller = (): object | undefined => {
    const process = currentProcess();
    return process && ownGlobals.get(process);
  };
  Object.defineProperty(realGlobal, name, {
    configurable: true,
    enumerable: original?.enumerable ?? false,
    get() {
      const own = ownOfCaller();
      return Reflect.get(own !== undefined && Object.hasOwn(own, name) ? own : others, name, realGlobal);
    },
    set(value: unknown) {
      const own = ownOfCaller();
      if (own !== undefined) Reflect.set(own, name, value);
      else if (original?.set !== undefined) original.set.call(realGlobal, value);
      else Reflect.set(others, name, value);
    },
  });
}

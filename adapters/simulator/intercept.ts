/**
 * Replaces builtins, once for each thread and for good. A call is simulated only if it comes from a simulated process. So the user's own
 * process keeps its clock, and a copy of a function always reaches the world of its caller.
 */
import { syncBuiltinESMExports } from 'node:module';
import { currentProcess, type SimulatedProcess } from './process.ts';

/** A builtin whose arguments are not yet checked. */
export type Builtin = (this: unknown, ...args: unknown[]) => unknown;

/** Gets the calling process, which may be dead, the arguments, the real function and the call's `this`. */
export type Fake<Self> = (process: SimulatedProcess, args: unknown[], real: Builtin, self: Self) => unknown;

/** Collects the ways back while `interceptForNow` runs. */
let undoing: DisposableStack | undefined;

/** Within a simulated process, `owner[name](...)` is `fake`. The replacement has the name, length and members of the real function. */
export function intercept<Owner extends object>(owner: Owner, name: PropertyKey, fake: Fake<Owner>): void {
  const real = builtinOf(owner, name);
  function intercepted(this: Owner, ...args: unknown[]): unknown {
    const process = currentProcess();
    return process === undefined ? Reflect.apply(real, this, args) : fake(process, args, real, this);
  }
  const { prototype: _, ...members } = Object.getOwnPropertyDescriptors(real);
  Object.defineProperties(intercepted, members);
  // A member may be an accessor without a setter, or be inherited.
  const original = Object.getOwnPropertyDescriptor(owner, name);
  Object.defineProperty(owner, name, {
    value: intercepted,
    writable: true,
    configurable: true,
    enumerable: original?.enumerable ?? false,
  });
  undoing?.defer(() => {
    if (Reflect.get(owner, name) !== intercepted) return;
    if (original === undefined) Reflect.deleteProperty(owner, name);
    else Object.defineProperty(owner, name, original);
  });
}

/** Makes calls of `intercept` that last only until the result is disposed. Copies that were made meanwhile stay intercepted. */
export function interceptForNow(install: () => void): Disposable {
  const stack = new DisposableStack();
  stack.defer(syncBuiltinESMExports);
  undoing = stack;
  try {
    install();
  } finally {
    undoing = undefined;
  }
  syncBuiltinESMExports();
  return stack;
}

export function builtinOf(owner: object, name: PropertyKey): Builtin {
  const found: unknown = Reflect.get(owner, name);
  if (!isCallable(found)) throw new Error(`this release of Node.js has no ${String(name)} to simulate`);
  return found;
}

export function isCallable(value: unknown): value is Builtin {
  return typeof value === 'function';
}

/** Within a simulated process, reading `owner[name]` gives what `get` returns, and assigning to it calls `set`, if there is one. */
export function interceptProperty(
  owner: object,
  name: PropertyKey,
  get: (process: SimulatedProcess, real: () => unknown) => unknown,
  set?: (process: SimulatedProcess, value: unknown) => void,
): void {
  const original = Object.getOwnPropertyDescriptor(owner, name) ?? {};
  let value: unknown = original.value;
  const read = (self: unknown): unknown => (original.get === undefined ? value : original.get.call(self));
  Object.defineProperty(owner, name, {
    configurable: true,
    enumerable: original.enumerable ?? false,
    get() {
      const process = currentProcess();
      return process === undefined ? read(this) : get(process, () => read(this));
    },
    set(given: unknown) {
      const process = currentProcess();
      if (process !== undefined && set !== undefined) set(process, given);
      else if (original.set === undefined) value = given;
      else original.set.call(this, given);
    },
  });
}

/** Makes a function that does its interceptions when it is first called. Named imports of builtins then see them too. */
export function installer(install: () => void): () => void {
  let isInstalled = false;
  return () => {
    if (isInstalled) return;
    isInstalled = true;
    install();
    syncBuiltinESMExports();
  };
}

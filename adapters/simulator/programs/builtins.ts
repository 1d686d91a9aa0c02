/** The builtin modules as a program sees them. */
import type { SimulatedProcess } from '../process.ts';
import type { Loader } from './modules/loader.ts';
import { ownView } from './ownView.ts';

/** What a program has of its own. */
export interface Owner {
  readonly simulated: SimulatedProcess;
  readonly loader: Loader;
  readonly process: object;
  readonly console: object;
}

/** A program may run in a worker of the kit's, which it must not notice. */
const MAIN_THREAD = { isMainThread: true, parentPort: null, workerData: null, threadId: 0, resourceLimits: {} };

/** Modules that do nothing but reach past the simulation. */
const REFUSED = ['node:ffi', 'node:wasi'];

/** Packages such as graceful-fs patch a builtin, and would otherwise do so again at each start, for all programs. */
export function builtinFor(owner: Owner, url: string, real: object): object {
  if (url === 'node:process') return owner.process;
  if (url === 'node:console') return owner.console;
  if (url === 'node:module') return moduleFor(owner.simulated, owner.loader, real);
  if (REFUSED.includes(url)) owner.simulated.refuse(url);
  if (typeof real === 'function') return real;
  const own = url === 'node:worker_threads' ? { ...MAIN_THREAD } : {};
  // A setter such as that of `http.globalAgent` tells Node.js of the new value.
  const isSetting = (key: PropertyKey): boolean =>
    /^global|^DEFAULT_/.test(String(key)) && Object.getOwnPropertyDescriptor(real, key)?.set !== undefined;
  return ownView(real, own, { staysShared: isSetting });
}

/** `node:module`, whose `createRequire` leads to this loader. */
export function moduleFor(simulated: SimulatedProcess, loader: Loader, real: object): object {
  const own = {
    createRequire: (place: string | URL) => loader.createRequire(place),
    register: () => simulated.refuse('a module hook (module.register)'),
    registerHooks: () => simulated.refuse('a module hook (module.registerHooks)'),
    enableCompileCache: () => ({ status: 3 }),
    syncBuiltinESMExports: () => {},
  };
  const view = ownView(real, own);
  return Object.assign(view, { Module: view });
}

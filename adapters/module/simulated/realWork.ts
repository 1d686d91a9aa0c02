/**
 * Notices what the user's code has begun outside the simulation. Simulated time would outrun that, and make a hang, a timeout or a late
 * repair of it. Node.js has no complete list of such work, so it is followed by its asynchronous resources.
 */
import { AsyncLocalStorage, AsyncResource, asyncWrapProviders, createHook } from 'node:async_hooks';
import type { Replacement } from './globals.ts';

/**
 * The event loop turns while real work is awaited, so the test runner and other scenarios make resources too. Waiting for their requests
 * does no harm, but a handle counts only if the user's code has made it.
 */
const owner = new AsyncLocalStorage<RealWork>();

// Node.js opens these two on first use, which would look as if the call that prints first had begun to wait for a pipe.
void [process.stdout, process.stderr];

/** Only the types of browsers describe it. */
declare const WebAssembly: Record<'compile' | 'instantiate', (...args: unknown[]) => Promise<unknown>>;
const compilers = Object.entries({ compile: WebAssembly.compile, instantiate: WebAssembly.instantiate });

/** A real timer, socket, program or thread. */
interface Handle {
  hasRef(): unknown;
}

export class RealWork {
  /** What ends soon by itself: calls to the file system, cryptography, compression, and the work of native addons. */
  readonly #requests = new Set<number | Promise<unknown>>();
  /** They end soon too, but never call back if they are cleared. */
  readonly #immediates = new Set<Handle>();
  /** What may stay open for ever. */
  readonly #handles = new Set<Handle>();
  /** The handle of a thread does not show that it has exited, but calls back only then. */
  readonly #threads = new Map<number, Handle>();
  readonly #hook = createHook({
    init: (id, type, _trigger, resource) => {
      if (type !== 'TickObject') this.#note(id, type, resource);
    },
    before: (id) => {
      this.#requests.delete(id);
      this.#threads.delete(id);
    },
    // A call that throws on its arguments leaves a request that is never sent, until that is collected as garbage.
    destroy: (id) => void this.#requests.delete(id),
    trackPromises: false,
  });

  /** V8 compiles WebAssembly without a resource, so these two functions must tell of it. */
  readonly replacements = compilers.map(
    ([name, compile]): Replacement => [
      WebAssembly,
      name,
      (...args: unknown[]) => this.#follow(Reflect.apply(compile, WebAssembly, args)),
    ],
  );

  /** Follows what this work begins, until `stopWatching`. */
  watch<T>(work: () => T): T {
    for (const earlier of [this.#requests, this.#immediates, this.#handles, this.#threads]) earlier.clear();
    this.#hook.enable();
    return owner.run(this, work);
  }

  stopWatching(): void {
    this.#hook.disable();
  }

  /** Whether something is under way that will end soon, and can therefore be awaited although no call waits for it. */
  get hasRequests(): boolean {
    return this.#requests.size > 0 || isAnyAlive(this.#immediates);
  }

  get hasHandles(): boolean {
    return isAnyAlive(this.#handles) || this.#threads.values().some((thread) => thread.hasRef());
  }

  get isUnderWay(): boolean {
    return this.hasRequests || this.hasHandles;
  }

  #note(id: number, type: string, resource: object): void {
    if (resource instanceof AsyncResource) return;
    if (isHandle(resource)) this.#noteHandle(id, type, resource);
    else if (type === 'ZLIB') this.#beginsWith('write', id, resource);
    else if (type.endsWith('REQUEST')) this.#beginsWith('run', id, resource);
    else if (type.includes('REQ') || isOfAddon(type)) this.#requests.add(id);
  }

  #noteHandle(id: number, type: string, handle: Handle): void {
    if (owner.getStore() !== this) return;
    if (type === 'WORKER') this.#threads.set(id, handle);
    else if (type === 'Immediate') this.#immediates.add(handle);
    else this.#handles.add(handle);
  }

  /** Synchronous compression and cryptography make the same resources. The first uses another method, and the second answers at once. */
  #beginsWith(method: string, id: number, resource: object): void {
    const real: unknown = Reflect.get(resource, method);
    if (typeof real !== 'function') return;
    Reflect.set(resource, method, (...args: unknown[]): unknown => {
      const result: unknown = Reflect.apply(real, resource, args);
      const hasAnswered = Array.isArray(result);
      if (!hasAnswered) this.#requests.add(id);
      return result;
    });
  }

  #follow(work: Promise<unknown>): Promise<unknown> {
    this.#requests.add(work);
    return work.finally(() => this.#requests.delete(work));
  }
}

function isHandle(resource: object): resource is Handle {
  return 'hasRef' in resource;
}

/** An addon names its resources itself. */
function isOfAddon(type: string): boolean {
  return !(type in asyncWrapProviders);
}

/** Whether one of them would keep the process alive. Timers that are over still have their reference, and are forgotten here. */
function isAnyAlive(handles: Set<Handle>): boolean {
  for (const handle of handles) {
    if ('_destroyed' in handle && handle._destroyed === true) handles.delete(handle);
    else if (handle.hasRef() === true) return true;
  }
  return false;
}

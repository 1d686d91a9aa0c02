/**
 * Notices what the user's code has begun outside the simulation. Simulated time would outrun that, and make a hang, a timeout or a late
 * repair of it. Node.js has no complete list of such work, so it is followed by its asynchronous resources.
 */
import { AsyncResource, asyncWrapProviders, createHook } from 'node:async_hooks';
import { MessagePort } from 'node:worker_threads';
import { realNow } from '../../realTime.ts';
import { type Fake, installer, intercept } from '../../simulator/intercept.ts';
import { binding } from '../../simulator/network/bindings.ts';
import { currentProcess, type SimulatedProcess, unsimulated } from '../../simulator/process.ts';

/** How long after a message to a thread or program its reply is expected. */
const REPLY_PATIENCE_MS = 5_000;

// Node.js opens these two on first use, which would look as if the call that prints first had begun to wait for a pipe.
void [process.stdout, process.stderr];

/** When each process has last sent something out of the simulation, in the call that is under way. */
const sentAtMs = new WeakMap<SimulatedProcess, number>();

const noteSending: Fake<object> = (process, args, real, self) => {
  const descriptor = Reflect.get(self, 'fd');
  if (descriptor !== 1 && descriptor !== 2) sentAtMs.set(process, realNow());
  return real.apply(self, args);
};

const interceptSending = installer(() => {
  intercept(MessagePort.prototype, 'postMessage', noteSending);
  intercept(Atomics, 'notify', noteSending);
  for (const { prototype } of [binding('pipe_wrap').Pipe, binding('tcp_wrap').TCP])
    for (const name of ['writeBuffer', 'writev', 'writeUtf8String', 'writeLatin1String'])
      intercept(prototype, name, noteSending);
  // A test runner gathers what is printed with timers and messages of its own, which are no work of the system's.
  for (const name of ['log', 'info', 'debug', 'warn', 'error'])
    intercept(console, name, (_, args, real, self) => unsimulated(() => real.apply(self, args)));
});

/** A real program or thread, or a pipe to a program. */
interface Handle {
  hasRef(): unknown;
}

const lastingWork = new Set(['WORKER', 'PROCESSWRAP', 'PIPEWRAP']);

export class RealWork {
  readonly #process: SimulatedProcess;
  /** What ends soon by itself: calls to the file system, and the work of native addons. */
  readonly #requests = new Set<number>();
  /** What may stay open for ever. */
  readonly #handles = new Set<Handle>();
  /** The handle of a thread does not show that it has exited, but calls back only then. */
  readonly #threads = new Map<number, Handle>();
  readonly #beginnings = createHook({
    init: (id, type, _trigger, resource) => {
      if (type !== 'TickObject' && type !== 'Immediate' && type !== 'Timeout') this.#note(id, type, resource);
    },
    trackPromises: false,
  });
  /** This slows every callback down, so it is on only once there is real work. */
  readonly #endings = createHook({
    before: (id) => {
      this.#requests.delete(id);
      this.#threads.delete(id);
    },
    // A call that throws on its arguments leaves a request that is never sent, until that is collected as garbage.
    destroy: (id) => void this.#requests.delete(id),
    trackPromises: false,
  });

  constructor(process: SimulatedProcess) {
    interceptSending();
    this.#process = process;
  }

  /** Follows what begins from now on, until `stopWatching`. */
  watch(): void {
    for (const earlier of [this.#requests, this.#handles, this.#threads]) if (earlier.size > 0) earlier.clear();
    sentAtMs.delete(this.#process);
    this.#beginnings.enable();
  }

  stopWatching(): void {
    this.#beginnings.disable();
    this.#endings.disable();
  }

  /** Whether something is under way that will end soon, and can therefore be awaited although no call waits for it. */
  get hasRequests(): boolean {
    return this.#requests.size > 0;
  }

  get hasHandles(): boolean {
    if (this.#handles.size + this.#threads.size === 0) return false;
    return [...this.#handles, ...this.#threads.values()].some((handle) => handle.hasRef() === true);
  }

  get isUnderWay(): boolean {
    return this.hasRequests || this.hasHandles;
  }

  /** Whether a thread or program that was there before has just been sent something. Nobody can tell whether it will reply. */
  get mayGetReply(): boolean {
    const sentMs = sentAtMs.get(this.#process);
    return sentMs !== undefined && realNow() < sentMs + REPLY_PATIENCE_MS;
  }

  #note(id: number, type: string, resource: object): void {
    if (resource instanceof AsyncResource) return;
    if (isHandle(resource)) this.#noteHandle(id, type, resource);
    else if (type.endsWith('REQUEST')) this.#noteJob(id, resource);
    else if (type.includes('REQ') || isOfAddon(type)) this.#noteRequest(id);
  }

  #noteRequest(id: number): void {
    this.#requests.add(id);
    this.#endings.enable();
  }

  /** The test runner and other scenarios make resources too. Waiting for their requests does no harm, but for their handles it would. */
  #noteHandle(id: number, type: string, handle: Handle): void {
    if (currentProcess() !== this.#process || !lastingWork.has(type)) return;
    if (type === 'WORKER') this.#threads.set(id, handle);
    else this.#handles.add(handle);
    this.#endings.enable();
  }

  /** This is for copies of the functions of `node:crypto` that are older than the simulator. The synchronous ones answer at once. */
  #noteJob(id: number, resource: object): void {
    const real: unknown = Reflect.get(resource, 'run');
    if (typeof real !== 'function') return;
    Reflect.set(resource, 'run', (...args: unknown[]): unknown => {
      const result: unknown = Reflect.apply(real, resource, args);
      const hasAnswered = Array.isArray(result);
      if (!hasAnswered) this.#noteRequest(id);
      return result;
    });
  }
}

function isHandle(resource: object): resource is Handle {
  return 'hasRef' in resource;
}

/** An addon names its resources itself. */
function isOfAddon(type: string): boolean {
  return !(type in asyncWrapProviders);
}

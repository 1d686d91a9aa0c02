/** Runs worlds in worker threads, which keep a program's endless loop or its use of memory away from the user's process. */

import { Worker } from 'node:worker_threads';
import { TargetError } from '../../../../adapters/adapter.ts';
import { type Noted, note } from '../../../../adapters/secrets/known.ts';
import { messageOf } from '../../../../fixtures/errors.ts';
import { durations } from '../../../host/durations.ts';
import type { DriverFile } from '../../drivers/channel.ts';
import { endlessLoop } from './loopGuard.ts';
import type { Description, PlayOrder, PlayResult, Simulation, WorldOpening } from './orders.ts';
import { placeOf } from './stuckPlace.ts';

/** What a thread is started with. */
export interface ThreadData {
  readonly file: DriverFile;
  /** The thread counts up here for as long as its event loop turns. */
  readonly pulse: Int32Array;
}

/** What a thread is asked. */
export type ThreadRequest = readonly ['describe', WorldOpening] | readonly ['play', PlayOrder];

/** What it sends. */
export type ThreadReply = readonly ['secret', Noted] | readonly ['result', never] | readonly ['error', unknown];

/** How often a thread shows that it is alive, and how often that is looked at. */
export const PULSE_MS = 250;

/** The kit's own modules must be the built ones, since a thread does not get the loader that sources need. */
function threadFile(): URL {
  const { url } = import.meta;
  const folder = url.endsWith('.ts') ? '../../../../dist/extensions/systems' : '../..';
  return new URL(`${folder}/loading/worldThread.js`, url);
}

/** One thread, with the driver of a file. */
export class SimulationThread implements Simulation {
  readonly #worker: Worker;
  readonly #pulse = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));
  #pending: PromiseWithResolvers<never> | undefined;
  #end: TargetError | undefined;

  constructor(file: DriverFile) {
    const workerData: ThreadData = { file, pulse: this.#pulse };
    // What a driver prints must not get into a JSON document.
    this.#worker = new Worker(threadFile(), { workerData, stdout: true, execArgv: [] })
      .on('message', (reply: ThreadReply) => this.#take(reply))
      .on('error', (error) => this.#fail(`the simulation has broken off: ${messageOf(error)}`))
      .on('exit', () => this.#fail('the simulation has ended'));
    this.#worker.stdout.pipe(process.stderr, { end: false });
  }

  describe(opening: WorldOpening): Promise<Description> {
    return this.#request(['describe', opening]);
  }

  play(order: PlayOrder): Promise<PlayResult> {
    return this.#request(['play', order]);
  }

  async close(): Promise<void> {
    await this.#worker.terminate();
  }

  async #request(request: ThreadRequest): Promise<never> {
    if (this.#end !== undefined) throw this.#end;
    this.#pending = Promise.withResolvers();
    this.#worker.postMessage(request);
    using _watching = this.#watch();
    return await this.#pending.promise;
  }

  /** Only processor time counts, since a busy machine may leave the thread waiting for any time. */
  #watch(): Disposable {
    const { endlessMs } = durations.simulation;
    let last = { count: -1, usedMs: 0 };
    const look = async (): Promise<void> => {
      const { user, system } = await this.#worker.cpuUsage();
      const now = { count: Atomics.load(this.#pulse, 0), usedMs: (user + system) / 1000 };
      if (now.count !== last.count) last = now;
      if (now.usedMs - last.usedMs < endlessMs) return;
      clearInterval(timer);
      this.#fail(endlessLoop(await placeOf(this.#worker)));
      await this.close();
    };
    // A thread that has just ended has no processor time to ask for.
    const timer = setInterval(() => look().catch(() => undefined), PULSE_MS);
    return { [Symbol.dispose]: () => clearInterval(timer) };
  }

  #take([type, content]: ThreadReply): void {
    if (type === 'secret') note(content);
    else if (type === 'result') this.#pending?.resolve(content);
    else this.#pending?.reject(content);
  }

  #fail(message: string): void {
    this.#end ??= new TargetError('unable', message);
    this.#pending?.reject(this.#end);
  }
}

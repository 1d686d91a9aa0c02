/** A driver that runs in namespaces, as the kit outside sees it. */

import type { ChildProcess } from 'node:child_process';
import { chmodSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { note } from '../../../adapters/secrets/known.ts';
import { durations } from '../../host/durations.ts';
import { unshareArguments } from '../../host/network/namespaces.ts';
import { Guard, moduleFile } from '../../host/processes/guard.ts';
import { endOf } from '../../host/processes/output.ts';
import { type Exit, Scope } from '../../host/processes/scope.ts';
import { DriverError, within } from '../history/run.ts';
import { batching, type DriverFile, type DriverService, type Notice, type ServiceCall } from './channel.ts';
import type { Members, Wanted } from './supply.ts';

interface Pending {
  readonly name: string;
  resolve(value: unknown): void;
  reject(error: Error): void;
}

/** Loading a driver takes longer than starting many a cluster, so a process serves one system after the other. */
class DriverProcess {
  exits: readonly Exit[] = [];
  readonly #guard: Guard;
  readonly #child: ChildProcess;
  readonly #pending = new Map<number, Pending>();
  // A failure to send means that the process has ended, which `exit` tells better.
  readonly #send = batching<ServiceCall>((requests) => this.#child.send(requests, () => {}));
  #lastId = 0;
  #end: string | undefined;
  #idle: NodeJS.Timeout | undefined;

  constructor() {
    const args = unshareArguments([process.execPath, moduleFile('../loading/driverProcess', import.meta.url)]);
    const folder = mkdtempSync(join(tmpdir(), 'tabletproof-'));
    // Unprivileged servers pass through it.
    chmodSync(folder, 0o711);
    this.#guard = new Guard(folder);
    const env = { ...process.env, TMPDIR: folder };
    this.#child = this.#guard
      .spawn('unshare', args, ['ignore', 2, 2, 'ipc'], { env, serialization: 'advanced' })
      .on('message', (notices: readonly Notice[]) => notices.forEach(this.#take))
      .on('error', ({ message }) => this.#fail(`could not be started (${message})`))
      .on('exit', () => this.#fail(endOf(this.#child)));
    // The kit waits for each call with a timer.
    this.#child.unref();
    this.#child.channel?.unref();
  }

  request<Name extends keyof DriverService>(
    method: Name,
    ...args: Parameters<DriverService[Name]>
  ): ReturnType<DriverService[Name]>;
  request(method: keyof DriverService, ...args: unknown[]): Promise<unknown> {
    return new Promise((resolve, reject) => {
      this.#pending.set(++this.#lastId, { name: method === 'call' ? String(args[0]) : method, resolve, reject });
      if (this.#end === undefined) this.#send([this.#lastId, method, args]);
      else this.#fail(this.#end);
    });
  }

  /** Ends its system, and waits a while for the next. */
  async release(): Promise<void> {
    const outcome = await within(durations.runner.releaseMs, () => this.request('release'));
    if (outcome.is === 'answered') this.#idle = setTimeout(() => this.#close(), durations.runner.idleMs).unref();
    else await this.#close();
  }

  /** Takes a released process for the next system. False if it has ended. */
  reuse(): boolean {
    clearTimeout(this.#idle);
    this.#idle = undefined;
    this.#pending.clear();
    return this.#end === undefined;
  }

  readonly #take = (notice: Notice): void => {
    if (notice[0] === 'result' || notice[0] === 'error') {
      const pending = this.#pending.get(notice[1]);
      this.#pending.delete(notice[1]);
      if (notice[0] === 'result') pending?.resolve(notice[2]);
      else pending?.reject(new Error(notice[2]));
    } else if (notice[0] === 'exits') this.exits = notice[1];
    else if (notice[0] === 'secret') note(notice[1]);
    else if (this.#idle === undefined) process.emit('uncaughtException', new Error(notice[1]));
  };

  #fail(how: string): void {
    this.#end ??= how;
    for (const { name, reject } of this.#pending.values())
      reject(new DriverError(name, `got no answer: its process ${this.#end}`));
    this.#pending.clear();
  }

  #close(): Promise<void> {
    this.#fail('was closed');
    return this.#guard.close();
  }
}

/** Opens systems with the wanted faults. Those that are open at once have namespaces of their own, and so their own ports. */
export function isolatedSystem(file: DriverFile, wanted: Wanted): (...size: [number?]) => Promise<Members> {
  const released: DriverProcess[] = [];
  return async (...size) => {
    let [child, closing]: [DriverProcess?, Promise<void>?] = [];
    const close = (): Promise<void> => {
      const own = child;
      child = undefined;
      closing ??= own?.release().then(() => void released.push(own));
      return closing ?? Promise.resolve();
    };
    Scope.adopt({ close, exits: () => child?.exits ?? [], logs: async () => child?.request('logs') ?? [] });
    const last = released.pop();
    child = last?.reuse() ? last : new DriverProcess();
    const { values, methods } = await child.request('open', file, wanted, ...size);
    const call = (method: string, ...args: unknown[]) =>
      child?.request('call', method, ...args) ?? Promise.reject(new Error('the system has been closed'));
    return { ...values, ...Object.fromEntries(methods.map((method) => [method, call.bind(null, method)])) };
  };
}

import { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { Socket } from 'node:net';

/** What ends by itself, without a timer. */
const requests = /^(Immediate|FSReq|FileHandleCloseReq|GetAddrInfo|ConnectWrap)/;

/**
 * Tells whether this thread has anything left to do but wait for timers. It counts bytes and programs, and asks no clock, so the answer is
 * the same on every machine. Both ends of each connection that this thread makes must be in it.
 */
export class WorkUnderWay {
  readonly #programs = new Set<ChildProcess>();
  /** Each socket that has connected, and the one that has accepted it. */
  readonly #peers = new Map<Socket, Socket | undefined>();
  readonly #listeners: Readonly<Record<string, (message: unknown) => void>> = {
    child_process: (message) => this.#started(memberOf(message, ChildProcess)),
    'net.client.socket': (message) => this.#connects(memberOf(message, Socket)),
    'net.server.socket': (message) => this.#accepted(memberOf(message, Socket)),
  };
  readonly #onRequest: () => void;

  /** @param onRequest is called whenever a server of this thread has read something */
  constructor(onRequest: () => void) {
    this.#onRequest = onRequest;
    for (const [name, listener] of Object.entries(this.#listeners)) subscribe(name, listener);
  }

  isIdle(): boolean {
    if (this.#programs.size > 0 || process.getActiveResourcesInfo().some((kind) => requests.test(kind))) return false;
    return [...this.#peers].every(([client, server]) => server !== undefined && isSettled(client, server));
  }

  end(): void {
    for (const [name, listener] of Object.entries(this.#listeners)) unsubscribe(name, listener);
  }

  #started(program: ChildProcess): void {
    this.#programs.add(program);
    program.once('close', () => this.#programs.delete(program));
  }

  #connects(client: Socket): void {
    this.#peers.set(client, undefined);
    client.once('close', () => {
      const server = this.#peers.get(client);
      if (server === undefined || server.closed) this.#peers.delete(client);
      else server.once('close', () => this.#peers.delete(client));
    });
  }

  #accepted(server: Socket): void {
    server.on('data', this.#onRequest);
    for (const [client, known] of this.#peers)
      if (known === undefined && client.localPort === server.remotePort) this.#peers.set(client, server);
  }
}

/** Neither is about to close, and each has read all that the other has written. */
function isSettled(one: Socket, other: Socket): boolean {
  return one.writable && other.writable && one.bytesWritten === other.bytesRead && other.bytesWritten === one.bytesRead;
}

function memberOf<T>(message: unknown, kind: abstract new (...args: never[]) => T): T {
  const found = Object.values(message ?? {}).find((member) => member instanceof kind);
  if (!(found instanceof kind)) throw new TypeError(`Node.js has announced no ${kind.name}`);
  return found;
}

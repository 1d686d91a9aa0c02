import { Duplex } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import type { Address, Network } from '../wire/network.ts';

/** A connection, and all that the other side has written to it. */
export interface MemoryConnection {
  readonly connection: Duplex;
  readonly written: Buffer[];
}

/** A connection of which a test is the other side. */
export function newLine(onWrite: (bytes: Buffer, connection: Duplex) => void = () => undefined): MemoryConnection {
  const written: Buffer[] = [];
  const connection: Duplex = new Duplex({
    read: () => undefined,
    write: (bytes: Buffer, _, done) => {
      written.push(bytes);
      onWrite(bytes, connection);
      done();
    },
  });
  return { connection, written };
}

/** Lets all happen that waits for no more than a millisecond. */
export async function settled(): Promise<void> {
  // What has just been sent begins its own wait only during the first of these.
  await wait(1);
  await wait(1);
}

/** A network without sockets, in which a test is the frontend. */
export class MemoryNetwork implements Network {
  readonly #ports: number[];
  readonly #answer: (call: Buffer) => Buffer;
  readonly #servers = new Map<string, { readonly serve: (connection: Duplex) => void; readonly signal: AbortSignal }>();

  /**
   * @param ports handed out as free ones
   * @param answer what the frontend answers to a call
   */
  constructor(ports: readonly number[], answer: (call: Buffer) => Buffer) {
    this.#ports = [...ports];
    this.#answer = answer;
  }

  async listen({ host, port }: Address, serve: (connection: Duplex) => void, signal: AbortSignal): Promise<number> {
    const bound = port || (this.#ports.shift() ?? 0);
    this.#servers.set(`${host}:${bound}`, { serve, signal });
    return bound;
  }

  connect(): Duplex {
    return newLine((call, connection) => connection.push(this.#answer(call))).connection;
  }

  /** Connects to a backend; undefined when nothing listens there. */
  reach({ host, port }: Address): MemoryConnection | undefined {
    const server = this.#servers.get(`${host}:${port}`);
    if (server === undefined || server.signal.aborted) return undefined;
    const line = newLine();
    server.serve(line.connection);
    return line;
  }
}

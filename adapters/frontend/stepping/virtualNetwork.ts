import { Duplex } from 'node:stream';
import type { Address, Network } from '../wire/network.ts';

const FIRST_PORT = 9_000;

/** The network of one scenario. Each call has a connection of its own, and takes no time. */
export class VirtualNetwork implements Network {
  readonly #servers = new Map<string, (connection: Duplex) => void>();
  readonly #callFrontend: (request: Buffer) => Promise<Buffer>;
  #ports = 0;

  constructor(callFrontend: (request: Buffer) => Promise<Buffer>) {
    this.#callFrontend = callFrontend;
  }

  async listen(at: Address, serve: (connection: Duplex) => void, signal: AbortSignal): Promise<number> {
    this.#ports += 1;
    const port = at.port || FIRST_PORT + this.#ports;
    this.#servers.set(`${at.host}:${port}`, serve);
    signal.addEventListener('abort', () => this.#servers.delete(`${at.host}:${port}`));
    return port;
  }

  connect(): Duplex {
    const connection: Duplex = writingTo((request) =>
      this.#callFrontend(request).then(
        (reply) => connection.push(reply),
        (error: Error) => connection.destroy(error),
      ),
    );
    return connection;
  }

  /**
   * Hands a request of the frontend to a backend. An empty one only asks whether the port is open.
   * @param answer gets the reply, or nothing if the connection is refused or ended
   */
  deliver(address: string, request: Buffer, answer: (reply?: Buffer) => void): void {
    const serve = this.#servers.get(address);
    if (serve === undefined || request.length === 0) {
      answer(serve && request);
      return;
    }
    const connection = writingTo(answer).on('close', answer).on('finish', answer);
    serve(connection);
    connection.push(request);
  }
}

/** Backends write each message as a whole. */
function writingTo(take: (message: Buffer) => unknown): Duplex {
  return new Duplex({
    read: () => undefined,
    write: (message: Buffer, _, done) => {
      take(message);
      done();
    },
  });
}

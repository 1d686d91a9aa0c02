import type { Duplex } from 'node:stream';
import type { Address, Network } from '../wire/network.ts';
import { VirtualConnection } from './virtualConnection.ts';

const FIRST_PORT = 9_000;

/** The network of one scenario. Each call has a connection of its own, and takes no time. */
export class VirtualNetwork implements Network {
  readonly #servers = new Map<string, (connection: Duplex) => void>();
  readonly #callFrontend: (request: Buffer) => Promise<Buffer>;
  /** The requests of the frontend's last turn. Backends read them after its replies, and after their own timers. */
  readonly #unread: (() => void)[] = [];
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
    const connection: VirtualConnection = new VirtualConnection((request) =>
      this.#callFrontend(request).then(
        (reply) => connection.receive(reply),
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
    const connection = new VirtualConnection(answer).on('close', answer).on('finish', answer);
    serve(connection);
    if (this.#unread.push(() => connection.receive(request)) === 1) process.nextTick(() => this.#readAll());
  }

  #readAll(): void {
    for (const read of this.#unread.splice(0)) read();
  }
}

import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import type { Duplex } from 'node:stream';

/** Where something listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

/** How the backends reach the frontend and are reached by it. */
export interface Network {
  /**
   * Takes connections until the signal comes, which also destroys those that are open.
   * @param at a port of 0 asks for a free one
   * @returns the port
   */
  listen(at: Address, serve: (connection: Duplex) => void, signal: AbortSignal): Promise<number>;
  /** Opens a connection from an address of this machine. */
  connect(to: Address, from: string): Duplex;
}

/** A frontend pools a few hundred connections to a port at most. */
const MOST_CONNECTIONS = 1_024;

/** The network of this process. */
export const tcp: Network = {
  listen: async (at, serve, signal) => {
    const open = new Set<Socket>();
    const server = createServer({ noDelay: true }, (socket) => {
      open.add(socket);
      serve(socket.on('close', () => open.delete(socket)));
    });
    server.maxConnections = MOST_CONNECTIONS;
    signal.addEventListener('abort', () => {
      server.close();
      for (const socket of open) socket.destroy();
    });
    await once(server.listen(at), 'listening');
    const bound = server.address();
    return typeof bound === 'object' && bound !== null ? bound.port : at.port;
  },
  connect: (to, localAddress) => connect({ ...to, localAddress, noDelay: true }),
};

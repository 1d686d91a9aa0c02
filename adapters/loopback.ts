import type { Server } from 'node:http';
import { isIPv4, type Server as TcpServer } from 'node:net';

/**
 * Binds a server to the loopback, or to another address.
 * @param port 0 for a free one
 * @returns the port that was bound
 */
export function listen(server: TcpServer, port: number, host = '127.0.0.1'): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen({ host, port }, () => {
      server.off('error', reject);
      server.on('error', ignoreFailedAccept);
      const address = server.address();
      resolve(address === null || typeof address === 'string' ? port : address.port);
    });
  });
}

/** Stops a server at once: whatever waits is aborted, every connection ends. */
export function closeServer(server: Server, closing: AbortController): Promise<void> {
  closing.abort();
  return new Promise((resolve) => {
    server.close(() => resolve());
    server.closeAllConnections();
  });
}

/** A connection that could not be accepted is the loss of one client, which tries again. */
function ignoreFailedAccept(): void {}

/** Whether a host is this machine itself, so that nobody can be on the way to it. */
export function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || (isIPv4(host) && host.startsWith('127.'));
}

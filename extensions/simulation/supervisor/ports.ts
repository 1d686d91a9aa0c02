import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';

/** Below the ports that the system hands out, of which any connection could take one before the frontend binds it. */
const range = { from: 20_000, below: 32_000 };

/** The ports of a frontend, and that at which it finds its object store. */
export type Ports = Readonly<
  Record<'query' | 'http' | 'rpc' | 'editLog' | 'debugger' | 'starManager' | 'store', number>
>;

/** Ports on which nothing listens now. */
export async function freePorts(): Promise<Ports> {
  for (;;) {
    const first = randomInt(range.from, range.below);
    const usual = { query: first, http: first + 1, rpc: first + 2, editLog: first + 3, debugger: first + 4 };
    const ports = { ...usual, starManager: first + 5, store: first + 6 };
    if ((await Promise.all(Object.values(ports).map(isFree))).every(Boolean)) return ports;
  }
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve, reject) => {
    const server = createServer();
    server.on('error', (error: NodeJS.ErrnoException) =>
      error.code === 'EADDRINUSE' ? resolve(false) : reject(error),
    );
    server.listen(port, () => server.close(() => resolve(true)));
  });
}

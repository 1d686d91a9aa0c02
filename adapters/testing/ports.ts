import { randomInt } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';

/** Below the ports that the system gives to connections and to `listen(0)`, and below those of frontends. */
const range = { from: 10_000, below: 20_000 };

/** A TCP port on which nothing listens, and which no other test takes while this process lives. */
export async function reservedPort(): Promise<number> {
  for (;;) {
    const port = randomInt(range.from, range.below);
    if ((await reserve(port)) && (await isFree(port))) return port;
  }
}

/** The UDP port of the same number is the lock: all processes see it, and the system releases it. */
function reserve(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const lock = createSocket('udp4').unref();
    lock.once('error', () => lock.close(() => resolve(false)));
    lock.bind(port, '127.0.0.1', () => resolve(true));
  });
}

function isFree(port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer().once('error', () => resolve(false));
    server.listen(port, '127.0.0.1', () => server.close(() => resolve(true)));
  });
}

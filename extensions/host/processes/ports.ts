import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { listen } from '../../../adapters/loopback.ts';

/** Below the ephemeral ports, of which any connection could take one while its node is down, and above all that `fetch` refuses. */
const [FIRST, COUNT] = [10_100, 21_900];

/** Ports are given in turn, since that of a stopped node looks free. */
let offset = randomInt(COUNT);

/** A free port on 127.0.0.1 for each name. */
export async function ports<const Name extends string>(names: readonly Name[]): Promise<Record<Name, number>>;
export async function ports(names: readonly string[]): Promise<Record<string, number>> {
  return Object.fromEntries(await Promise.all(names.map(async (name) => [name, await freePort()])));
}

async function freePort(): Promise<number> {
  for (let tried = 0; tried < COUNT; tried += 1) {
    offset = (offset + 1) % COUNT;
    const server = createServer();
    const port = await listen(server, FIRST + offset).catch(() => undefined);
    if (port !== undefined) return new Promise((resolve) => server.close(() => resolve(port)));
  }
  throw new Error('no port on 127.0.0.1 can be bound; is the loopback interface up?');
}

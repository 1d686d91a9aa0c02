import { randomInt } from 'node:crypto';
import { createServer } from 'node:net';
import { listen } from '../../../adapters/loopback.ts';
import { currentProcess } from '../../../adapters/simulator/process.ts';
import type { World } from '../../../adapters/simulator/world.ts';

/** Below the ephemeral ports, of which any connection could take one while its node is down, and above all that `fetch` refuses. */
const [FIRST, COUNT] = [10_100, 21_900];

/** Ports are given in turn, since that of a stopped node looks free. */
const onThisMachine = { offset: randomInt(COUNT) };
/** Each simulated world begins with the same ports, so that its run can be repeated. */
const inWorlds = new WeakMap<World, { offset: number }>();

/** A free port on 127.0.0.1 for each name. */
export async function ports<const Name extends string>(names: readonly Name[]): Promise<Record<Name, number>>;
export async function ports(names: readonly string[]): Promise<Record<string, number>> {
  return Object.fromEntries(await Promise.all(names.map(async (name) => [name, await freePort()])));
}

async function freePort(): Promise<number> {
  const world = currentProcess()?.world;
  const turn = world === undefined ? onThisMachine : (inWorlds.get(world) ?? { offset: 0 });
  if (world !== undefined) inWorlds.set(world, turn);
  for (let tried = 0; tried < COUNT; tried += 1) {
    turn.offset = (turn.offset + 1) % COUNT;
    const server = createServer();
    const port = await listen(server, FIRST + turn.offset).catch(() => undefined);
    if (port !== undefined) return new Promise((resolve) => server.close(() => resolve(port)));
  }
  throw new Error('no port on 127.0.0.1 can be bound; is the loopback interface up?');
}

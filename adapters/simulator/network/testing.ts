import type { Server } from 'node:net';
import { listen } from '../../loopback.ts';
import { installSimulator } from '../install.ts';
import { SimulatedProcess } from '../process.ts';
import { World, type WorldOptions } from '../world.ts';
import { networkOf } from './network.ts';

/** A world with a process on each of the nodes `a` and `b`, which ends with the test's `using`. */
export function twoNodes(options: Partial<WorldOptions> = {}) {
  installSimulator();
  const world = new World({ seed: 1, ...options });
  const network = networkOf(world);
  return {
    world,
    network,
    links: network.links,
    a: new SimulatedProcess(world, 'a'),
    b: new SimulatedProcess(world, 'b'),
    /** Runs the world until this work of a process is done. */
    on: <T>(process: SimulatedProcess, work: () => Promise<T>): Promise<T> => world.run(process.run(work)),
    [Symbol.dispose]: () => world.end(),
  };
}

/** Listens on a free port of the loopback while `work` runs. */
export async function serving<T>(server: Server, work: (port: number) => Promise<T>): Promise<T> {
  const port = await listen(server, 0);
  try {
    return await work(port);
  } finally {
    await new Promise((resolve) => server.close(resolve));
  }
}

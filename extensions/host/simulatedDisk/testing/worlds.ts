/** A world with simulated files, for the tests of this folder. */

import { onTestFinished } from 'vitest';
import { installSimulator } from '../../../../adapters/simulator/install.ts';
import { SimulatedProcess } from '../../../../adapters/simulator/process.ts';
import { World, type WorldOptions } from '../../../../adapters/simulator/world.ts';
import { simulateFiles } from '../index.ts';

export function worldWithFiles(options: WorldOptions = { seed: 1 }) {
  installSimulator();
  const world = new World(options);
  const tree = simulateFiles(world);
  onTestFinished(() => world.end());
  const start = (): SimulatedProcess => new SimulatedProcess(world, 'a');
  /** Runs a program to its end in a process of its own. */
  const run = <Result>(program: () => Result): Promise<Awaited<Result>> =>
    world.run(start().run(() => Promise.try(program)));
  return { world, tree, start, run };
}

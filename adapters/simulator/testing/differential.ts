/** Runs generated programs on Node.js itself and in a world, and expects both to tell the same. */
import * as fc from 'fast-check';
import { expect } from 'vitest';
import { effort, testSeed } from '../../testing/effort.ts';
import { installSimulator } from '../install.ts';
import { SimulatedProcess } from '../process.ts';
import { World } from '../world.ts';

/** Order is compared only within a lane, so a lane holds what Node.js is sure to keep in order. Of an error, the stack does not count. */
export type Log = (lane: string, value: unknown) => void;

export interface Comparison {
  /** Adds the network or the files to a world, before anything runs in it. */
  readonly prepare?: (world: World) => void;
  readonly runs?: number;
}

/** What this work comes to within a process of a new world. */
export async function simulated<T>(
  work: (process: SimulatedProcess) => T | Promise<T>,
  seed = testSeed,
  prepare?: Comparison['prepare'],
): Promise<T> {
  installSimulator();
  const world = new World({ seed });
  try {
    prepare?.(world);
    const process = new SimulatedProcess(world, 'a');
    const answer = new Promise<T>((resolve) => process.schedule(0, () => resolve(Promise.try(work, process))));
    return await world.run(answer, { ms: 3_600_000 });
  } finally {
    world.end();
  }
}

export async function expectAsOnNode<Input>(
  inputs: fc.Arbitrary<Input>,
  program: (input: Input, log: Log) => Promise<void>,
  { prepare, runs = 50 }: Comparison = {},
): Promise<void> {
  const property = fc.asyncProperty(inputs, fc.nat(), async (input, seed) => {
    const real = await told((log) => program(input, log));
    expect(await simulated(() => told((log) => program(input, log)), seed, prepare)).toEqual(real);
  });
  await fc.assert(property, { seed: testSeed, numRuns: runs * effort });
}

async function told(program: (log: Log) => Promise<void>): Promise<Record<string, unknown[]>> {
  const lanes: Record<string, unknown[]> = {};
  const log: Log = (lane, value) => {
    lanes[lane] = [...(lanes[lane] ?? []), value instanceof Error ? described(value) : value];
  };
  await program(log).catch((error: unknown) => log('thrown', error));
  return { ...lanes };
}

function described(error: Error): object {
  const cause = error.cause instanceof Error ? described(error.cause) : error.cause;
  return { name: error.name, message: error.message, code: Reflect.get(error, 'code'), cause };
}

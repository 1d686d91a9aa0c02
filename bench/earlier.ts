import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { Tinypool } from 'tinypool';
import { UsageError } from '../cli/errors.ts';
import type { Turn } from './cloneThread.ts';
import { type Duel, duel } from './duel.ts';
import type { Variant } from './variant.ts';

const thisClone = fileURLToPath(new URL(import.meta.url.endsWith('.ts') ? '..' : '../..', import.meta.url));

/**
 * Measures the campaign against that of another commit. They take turns in this process, but each in a thread of its own: on one
 * heap, each would pay for the garbage of the other.
 *
 * @param clone a clone of this repository in which `npm ci && npm run build` was run.
 */
export async function againstEarlier(clone: string, profile: string, rounds: number, seed: number): Promise<Duel> {
  if (!existsSync(resolve(clone, 'dist/bench')))
    throw new UsageError(`--against: run \`npm run build\` in ${clone} first`);
  const own = inThread('campaign', thisClone, profile);
  const earlier = inThread('earlier campaign', clone, profile);
  try {
    return await duel(own, earlier, rounds, seed);
  } finally {
    await Promise.all([own.close(), earlier.close()]);
  }
}

function inThread(name: string, clone: string, profile: string): Variant & { close(): Promise<void> } {
  const filename = pathToFileURL(resolve(thisClone, 'dist/bench/cloneThread.js')).href;
  const pool = new Tinypool({ filename, name: 'takeTurn', minThreads: 1, maxThreads: 1 });
  return {
    name,
    run: (seed, limit) => pool.run({ clone, profile, seed, limit } satisfies Turn),
    close: () => pool.destroy(),
  };
}

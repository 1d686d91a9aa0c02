import { realpathSync, rmSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { effort, testSeed } from '../../../adapters/testing/effort.ts';
import { contentsOf, play, prepare, programs, type Step } from './testing/drawnPrograms.ts';
import { worldWithFiles } from './testing/worlds.ts';

/** The program runs on a disk of its own, then over real files, which it must leave alone, and last on those. */
async function compare(program: readonly Step[]): Promise<void> {
  const folder = realpathSync(tempFolder());
  const [mounted, overReal] = [worldWithFiles(), worldWithFiles()];
  mounted.tree.mount(folder);
  await mounted.run(() => prepare(folder));
  const onDisk = await mounted.run(() => play(program, folder));
  prepare(folder);
  const before = contentsOf(folder);
  const onOverlay = await overReal.run(() => play(program, folder));
  expect(contentsOf(folder)).toEqual(before);
  const real = await play(program, folder);
  rmSync(folder, { recursive: true });
  expect(onDisk).toEqual(real);
  expect(onOverlay).toEqual(real);
}

async function check(numRuns: number): Promise<void> {
  await fc.assert(fc.asyncProperty(programs, compare), { seed: testSeed, numRuns });
}

// Other kernels have other errors.
const onLinux = test.runIf(process.platform === 'linux');

onLinux('drawn programs get the results and errors of real files, and change none', () => check(5));

onLinux('many drawn programs do so', { tags: 'long' }, () => check(300 * effort));

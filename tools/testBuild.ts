import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build as bundle } from 'rolldown';
import type { TestProject } from 'vitest/node';
import { builtReference } from '../cli/targets/testing/builtReference.ts';
import { writeFileAtomically } from '../fixtures/files.ts';
import { build } from './build/build.ts';
import { builtPathOf } from './testOnBuild.ts';

const root = join(import.meta.dirname, '..');

/** Tests start the program as users do, which takes a fraction of the time that it takes from the sources. */
export default async function setup(project: TestProject): Promise<() => void> {
  if ((await build()) !== 0) throw new Error('the program cannot be built: see above');
  await buildReference();
  // For `tempFolder`. The name is short, since the path of a socket must be.
  const tempRoot = mkdtempSync(join(tmpdir(), 'tests-'));
  project.provide('tempRoot', tempRoot);
  return () => rmSync(tempRoot, { recursive: true, force: true });
}

/** It imports from `dist`, but lies elsewhere, because `dist` is packed. */
async function buildReference(): Promise<void> {
  const resolveId = (name: string, importer: string | undefined) =>
    importer !== undefined && name.startsWith('.')
      ? { id: pathToFileURL(builtPathOf(resolve(importer, '..', name))).href, external: true }
      : null;
  const { output } = await bundle({
    input: join(root, 'cli/targets/testing/referenceProgram.ts'),
    platform: 'node',
    plugins: [{ name: 'import from dist', resolveId }],
    write: false,
  });
  // Another run of the tests may be starting it just now.
  writeFileAtomically(builtReference, output[0].code);
}

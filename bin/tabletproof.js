#!/usr/bin/env node
// @ts-check
import { existsSync } from 'node:fs';

// What `npx tabletproof` starts. An installed package holds the built program. A clone of the repository holds the sources, which
// are built first when they have changed.

/** The exit code for surroundings that are not as they must be, as in `cli/exits.ts`. */
const EX_CONFIG = 78;

const program = new URL('../dist/cli/main.js', import.meta.url);
const builder = new URL('../tools/build/build.ts', import.meta.url);

const flaw = existsSync(builder) ? await buildClone() : flawOfPackage();
if (flaw === undefined) await import(program.href);
else {
  process.stderr.write(`tabletproof: ${flaw}\n`);
  process.exitCode = EX_CONFIG;
}

/** @returns {Promise<string | undefined>} what keeps a clone from being built. */
async function buildClone() {
  if (!existsSync(new URL('../node_modules/typescript', import.meta.url))) return 'run `npm ci` in this clone first';
  const { build } = await import('../tools/build/build.ts');
  return (await build()) === 0 ? undefined : 'the sources of this clone cannot be built: see above';
}

/** @returns {string | undefined} what is wrong with an installed package. */
function flawOfPackage() {
  if (existsSync(program)) return undefined;
  return (
    'the package was installed from git without being built, because npm was told to run no scripts: ' +
    'install it again with --ignore-scripts=false'
  );
}

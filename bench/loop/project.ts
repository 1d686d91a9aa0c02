/** Sets up a user's project in which a built clone is installed, with the starters that an earlier clone writes. */
import { execFileSync } from 'node:child_process';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolders } from '../../adapters/folders.ts';

/** Where the kit's program is, in a project. */
export const kit = join('node_modules', 'tabletproof', 'dist', 'cli', 'main.js');

/** The project has `conformance/quorum` as it is written, and `conformance/slots` with timers and a leak. */
export function setUpProject(folder: string, installed: string, earlier: string): void {
  const packages = join(folder, 'node_modules');
  makeFolders(join(packages, 'tabletproof'));
  writeFileSync(join(folder, 'package.json'), JSON.stringify({ type: 'module' }));
  for (const name of ['vitest', 'vite']) symlinkSync(join(installed, 'node_modules', name), join(packages, name));
  // These are copied, since vitest would translate a linked package like the project's own code.
  for (const name of ['dist', 'package.json'])
    execFileSync('cp', ['-R', join(installed, name), join(packages, 'tabletproof', name)]);
  for (const name of ['node_modules', 'fixtures', 'examples'])
    symlinkSync(join(installed, name), join(packages, 'tabletproof', name));
  for (const subject of ['quorum', 'slots'])
    execFileSync(process.execPath, [join(earlier, 'dist', 'cli', 'main.js'), 'init', subject], { cwd: folder });
  plantLeak(join(folder, 'conformance', 'slots'));
}

/** The leak is the one that the starter suggests. */
function plantLeak(folder: string): void {
  const store = join(folder, 'slots.ts');
  replaceIn(store, /\/\/ To see the test fail, change the next line to: (.*)\n.*/, '$1');
}

function replaceIn(file: string, pattern: RegExp, replacement: string): void {
  const text = readFileSync(file, 'utf8');
  if (!pattern.test(text)) throw new RangeError(`${file} has nothing that matches ${pattern}`);
  writeFileSync(file, text.replace(pattern, replacement));
}

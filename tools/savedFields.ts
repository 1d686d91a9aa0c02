/** Writes the names of the fields that some builds of the frontend save: `node tools/savedFields.ts FOLDER...`. */

import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { agentExports, asmJars, buildAgent, SYSTEM_LIBRARIES } from '../extensions/simulation/supervisor/agent.ts';
import { javaHome } from '../extensions/simulation/supervisor/java.ts';
import { grouped } from '../model/util/lists.ts';

function savedBy(folder: string, scratch: string): readonly string[] {
  const [home, lib] = [javaHome(process.env), join(folder, 'lib')];
  const asm = asmJars([lib, SYSTEM_LIBRARIES]);
  const classPath = [buildAgent(home, scratch, scratch, asm), ...asm, join(lib, '*')].join(delimiter);
  const words = [...agentExports, '-XX:TieredStopAtLevel=1', '-cp', classPath, 'tabletproof.SavedFieldList'];
  return execFileSync(join(home, 'bin', 'java'), words, { encoding: 'utf8' })
    .trim()
    .split('\n');
}

const folders = process.argv.slice(2);
if (folders.length === 0) throw new Error('name the folder of at least one frontend');
const scratch = mkdtempSync(join(tmpdir(), 'saved-fields-'));
try {
  // Variables are saved by another annotation, which they need in any case.
  const names = folders
    .flatMap((folder) => savedBy(folder, scratch))
    .filter((name) => !/^SessionVariable\./.test(name));
  const pairs = [...new Set(names)].sort().map((name) => name.split('.'));
  const classes = [...grouped(pairs, ([type]) => type)].map(([type, all]) => [
    type,
    all.map(([, field]) => field).join(' '),
  ]);
  const file = new URL('../extensions/simulation/stepping/replaying/savedFields.json', import.meta.url);
  writeFileSync(file, `${JSON.stringify(Object.fromEntries(classes), undefined, 2)}\n`);
} finally {
  rmSync(scratch, { recursive: true });
}

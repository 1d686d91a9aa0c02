import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { SyncAdapter } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { type Case, passes } from '../fixtures/expected/cases.ts';
import { indexFile } from '../fixtures/expected/pack.ts';
import { replayableIn } from '../fixtures/read.ts';
import { replayAny } from '../fixtures/replay.ts';
import { profiles } from '../model/profile.ts';
import { properties } from '../properties/catalog.ts';

/**
 * Measures what a pack finds without the judge: `npx tsx tools/packReach.ts PACK [EVERY [FIRST]]`. Every so many planted faults meet
 * all cases but their own. A case that fails counts only if `replay` fails on it too; otherwise it expects too much, and is named.
 */

const [pack = '', every = '1', first = '0'] = process.argv.slice(2);
const profile = profiles['documented-3.4'];
const read = (file: string): string => readFileSync(join(pack, file), 'utf8');
const cases = read(indexFile)
  .trim()
  .split('\n')
  .slice(1)
  .map((line) => line.split('\t')[0] ?? '')
  .map((file): { file: string; document: Case } => ({ file, document: JSON.parse(read(file)) }));

async function violates(system: SyncAdapter, document: Case): Promise<boolean> {
  return (await replayAny(replayableIn(document, 'a case'), system, properties, profile)).verdict === 'fail';
}

/** A fault of one kind of cluster cannot show in the other. */
function concerns({ clauses }: Mutant, document: Case): boolean {
  return document.clauses.some((clause) => clauses.some((own) => own[0] === clause[0]));
}

async function isFound(fault: Mutant, system: SyncAdapter): Promise<boolean> {
  for (const { file, document } of cases.toReversed()) {
    if (document.mutant === fault.name || !concerns(fault, document) || passes(system, document)) continue;
    if (await violates(system, document)) return true;
    console.log(`${file} fails on ${fault.name}, but its replay does not`);
  }
  return false;
}

const tally = { faults: 0, found: 0, harmless: 0 };
for (const fault of mutants.filter((_, nth) => nth % Number(every) === Number(first))) {
  const own = cases.find(({ document }) => document.mutant === fault.name)?.document;
  if (own === undefined) continue;
  const system = memoryAdapter(profile, fault, 'a program');
  const [isHarmful, found] = [await violates(system, own), await isFound(fault, system)];
  if (!isHarmful) tally.harmless += 1;
  else tally.faults += 1;
  if (isHarmful && found) tally.found += 1;
  if (isHarmful && !found) console.log(`missed ${fault.name} (${fault.expected.join(', ')}): ${fault.story}`);
}
console.log(`found ${tally.found} of ${tally.faults} faults; ${tally.harmless} more depart from conventions only`);

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  compareBuilds,
  memoryAdapter,
  profileNamed,
  readAcceptedChanges,
  readRecordedBase,
  recordBase,
  writeComparison,
  writeRecordedBase,
} from 'tabletproof';

const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const folder = mkdtempSync(join(tmpdir(), 'compare-'));

// On the main branch: record what the build does.
const recorded = await recordBase(memoryAdapter(profile), { suites: ['replication'], runs: 5, length: 30 });
writeRecordedBase(join(folder, 'base.json.gz'), recorded);

// In a pull request, which makes clones faster.
const builds = {
  base: readRecordedBase(join(folder, 'base.json.gz')),
  target: memoryAdapter({ ...profile, cloneDurationMs: 1_000 }),
};
const result = await compareBuilds(builds);
writeComparison(join(folder, 'report'), result);
console.log(result.verdict); // prints changed

// A reviewer accepts all of it.
const accepted = readAcceptedChanges(join(folder, 'report', 'accept.yaml'));
console.log((await compareBuilds({ ...builds, accepted })).verdict); // prints unchanged
rmSync(folder, { recursive: true });

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  memoryAdapter,
  profileNamed,
  properties,
  readOldBugs,
  referenceRules,
  runCampaign,
  writeOldBugs,
} from 'tabletproof';

const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const folder = mkdtempSync(join(tmpdir(), 'old-bugs-'));

// Tonight's build has a wrong quorum, but so has the release.
const rules = { ...referenceRules, quorumSize: () => 1 };
const result = await runCampaign({
  adapter: memoryAdapter(profile, { rules }, 'tonight'),
  baseline: memoryAdapter(profile, { rules }, 'release'),
  oldBugs: readOldBugs(folder),
  profile,
  suites: ['replication'],
  properties: properties.filter(({ id }) => id === 'WQ-1'),
  seed: 1,
  runs: 2,
  length: 20,
  timeLimitMs: undefined,
  shrinkExecutions: 20,
});
console.log(result.baseline?.verdict); // prints no worse
console.log(result.baseline?.oldBugs?.[0]?.status); // prints first seen

writeOldBugs(folder, result);
console.log(readOldBugs(folder)[0]?.property); // prints WQ-1
rmSync(folder, { recursive: true });

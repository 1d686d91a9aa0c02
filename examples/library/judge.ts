import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  memoryAdapter,
  profileNamed,
  propertiesWithSafety,
  referenceRules,
  runCampaign,
  subjectResults,
  writeReport,
} from 'tabletproof';

// Judge a system by generated scenarios. Here it is the reference with a wrong quorum; yours is any other `Adapter`.
const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const rules = { ...referenceRules, quorumSize: () => 1 };

const result = await runCampaign({
  adapter: memoryAdapter(profile, { rules }, 'one is enough'),
  profile,
  suites: ['replication'],
  // Those of the suite, and those that must hold whatever is judged.
  properties: propertiesWithSafety(['replication']),
  seed: 1,
  runs: 3,
  length: 40,
  timeLimitMs: undefined,
  shrinkExecutions: 20,
});
console.log(result.verdict); // prints violates
console.log(subjectResults(result).find(({ subject }) => subject === 'quorum')?.verdict); // prints fail

// The same folder as `tabletproof certify` writes, with a file to replay for each failure.
const report = writeReport(join(tmpdir(), 'tabletproof-example'), result, true);
console.log(report.counterexamples[0]?.property); // prints WQ-1

import {
  type CustomProperty,
  customProperties,
  memoryAdapter,
  profileNamed,
  runCampaign,
  tabletsOf,
} from 'tabletproof';

// A fork promises that it refuses tables with a single replica. The reference makes no such promise, so it fails.
const replicated: CustomProperty = {
  id: 'X-replicated',
  title: 'every tablet is meant to have at least two replicas',
  check({ after }, report) {
    for (const { table, replicationNum } of tabletsOf(after)) {
      report.exercised();
      if (replicationNum < 2) report.violated('single replica', `table ${table} has one replica`);
    }
  },
};

const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const { verdict, counterexamples } = await runCampaign({
  adapter: memoryAdapter(profile),
  profile,
  suites: ['replication'],
  properties: customProperties(replicated),
  seed: 1,
  runs: 40,
  length: 30,
  timeLimitMs: undefined,
  shrinkExecutions: 500,
});
console.log(verdict, counterexamples[0]?.kind); // prints violates single replica

import { createHash } from 'node:crypto';
import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { stubStepping } from '../../../adapters/testing/doubles.ts';
import { judgedOf } from '../../../engine/campaign/jobs.ts';
import { coverageFirst } from '../../../engine/campaign/steering/coverageFirst.ts';
import { walkOptionsOf } from '../../../engine/campaign/walkOptions.ts';
import { campaignDefaults, scenarioList } from '../../../engine/scenarios/defaults.ts';
import { profiles } from '../../../model/profile.ts';
import { properties } from '../../../properties/catalog.ts';
import { sharedDataAbilities } from '../sharedData/stepped/abilities.ts';
import { capabilities } from '../virtualTime/adapter.ts';
import { steppedRefusalOf } from '../virtualTime/refusals.ts';
import { simulationSources } from './sources.ts';

/** By version. When the scenarios change, raise the version and add a row. */
const digests = {
  1: { replicas: 'ab3a76599f7d7d0a', sharedData: 'ac74189cac851e1b' },
  2: { replicas: 'e89612fecfbb2545', sharedData: 'ac74189cac851e1b' },
  3: { replicas: 'e89612fecfbb2545', sharedData: '736407e4c6f34d54' },
  4: { replicas: '74609641cbd53e63', sharedData: '736407e4c6f34d54' },
};

const modes = {
  replicas: [{ capabilities, refusalOf: steppedRefusalOf }, ['replication', 'operations', 'balancing']],
  sharedData: [sharedDataAbilities, ['snapshot', 'restore']],
} as const;
const switches = [{ name: 'lake_enable_fullvacuum', isOn: false, readers: [] }];
const stepping = { ...stubStepping, sources: simulationSources, switches };

test.each(['replicas', 'sharedData'] as const)('the list for %s is that of its version', (mode) => {
  const [[abilities, suites], runs, profile] = [modes[mode], scenarioList.runs[mode], profiles['documented-3.4']];
  const campaign = {
    ...campaignDefaults,
    adapter: { ...memoryAdapter(profile), ...abilities, stepping },
    profile,
    suites,
    properties,
  };
  const chooser = coverageFirst(
    walkOptionsOf(campaign),
    judgedOf(campaign),
    campaign.seed,
    profiles['starrocks-main'],
    runs,
  );
  const hash = createHash('sha256');
  for (let run = 1; run <= runs; run += 1) hash.update(JSON.stringify(chooser.scenarioOf(run)));
  expect(hash.digest('hex').slice(0, 16)).toBe(digests[scenarioList.version][mode]);
});

import { expect, test } from 'vitest';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const suites = ['balancing'] as const;

test.each([false, true])('a target gets unequal tablets only if it takes them (%s), and passes', async (takesSkew) => {
  let hasHadSkew = false;
  const open: SyncAdapter['open'] = (topology) => {
    const session = reference.open(topology);
    return {
      observe: () => session.observe(),
      apply: (command, choices) => {
        hasHadSkew ||= 'isSkewed' in command;
        return session.apply(command, choices);
      },
    };
  };
  const { counterexamples } = await runCampaign({
    ...{ adapter: withUserCode({ ...reference, open, takesSkew }), profile, suites, properties: propertiesOf(suites) },
    ...{ seed: 1, runs: 30, length: 20, timeLimitMs: undefined, shrinkExecutions: 0, coverageFirst: false },
  });
  expect([hasHadSkew, counterexamples]).toEqual([takesSkew, []]);
});

import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { overriding } from '../../adapters/testing/doubles.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runSync } from '../running/execute.ts';
import { coverageFirst } from './steering/coverageFirst.ts';
import { walkOptionsOf } from './walkOptions.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);
const suites = ['balancing'] as const;

test.each([false, true])(
  'a target gets unequal tablets only if it takes them (%s), and passes',
  { tags: 'long' },
  async (takesSkew) => {
    let hasHadSkew = false;
    const { open } = overriding(reference, (session) => ({
      apply: (command, choices) => {
        hasHadSkew ||= 'isSkewed' in command;
        return session.apply(command, choices);
      },
    }));
    const { counterexamples } = await runCampaign({
      ...{
        adapter: withUserCode({ ...reference, open, takesSkew }),
        profile,
        suites,
        properties: propertiesOf(suites),
      },
      ...{ seed: 1, runs: 30, length: 20, timeLimitMs: undefined, shrinkExecutions: 0, coverageFirst: false },
    });
    expect([hasHadSkew, counterexamples]).toEqual([takesSkew, []]);
  },
);

const campaign = { adapter: reference, profile, suites, length: 150 };

test.each([false, true])('a balancer that takes tablets to be equal fails only if they differ (%s)', (takesSkew) => {
  const adapter = { ...memoryAdapter(profile, mutantNamed('one-size-for-a-partition')), takesSkew };
  const judge = newJudge(propertiesOf(suites), profile);
  runSync(adapter, coverageFirst(walkOptionsOf({ ...campaign, adapter }), [], 1).scenarioOf(299), judge);
  expect(judge.failures.some(({ property }) => property === 'LB-12')).toBe(takesSkew);
});

test('the baseline must take unequal tablets too', () => {
  const baselines = [reference, { ...reference, takesSkew: false }];
  expect(baselines.map((baseline) => walkOptionsOf({ ...campaign, baseline }).takesSkew)).toEqual([true, undefined]);
});

test.each([
  [1, false],
  [2, true],
])('a stepped target gets them early only outside the fixed list (seed %i)', (seed, isEarly) => {
  const { scenarioOf, sourceOf } = coverageFirst({ ...walkOptionsOf(campaign), isDense: true }, [], seed);
  const isUnequal = (run: number): boolean => scenarioOf(run).commands.some((command) => 'isSkewed' in command);
  const swarms = Array.from({ length: 80 }, (_, nth) => nth + 1).filter((run) => sourceOf(run) === 'swarm');
  expect([swarms.some(isUnequal), isUnequal(301)]).toEqual([isEarly, true]);
});

import { expect, test } from 'vitest';
import { type Adapter, checks, TargetError } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { inspectedAdapter, lockCycle, nullPointer, upon } from '../adapters/testing/inspected.ts';
import { type CampaignOptions, executeScenario, runCampaign } from '../engine/index.ts';
import { testScenario } from '../engine/testing/index.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { incidentProperties, propertyOfCheck } from './incidents.ts';
import type { Property } from './questions/index.ts';

const profile = profiles['documented-3.4'];
const wait: Command = { do: 'advance', seconds: 1 };
const election: Command = { do: 'changeLeader' };

function campaign(adapter: Adapter, more: Partial<CampaignOptions> = {}) {
  const size = { seed: 1, runs: 2, length: 12, shrinkExecutions: 50, timeLimitMs: undefined };
  return runCampaign({ adapter, profile, suites: ['replication'], properties: incidentProperties, ...size, ...more });
}

function execute(adapter: Adapter, ...commands: Command[]) {
  const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), commands, choices: [] };
  return executeScenario(adapter, scenario, incidentProperties, profile);
}

test.each(checks)('an incident of the check %s fails its property at its step', async (check) => {
  const { failures } = await execute(
    inspectedAdapter(upon('changeLeader', { ...nullPointer, check })),
    wait,
    election,
    wait,
  );
  expect(failures).toMatchObject([{ property: propertyOfCheck[check].id, index: 1 }]);
});

test.each(['replication', 'snapshot'] as const)('in the suite %s it is shrunk and keeps its stacks', async (suite) => {
  const { kind, stacks, facts } = nullPointer;
  expect(await campaign(inspectedAdapter(upon('advance', nullPointer)), { suites: [suite] })).toMatchObject({
    verdict: 'violates',
    counterexamples: [
      { property: 'EX-1', kind, stacks, facts, evidence: { scenario: { commands: [{ do: 'advance' }] } } },
    ],
  });
});

test('a harmless incident fails nothing, and a cycle is a note even where conventions bind', async () => {
  const adapter = inspectedAdapter(upon('advance', { ...nullPointer, isHarmless: true }, lockCycle));
  const result = await campaign(adapter, { conventions: true });
  expect(result).toMatchObject({ verdict: 'conforms', setAside: [{ property: 'LK-4', shrinkExecutions: 0 }] });
  expect(result.properties.flatMap(({ notes = [] }) => notes)).toMatchObject([{ stacks: lockCycle.stacks }]);
});

test.each([
  ['ReportHandler', false],
  ['TabletChecker', true],
])('a known deviation goes by the facts: %s', async (thread, isShrunk) => {
  const known = [{ property: 'EX-1', kinds: [nullPointer.kind], when: { thread }, reason: 'known' }];
  const { counterexamples } = await campaign(inspectedAdapter(upon('advance', nullPointer)), { known });
  expect(counterexamples.map(({ shrinkExecutions }) => shrinkExecutions > 0)).toEqual([isShrunk]);
});

test('a target that is not watched from inside has none of these properties', async () => {
  expect((await campaign(memoryAdapter(profile))).properties).toEqual([]);
});

test('a step that ends the run early is inspected as the last one', async () => {
  const adapter = inspectedAdapter(
    ({ isLast }) => (isLast ? [nullPointer] : []),
    ({ command }) => (command === election ? { kind: 'indefinite', message: 'no answer' } : undefined),
  );
  expect((await execute(adapter, wait, election, wait)).failures).toMatchObject([{ index: 1 }]);
});

test.each([
  ['deadlock', undefined],
  ['follower', 'no answer'],
] as const)('whether a target that fails to answer has broken off, after an incident of %s', async (check, message) => {
  const adapter = inspectedAdapter(upon('advance', { ...nullPointer, check }), () => {
    throw new TargetError('nonsense', 'no answer');
  });
  const { failures, interrupted } = await execute(adapter, wait);
  expect([failures.length, interrupted?.message]).toEqual([1, message]);
});

test('the model judges no step after a deadlock', async () => {
  const counting: Property = {
    ...{ title: 'counts', clauses: [], level: 'must', suite: 'replication', needs: [] },
    id: 'XX-1',
    form: 'step',
    of: 'all',
    judge: (_, say) => say.exercised(),
  };
  const adapter = inspectedAdapter(upon('changeLeader', { ...nullPointer, check: 'deadlock' }));
  const scenario = testScenario([wait, election, wait]);
  const { exercised } = await executeScenario(adapter, scenario, [...incidentProperties, counting], profile);
  expect(exercised.get('XX-1')).toBe(2);
});

import { expect, onTestFinished, test, vi } from 'vitest';
import { withUserCode } from '../../adapters/module/userCode.ts';
import { sampled } from '../../adapters/testing/effort.ts';
import { asyncStore } from '../../adapters/testing/racy/adapter.ts';
import { type Build, type Race, races, soundStyles } from '../../adapters/testing/racy/build.ts';
import { type SubjectName, subjectNames } from '../../model/subjects.ts';
import { propertiesWithSafety } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';
import { testCampaign } from '../testing/index.ts';
import type { CampaignOptions } from './options.ts';

/** The usual runs are kept short, since they are not what finds a race. */
function campaign(subject: SubjectName, build: Build, more: Partial<CampaignOptions>) {
  const adapter = withUserCode(asyncStore(subject, build));
  const properties = propertiesWithSafety([subject]);
  return runCampaign(testCampaign({ adapter, suites: [subject], properties, runs: 40, length: 1, ...more }));
}

const raceNames = Object.keys(races).filter((name): name is Race => name in races);

test.each(sampled(raceNames, 4))('the default runs catch a store that %s', async (race) => {
  const { verdict, counterexamples } = await campaign(races[race], { race }, { bail: true });
  expect(verdict).toBe('violates');
  expect(counterexamples[0]?.foundSource).toBe('race');
});

const variants = subjectNames.flatMap((subject) =>
  Object.entries(soundStyles).map(([name, style]) => ({ subject, name, style })),
);

test.each(sampled(variants, 3))('a sound store of the style $name conforms in $subject', async ({ subject, style }) => {
  const result = await campaign(subject, style, { runs: 8 });
  expect(result.counterexamples).toEqual([]);
  expect(result.verdict).toBe('conforms');
  expect(result.races?.overlapped).toBeGreaterThan(0);
});

test('a lost write shrinks to two writes at once and a query', async () => {
  const build = { race: 'writes back the rows that it read before the wait' } as const;
  const { counterexamples } = await campaign('quorum', build, { bail: true, shrinkExecutions: 100 });
  const evidence = counterexamples[0]?.evidence;
  const commands = evidence?.form === 'scenario' ? evidence.scenario.commands : [];
  expect(commands.map((command) => [command.do, command.timing])).toEqual([
    ['createTable', undefined],
    ['load', undefined],
    ['load', { overlap: 0 }],
    ['query', undefined],
  ]);
});

test('a write during a clone shrinks to at most eight steps, however slow the machine is', async () => {
  const build = { race: 'gives a clone the version of a write that came after its copy' } as const;
  let nowMs = 0;
  const slow = vi.spyOn(performance, 'now').mockImplementation(() => {
    nowMs += 1_000;
    return nowMs;
  });
  onTestFinished(() => slow.mockRestore());
  const { counterexamples } = await campaign('clones', build, { bail: true, shrinkExecutions: undefined });
  const [shrunk, ...others] = counterexamples.filter(({ shrinkExecutions }) => shrinkExecutions > 0);
  expect(others).toEqual([]);
  expect(shrunk?.evidence.form === 'scenario' && shrunk.evidence.scenario.commands.length).toBeLessThanOrEqual(8);
});

import { expect, test } from 'vitest';
import { carriesOut } from '../../../adapters/adapter.ts';
import { stubStepping } from '../../../adapters/testing/doubles.ts';
import { seededFor } from '../../../engine/scenarios/seeded.ts';
import { turnOf } from '../../../engine/scenarios/sources.ts';
import { table } from '../../../engine/scenarios/sourceTable.ts';
import { emptyTotals, resultOf } from '../../../engine/verdict/result.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import { profiles } from '../../../model/profile.ts';
import { properties } from '../../../properties/catalog.ts';
import { sharedDataAbilities } from '../sharedData/stepped/abilities.ts';
import { sharedDataRows, simulationSources } from './sources.ts';

const options = { ...sharedDataAbilities, profile: profiles['starrocks-main'], suite: 'snapshot,restore', length: 150 };
const sources = table(sharedDataRows(options));

/** Why RS-18 has no verdict after so many runs that have not exercised it. */
function reasonAfter(runs: number): string | undefined {
  const adapter = {
    ...sharedDataAbilities,
    target: 'frontend:fe',
    stepping: { ...stubStepping, sources: simulationSources },
  };
  const campaign = { adapter, profile: options.profile, suites: ['restore'], properties, seed: 1, runs } as const;
  return resultOf(campaign, { ...emptyTotals(), runs }).properties.find(({ id }) => id === 'RS-18')?.reason;
}

test('a run with too few restores says how many runs bring the last kind', () => {
  const needed = Number(/--runs (\d+)/.exec(reasonAfter(12) ?? '')?.[1]);

  expect(turnOf(sources, needed)).toMatchObject({ source: { name: 'restore' }, nth: 3 });
  expect(reasonAfter(needed)).not.toContain(String(needed));
});

test('the first scenarios that alter tables have every job and every hold, and the frontend takes all commands', () => {
  const source = sources.find(({ name }) => name === 'alter') ?? expect.unreachable();
  const commands = [0, 1, 2].flatMap((nth) => source.draw(nth, seededFor(1, source.name, nth))?.commands ?? []);
  const jobs = ['changeSchema', 'addRollup', 'addTwoRollups', 'addSyncView', 'addColumn', 'switchFileBundling'];

  expect(commands.map(eventOf)).toEqual(
    expect.arrayContaining([...jobs, 'stallAlters', 'stallAlterAnswers', 'holdPublish']),
  );
  expect(commands.filter((command) => !carriesOut(options, command))).toEqual([]);
});

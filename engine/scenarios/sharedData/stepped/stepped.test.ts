import { expect, test } from 'vitest';
import { carriesOut } from '../../../../adapters/adapter.ts';
import { sharedDataAbilities } from '../../../../adapters/frontend/steppedSharedData/abilities.ts';
import { profiles } from '../../../../model/profile.ts';
import { seededForRun } from '../../seeded.ts';
import { steppedSharedData } from './stepped.ts';
import { restoresFirst } from './steppedRestores.ts';

const options = {
  ...sharedDataAbilities,
  profile: profiles['starrocks-main'],
  suite: 'snapshot,restore',
  length: 150,
  isDense: true,
};
const runs = Array.from({ length: 30 }, (_, nth) => nth + 1);
const commandsOf = (run: number) => steppedSharedData(run, options, seededForRun(1, run))?.commands ?? [];

test('only a few runs have restores', () => {
  expect(runs.filter((run) => commandsOf(run).some((command) => command.do === 'restore'))).toEqual([2, 6, 10, 21]);
});

test('restores can go first, and no run is lost', () => {
  const order = runs.map(restoresFirst);

  expect(order.slice(0, 6)).toEqual([2, 6, 21, 10, 1, 3]);
  expect(order.toSorted((one, other) => one - other)).toEqual(runs);
});

test.each([3, 11])('in run %i no job can finish until the recycle bin is due', (run) => {
  const commands = commandsOf(run);
  const last = (kind: string) => commands.findLastIndex((command) => command.do === kind);
  const waits = commands.slice(last('dropObject'), last('breakStore')).filter((command) => command.do === 'advance');

  expect(waits.reduce((sum, { seconds }) => sum + seconds, 0)).toBeGreaterThan(900);
});

test('tables are dropped in every way, requests time out, and the frontend takes all commands', () => {
  const commands = runs.flatMap(commandsOf);

  expect(commands.flatMap(Object.keys)).toEqual(
    expect.arrayContaining(['force', 'truncatedFirst', 'partitionFirst', 'partitionOnly', 'timesOut']),
  );
  expect(commands.filter((command) => !carriesOut(options, command))).toEqual([]);
});

test('other targets keep their scenarios', () => {
  expect(steppedSharedData(1, { ...options, isDense: false }, seededForRun(1, 1))).toBeUndefined();
});

import { expect, test } from 'vitest';
import { carriesOut } from '../../../adapters/adapter.ts';
import { seededFor } from '../../../engine/scenarios/seeded.ts';
import { turnOf } from '../../../engine/scenarios/sources.ts';
import { profiles } from '../../../model/profile.ts';
import { snapshotParts } from '../../../model/snapshot/commands.ts';
import { sharedDataAbilities } from '../../simulation/sharedData/stepped/abilities.ts';
import { comparisonSources } from './sources.ts';

const options = {
  ...sharedDataAbilities,
  profile: profiles['starrocks-main'],
  suite: 'snapshot,restore',
  length: 150,
  isDense: true,
};
const runs = Array.from({ length: 30 }, (_, nth) => nth + 1);

function commandsOf(run: number, restoresFirst = false) {
  const { source, nth } = turnOf(comparisonSources({ options, restoresFirst }), run);
  return source.draw(nth, seededFor(1, source.name, nth))?.commands ?? [];
}

test('only a few runs have restores', { tags: 'long' }, () => {
  expect(runs.filter((run) => commandsOf(run).some((command) => command.do === 'restore'))).toEqual([2, 6, 8, 10, 21]);
});

test('restores can go first, and no scenario is lost', () => {
  const usual = [2, 6, 10, 21, 1, 3].map((run) => commandsOf(run));

  expect([1, 2, 3, 4, 7, 10].map((run) => commandsOf(run, true))).toEqual(usual);
});

test('then each part of a snapshot is damaged in both ways', { tags: 'long' }, () => {
  const commands = runs.flatMap((run) => commandsOf(run, true));
  const damages = commands.flatMap((each) => (each.do === 'damageSnapshot' ? `${each.how} ${each.part}` : []));

  expect(new Set(damages).size).toBe(2 * snapshotParts.length);
});

test.each([1, 12])('in run %i no job can finish until the recycle bin is due', (run) => {
  const commands = commandsOf(run);
  const last = (kind: string) => commands.findLastIndex((command) => command.do === kind);
  const waits = commands.slice(last('dropObject'), last('breakStore')).filter((command) => command.do === 'advance');

  expect(waits.reduce((sum, { seconds }) => sum + seconds, 0)).toBeGreaterThan(900);
});

test('tables are dropped in every way, requests time out, and the frontend takes all commands', {
  tags: 'long',
}, () => {
  const commands = runs.flatMap((run) => commandsOf(run));

  expect(commands.flatMap(Object.keys)).toEqual(
    expect.arrayContaining(['force', 'truncatedFirst', 'partitionFirst', 'partitionOnly', 'timesOut']),
  );
  expect(commands.filter((command) => !carriesOut(options, command))).toEqual([]);
});

test('only a frontend with that daemon gets full vacuums, and another switch is flipped after the last read', () => {
  const switches = ['lake_enable_fullvacuum', 'other'].map((name) => ({ name, isOn: false, readers: [] }));
  const { source } = turnOf(comparisonSources({ options: { ...options, switches } }), 4);
  const commands = source.draw(0, seededFor(1, source.name, 0))?.commands ?? [];

  expect(comparisonSources({ options }).map(({ name }) => name)).not.toContain(source.name);
  expect(commands).toContainEqual({ do: 'setConfig', name: 'lake_enable_fullvacuum', value: 'true' });
  expect(commands[commands.findLastIndex((each) => each.do === 'readTable') + 1]).toMatchObject({
    name: 'other',
    isUnmodelled: true,
  });
});

import { expect, test } from 'vitest';
import { storedCapabilities } from '../../../../adapters/adapter.ts';
import { goalsMetBy, overlapCoverage, overlapEvents } from '../../../../engine/running/overlaps.ts';
import { seeded } from '../../../../engine/scenarios/seeded.ts';
import { isUnmodelled } from '../../../../model/commands/kinds.ts';
import { settle } from '../../../../model/commands/script.ts';
import { eventOf } from '../../../../model/commands/unmodelled.ts';
import { profiles } from '../../../../model/profile.ts';
import { events } from './events.ts';
import { ASSIGNMENTS, assignment } from './goals.ts';
import { flipped, overlapScenario } from './overlap.ts';

const switches = ['a', 'b', 'c'].map((name) => ({ name, isOn: name === 'a', readers: [] }));
const options = {
  profile: profiles['starrocks-main'],
  suite: 'replication',
  length: 150,
  capabilities: new Set(storedCapabilities),
  switches,
};

function assignedIn(count: number) {
  const all = Array.from({ length: count }, (_, nth) => assignment(nth));
  return overlapCoverage(
    new Set(all.flatMap(({ events, activities }) => events.flatMap(({ name }) => goalsMetBy(name, activities)))),
  );
}

test('the first 200 scenarios are assigned every pair, and the whole list every triple', { tags: 'long' }, () => {
  const { pairs } = assignedIn(200);
  expect(pairs.met).toBe(pairs.total);
  expect(assignedIn(ASSIGNMENTS).empty).toEqual({});
});

test('only what has happened counts as met', () => {
  const { pairs, triples, empty } = overlapCoverage(
    new Set(['truncate', 'advance'].flatMap((event) => goalsMetBy(event, ['move', 'open load']))),
  );
  expect([pairs.met, triples.met]).toEqual([2, 1]);
  expect([empty['open load and move'], empty.removal].map((events) => events?.includes('truncate'))).toEqual([
    false,
    true,
  ]);
});

test('a scenario leaves the model at once, has its events, and settles even when it is cut', { tags: 'long' }, () => {
  for (let nth = 0; nth < 50; nth += 1) {
    const { commands } = overlapScenario(nth, options, seeded(nth));
    expect(commands.findIndex(isUnmodelled)).toBe(0);
    expect(commands.map(eventOf)).toEqual(expect.arrayContaining(assignment(nth).events.map(({ name }) => name)));
    expect(overlapScenario(nth, { ...options, length: 12 }, seeded(nth)).commands.slice(11)).toEqual([settle]);
  }
});

test('each switch of the build is flipped in its turn', () => {
  for (const [nth, each] of switches.entries())
    expect(overlapScenario(nth, options, seeded(1)).commands).toContainEqual(flipped(each));
});

test('the events that scenarios aim at are those that results count', () => {
  expect(events.map(({ name }) => name)).toEqual(overlapEvents);
});

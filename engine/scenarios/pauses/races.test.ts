import { expect, test } from 'vitest';
import { type Passage, storedCapabilities, type Trail } from '../../../adapters/adapter.ts';
import type { Point } from '../../../model/commands/pause.ts';
import { createTable, load, query, wait } from '../../../model/commands/script.ts';
import { eventOf } from '../../../model/commands/unmodelled.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command } from '../../../model/scenario.ts';
import { chanceOf, seeded } from '../seeded.ts';
import { Races } from './races.ts';
import { movesAfter } from './secondActor.ts';
import { isEditIn, windowsIn } from './windows.ts';

const method = 'Store.add';
const focus = new Map([[method, new Set([20])]]);
const topology = plainCluster(3);
const takes: Point = { method, lock: 'database', edge: 'takes' };
const tables = [createTable(), createTable({ table: 't2' })];

/** Work that checks under one lock, and acts under the next, in an edited line. */
function trailIn(step: number, isCall = false): Trail {
  const at = (point: Point, more?: Partial<Passage>) => ({ point, step, skip: 0, line: 0, isGuarded: false, ...more });
  const passages = [
    at(takes),
    at({ method, before: 'Map.get' }, { line: 10, isGuarded: true }),
    at({ ...takes, edge: 'leaves' }),
    at(takes, { skip: 1 }),
    at({ method, before: 'Map.put' }, { line: 20, isGuarded: true }),
  ];
  return { isCall, passages };
}

/** The commands of all races against the last command, in their order. */
function racesIn(commands: readonly Command[], isCall = false, capabilities = storedCapabilities) {
  const [races, random] = [new Races({ capabilities: new Set(capabilities) }), chanceOf(1)];
  const scenario = { profile: 'documented-3.4', suite: 'replication', topology, commands, choices: [] };
  races.add(scenario, [trailIn(commands.length, isCall)], focus, random);
  const all: (readonly Command[])[] = [];
  for (let next = races.next(random); next !== undefined; next = races.next(random)) all.push(next.commands);
  return all;
}

test('the lock before an edit is the likeliest window, and a line under a lock the least likely', () => {
  const windows = windowsIn(trailIn(1), isEditIn(focus)).toSorted((one, other) => other.weight - one.weight);
  expect([windows[0], windows.at(-1)]).toMatchObject([{ point: takes, skip: 1 }, { point: { before: 'Map.get' } }]);
});

test('the second actor removes what a request names, from its replica up to its database, and no other table', () => {
  const begin: Command = { do: 'beginLoad', load: 'l1', table: 't2', partitions: ['p1'] };
  const removals = movesAfter([...tables, begin], topology, seeded(1)).filter(({ verb }) => verb === 'remove');
  expect([...new Set(removals.map(({ object }) => object))].join(' ')).toBe(
    'replica backend load partition table database',
  );
  expect(JSON.stringify(removals)).not.toContain('t1');
});

test('a statement of the grammar is met by statements that the grammar derives for its objects', () => {
  const moves = movesAfter([{ do: 'statement', sql: 'TRUNCATE TABLE g_db.b' }], topology, seeded(1));
  const sent = moves.flatMap(({ commands }) => commands.flatMap((each) => (each.do === 'statement' ? each.sql : [])));
  expect(sent).toEqual(expect.arrayContaining(['DROP TABLE g_db.b FORCE', 'DROP DATABASE g_db']));
  expect(sent).not.toContain('DROP DATABASE g_db.b');
});

test('a statement is repeated by the scenario, and a call of a backend by the pause', () => {
  const commands = [createTable(), query, load('l1')];
  expect(racesIn(commands)[0]?.map(eventOf)).toEqual(['createTable', 'pause', 'load', 'load', 'advance', 'settle']);
  expect(racesIn(commands, true)[0]?.[1]).toMatchObject({ ...takes, skip: 1, meanwhile: 'repeat' });
});

test('a pause takes the place of the wait that has reached its window, and no race comes twice', () => {
  const races = racesIn([createTable(), wait(7_000)]);
  expect(races[0]?.[1]).toMatchObject({ do: 'pause', wait: 7 });
  expect(new Set(races.map((each) => JSON.stringify(each))).size).toBe(races.length);
});

test('races keep to what the target can do', () => {
  const lesser = storedCapabilities.filter((each) => each !== 'unmodelled');
  const kinds = racesIn(tables, false, lesser).flatMap((commands) => commands.map((each) => each.do));
  expect([kinds.includes('dropTable'), kinds.includes('unmodelled')]).toEqual([true, false]);
});

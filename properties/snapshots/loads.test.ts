import { expect, test } from 'vitest';
import { table } from './testing/looks.ts';
import { act, judged, type Move, refuse, wait } from './testing/runs.ts';

const hold = (on: boolean) => act({ do: 'holdPublish', on }, '');
const committed: Move = {
  ...act({ do: 'writeTable', table: table.name, load: 'held' }, ''),
  outcome: { kind: 'loaded', status: 'COMMITTED' },
};
const showing = (loads: readonly string[] | undefined) => ({
  catalog: { tables: [{ ...table, visibleVersion: table.visibleVersion + 1, loads }] },
});

test.each([
  ['is still held', [wait(900, '')], []],
  ['was let go a minute ago', [hold(false), wait(60, '')], []],
  ['was let go earlier', [hold(false), wait(61, '')], ['committed load stuck']],
  ['shows', [hold(false), wait(61, '', showing(['held']))], []],
  ['has gone with its table', [hold(false), wait(61, '', { catalog: { tables: [] } })], []],
  ['makes its table unreadable', [hold(false), wait(1, '', showing(undefined))], ['table unreadable']],
])('a committed load that %s', (_, moves, kinds) => {
  expect(judged('SN-24', [hold(true), committed, ...moves]).kinds).toEqual(kinds);
});

test.each([
  [[], ['dropObject refused']],
  [[hold(true), committed], []],
])('only a committed load may keep its table from being dropped (%#)', (moves, kinds) => {
  const object = { kind: 'table', name: table.name, database: table.database } as const;

  expect(judged('RF-6', [...moves, refuse({ do: 'dropObject', object }, '')]).kinds).toEqual(kinds);
});

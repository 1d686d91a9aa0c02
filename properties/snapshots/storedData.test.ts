import { expect, test } from 'vitest';
import { look, table } from './testing/looks.ts';
import { act, captured, judged, wait } from './testing/runs.ts';

function withVersions(...versions: readonly number[]) {
  const keys = versions.map((version) => `${table.path}/meta/1_${String(version).padStart(16, '0')}.meta`);
  return { bucket: { data: new Map(keys.map((key) => [key, key])) } };
}

test.each([
  [[2, 3], []],
  [[1, 3], ['needed data deleted']],
])('a snapshot of version 2, of which the versions %j are left, gives %j', (left, kinds) => {
  const [on, ...job] = captured(withVersions(1, 2));
  const switched = act(on?.command ?? expect.unreachable(), '', withVersions(1, 2));

  expect(judged('SN-19', [switched, ...job, wait(1, '1:FINISHED', withVersions(...left))]).kinds).toEqual(kinds);
});

test.each([
  ['go', 901, [], '', { kinds: [], exercised: 1 }],
  ['stay', 901, [2], '', { kinds: ['garbage kept'], exercised: 1 }],
  ['are still in the recycle bin', 899, [2], '', { kinds: [], exercised: 0 }],
  ['may belong to a snapshot', 901, [2], '1:FINISHED', { kinds: [], exercised: 0 }],
])('the objects of a dropped table %s', (_, seconds, left, jobs, said) => {
  const dropped = { retentionMs: 600_000, catalog: { tables: [] }, ...withVersions(...left) };
  const drop = act({ do: 'dropObject', object: { kind: 'table', name: 't1', database: 'd1' } }, jobs, dropped);

  expect(judged('SN-20', [drop, wait(seconds, jobs, dropped), wait(1, jobs, dropped)], look(jobs))).toMatchObject(said);
});

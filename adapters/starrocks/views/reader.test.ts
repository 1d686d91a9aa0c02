import { expect, test } from 'vitest';
import { databasesView, disksView } from '../../../model/views/catalog.ts';
import { backendsView } from '../../../model/views/replication.ts';
import { newMemory, remember } from '../../observing/remember.ts';
import { recordedLines } from '../../testing/recordedFrontend.ts';
import type { Answer, Wire } from '../connection/wire.ts';
import { CapacityReader } from './capacityReader.ts';
import { namedLook } from './look.ts';
import { neededOfBackends } from './needed.ts';
import { Reader } from './reader.ts';
import { createRowReader } from './rowCache.ts';

/** A cluster with one empty database. Its history gives these answers in turn, and then stays as the last. */
function showing(first: Answer, ...later: readonly Answer[]): Wire {
  const columns = Object.keys(databasesView.columns);
  const answers = [first, ...later];
  const ask: Wire['ask'] = async (sql) => {
    if (sql.endsWith("'/dbs'"))
      return { kind: 'rows', columns, rows: [columns.map((name) => (name === 'DbName' ? 'shop' : '1'))] };
    if (sql.includes('history_tablets')) return answers.shift() ?? later.at(-1) ?? first;
    return { kind: 'rows', columns: [], rows: [] };
  };
  return { ask, isOpen: () => true, close: () => {} };
}

const recorded = recordedLines.find(({ sql, rows }) => sql?.includes('history_tablets') && (rows?.length ?? 0) > 0);
const taskColumns = recorded?.columns?.map(({ name }) => name) ?? [];
const ended = recorded?.rows?.[0] ?? expect.fail('no history was recorded');
const historyOf = (...rows: (typeof ended)[]): Answer => ({ kind: 'rows', columns: taskColumns, rows });
const ofOthers = (...ids: string[]): Answer => historyOf(...ids.map((id) => ended.with(0, id)));

/** What the scenario of the recorded task sees after reading a history of two rows on each wire. */
async function seenAfter(...wires: readonly Wire[]) {
  const reader = new Reader('shop', async () => 0);
  for (const wire of wires) await reader.readHistory(wire, new Set([ended[0] ?? '']), 2);
  return remember(newMemory(), namedLook(await reader.glance(showing(historyOf())), String, [])).observation;
}

test('a task that others have pushed out of the history is kept, so that SC-7 does not miss it', async () => {
  const seen = await seenAfter(showing(historyOf(ended)), showing(ofOthers('999')));
  expect(seen.ended.map(({ TabletId }) => TabletId)).toEqual([ended[0]]);
});

test('a task that is read while it is being filed counts at once, and one that stays open in the history is shown', async () => {
  const open = historyOf(ended.with(taskColumns.indexOf('State'), 'RUNNING'));
  const statesOn = async (wire: Wire) => (await seenAfter(wire)).ended.map(({ State }) => State);
  expect(await statesOn(showing(open, historyOf(ended)))).toEqual([ended[taskColumns.indexOf('State')]]);
  expect(await statesOn(showing(open))).toEqual(['RUNNING']);
});

test('the history has a gap only if it is full, and has no row of the reading before', async () => {
  const gapsWith = async (next: Answer) => (await seenAfter(showing(ofOthers('1', '2')), showing(next))).historyGaps;
  expect(await gapsWith(ofOthers('3', '4'))).toBe(1);
  expect(await gapsWith(ofOthers('2', '3'))).toBeUndefined();
  expect(await gapsWith(ofOthers('3'))).toBeUndefined();
});

test('a disk keeps its medium under a leader that has not heard of it yet', async () => {
  const line = recordedLines.find(({ sql }) => sql === "show proc '/backends'");
  const listed = {
    kind: 'rows',
    columns: line?.columns?.map(({ name }) => name) ?? [],
    rows: line?.rows ?? [],
  } as const;
  const backends = createRowReader(backendsView, neededOfBackends)('SHOW', listed).slice(0, 1);
  const reader = new CapacityReader((answer) => answer, []);
  const mediaUnder = async (medium: string) => {
    const disk = {
      ...Object.fromEntries(Object.keys(disksView.columns).map((name) => [name, ''])),
      PathHash: '7',
      StorageMedium: medium,
      TotalCapacity: '1.000 GB',
      AvailCapacity: '1.000 GB',
      State: 'ONLINE',
    };
    const answer = { kind: 'rows', columns: Object.keys(disk), rows: [Object.values(disk)] } as const;
    reader.forget();
    const look = await reader.look({ ...showing(answer), ask: async () => answer }, backends);
    return [...look.disks.values()].flat().map((each) => each.medium);
  };
  expect([await mediaUnder('SSD'), await mediaUnder('N/A')]).toEqual([['SSD'], ['SSD']]);
  await expect(mediaUnder('TAPE')).rejects.toThrow('expected HDD or SSD');
});

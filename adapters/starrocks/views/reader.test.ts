import { expect, test } from 'vitest';
import { databasesView, disksView } from '../../../model/views/catalog.ts';
import { backendsView } from '../../../model/views/replication.ts';
import { recordedLines } from '../../testing/recordedFrontend.ts';
import type { Answer, Wire } from '../connection/wire.ts';
import { CapacityReader } from './capacityReader.ts';
import { neededOfBackends } from './needed.ts';
import { Reader } from './reader.ts';
import { createRowReader } from './rowCache.ts';

/** A cluster with one empty database, and this history. */
function showing(history: Answer): Wire {
  const columns = Object.keys(databasesView.columns);
  const ask: Wire['ask'] = async (sql) => {
    if (sql.endsWith("'/dbs'"))
      return { kind: 'rows', columns, rows: [columns.map((name) => (name === 'DbName' ? 'shop' : '1'))] };
    return sql.includes('history_tablets') ? history : { kind: 'rows', columns: [], rows: [] };
  };
  return { ask, isOpen: () => true, close: () => {} };
}

test('a task that others have pushed out of the history is kept, so that SC-7 does not miss it', async () => {
  const line = recordedLines.find(({ sql, rows }) => sql?.includes('history_tablets') && (rows?.length ?? 0) > 0);
  const columns = line?.columns?.map(({ name }) => name) ?? [];
  const row = line?.rows?.[0] ?? expect.fail('no history was recorded');
  const own = new Set([row[0] ?? '']);
  const overflowed = showing({ kind: 'rows', columns, rows: [row.with(0, '999')] });
  const reader = new Reader('shop', async () => 0);
  await reader.readHistory(showing({ kind: 'rows', columns, rows: [row] }), own);
  await reader.readHistory(overflowed, own);
  expect((await reader.glance(overflowed)).history.map(({ TabletId }) => TabletId)).toEqual([...own]);
});

test('a task that is read while it is being filed counts once, and one that stays open in the history is shown', async () => {
  const line = recordedLines.find(({ sql, rows }) => sql?.includes('history_tablets') && (rows?.length ?? 0) > 0);
  const columns = line?.columns?.map(({ name }) => name) ?? [];
  const ended = line?.rows?.[0] ?? expect.fail('no history was recorded');
  const open = ended.with(columns.indexOf('State'), 'RUNNING');
  const statesAfter = async (...readings: (typeof ended)[]) => {
    const reader = new Reader('shop', async () => 0);
    for (const row of readings)
      await reader.readHistory(showing({ kind: 'rows', columns, rows: [row] }), new Set([row[0] ?? '']));
    return (await reader.glance(showing({ kind: 'rows', columns, rows: [] }))).history.map(({ State }) => State);
  };
  expect(await statesAfter(open, ended)).toEqual([ended[columns.indexOf('State')]]);
  expect(await statesAfter(open, open)).toEqual(['RUNNING']);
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

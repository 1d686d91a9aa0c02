import { expect, test } from 'vitest';
import { databasesView } from '../../../model/views/catalog.ts';
import { recordedLines } from '../../testing/recordedFrontend.ts';
import type { Answer, Wire } from '../connection/wire.ts';
import { Reader } from './reader.ts';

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

import { expect, test, vi } from 'vitest';
import { getTablesInfo } from '../wire/messages/views.ts';
import { RemoteFailure } from '../wire/thriftCalls.ts';
import { NotOffered, refusalOf } from './refusal.ts';
import { viewRows } from './views.ts';

test.each([
  [new RemoteFailure('Internal error'), false],
  [new Error('Invalid method name'), true],
])('a view that ends in %s is a gap in the simulation: %s', async (error, isGap) => {
  const rows = viewRows({ name: 'tables', user: Buffer.of(0) }, { call: () => Promise.reject(error) });
  const refusal = await rows.then(() => expect.unreachable(), refusalOf);
  expect(refusal instanceof NotOffered).toBe(isGap);
});

test('a table of the grammar that the frontend cannot describe does not hide the other tables', async () => {
  const own = { table_schema: 'db', table_name: 't', properties: '{}' };
  const call = vi.fn().mockImplementation(async (method, { rights }) => {
    if (method === getTablesInfo) return { rows: [own, { table_schema: 'g_db', table_name: 'a' }] };
    if (rights.databases !== 'db') throw new RemoteFailure('Internal error');
    return { rows: [own] };
  });
  expect(await viewRows({ name: 'tables_config', user: Buffer.of(0) }, { call })).toEqual([own]);
});

import { expect, test } from 'vitest';
import { askRows } from '../../../../adapters/starrocks/connection/ask.ts';
import { openWire } from '../../../../adapters/starrocks/connection/wire.ts';
import { createRowReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import { useServer } from '../../../../adapters/testing/servers.ts';
import { statisticView } from '../../../../model/views/replication.ts';
import { createNeglectReader } from './neglectReader.ts';

const { client, server } = useServer('starrocks-main');

/** Makes a table of one tablet and spoils one of its replicas. */
async function damagedTablet(table: string, replicationNum: number): Promise<string> {
  await client.query(
    `CREATE TABLE d.${table} (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1 PROPERTIES ("replication_num" = "${replicationNum}")`,
  );
  const [tablet = '', , backend = ''] = (await client.query(`SHOW TABLET FROM d.${table}`)).rows[0] ?? [];
  const replica = `"tablet_id" = "${tablet}", "backend_id" = "${backend}", "status" = "bad"`;
  await client.query(`ADMIN SET REPLICA STATUS PROPERTIES(${replica})`);
  return tablet ?? '';
}

test('a tablet whose only replica is lost waits for no repair, unlike one that could be copied', async () => {
  await client.query('CREATE DATABASE d');
  const lost = await damagedTablet('single', 1);
  const waiting = await damagedTablet('triple', 3);
  const wire = await openWire({ ...server, user: 'root', password: '', timeoutMs: 10_000 });
  const sql = "SHOW PROC '/statistic'";
  const statistic = createRowReader(statisticView)(sql, await askRows(wire, sql));
  expect(statistic.find(({ DbName }) => DbName === 'd')?.UnhealthyTabletNum).toBe(2);
  const read = createNeglectReader(wire);
  expect(lost).not.toBe(waiting);
  expect(await read(statistic, false)).toEqual([waiting]);
  expect(await read(statistic, true)).toEqual([waiting]);
  wire.close();
});

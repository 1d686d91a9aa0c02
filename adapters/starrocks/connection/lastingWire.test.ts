import { expect, onTestFinished, test } from 'vitest';
import { closeAfterTest } from '../../testing/cleanup.ts';
import { startSqlServer } from '../../testing/sqlServer.ts';
import { byteProxy } from '../../testing/targets.ts';
import { lastingWire } from './lastingWire.ts';
import { openWire } from './wire.ts';

/** A count of 0 columns, their end, a row, and the end of the rows. */
const packets = ['0100000100', '05000002fe00000000', '020000030131', '05000004fe00000000'];

test('a result set without columns is asked for again on a new connection', async () => {
  const server = closeAfterTest(
    await startSqlServer(() => ({ kind: 'rows', columns: [{ name: 'BeId', type: 'string' }], rows: [['1']] })),
  );
  const malformed = [Buffer.from(packets.join(''), 'hex')];
  const { host, port } = closeAfterTest(await byteProxy(server, /SHOW PROC/, (answer) => malformed.pop() ?? answer));
  const open = () => openWire({ host, port, user: 'root', password: '', timeoutMs: 60_000 });
  const first = await open();
  const wire = lastingWire(first, open);
  onTestFinished(() => wire.close());

  expect(await wire.ask("SHOW PROC '/cluster_balance/cluster_load_stat/HDD'")).toMatchObject({ rows: [['1']] });
  expect(first.isOpen()).toBe(false);
});

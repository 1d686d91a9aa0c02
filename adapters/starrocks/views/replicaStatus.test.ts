import { afterAll, beforeAll, expect, test } from 'vitest';
import type { RunningServer } from '../../../extensions/server/serve.ts';
import { at } from '../../../model/util/vector.ts';
import type { AsyncAdapter } from '../../adapter.ts';
import { mutants } from '../../mutants/catalog.ts';
import { startServer } from '../../testing/servers.ts';
import { connectTo, smallTable, smallTopology } from '../../testing/wrongSessions.ts';

let server: RunningServer;
let adapter: AsyncAdapter;

beforeAll(async () => {
  const mutant = mutants.find(({ name }) => name === 'missing-row-too-short');
  if (mutant === undefined) throw new RangeError('no such mutant');
  server = await startServer('documented-3.4', { rules: mutant.rules });
  adapter = await connectTo(server);
});
afterAll(async () => {
  await adapter.close();
  await server.close();
});

test('a row of a missing replica that is too short is shown as it came, and counts as missing', async () => {
  const session = await adapter.open(smallTopology);
  await session.apply({ ...smallTable, replicationNum: 2 }, []);
  await session.apply({ do: 'alterReplicationNum', table: 't1', partition: 'p1', replicationNum: 3 }, []);
  const { tablets } = await session.observe();
  expect(at(tablets, 0)).toMatchObject({ missing: 1, replicas: [{ Status: 'OK' }, { Status: 'OK' }] });
  const outcome = await session.apply({ do: 'showReplicaStatus', table: 't1' }, []);
  if (outcome.kind !== 'listed') expect.fail(outcome.kind);
  const [{ columns, rows } = expect.fail('no result')] = outcome.results;
  expect(rows.map((cells) => cells.length - columns.length)).toEqual([0, 0, -2]);
  await session.close();
});

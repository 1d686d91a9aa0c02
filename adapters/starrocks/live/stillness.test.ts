import { expect, test } from 'vitest';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { toArray } from '../../../model/util/vector.ts';
import { memoryAdapter } from '../../memory.ts';
import { isAtRest } from './stillness.ts';

/** A table on three backends, all of whose replicas are shown as OK. */
function lookWith(dead: number): Parameters<typeof isAtRest> {
  const session = memoryAdapter(profiles['documented-3.4']).open(plainCluster(3));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 }, []);
  const seen = session.observe();
  const tablets = toArray(seen.tablets).filter((tablet) => tablet !== undefined);
  const backends = seen.backends.map(({ id }, nth) => ({ BackendId: id, Alive: nth >= dead }));
  const tables = seen.tables.map((table) => ({
    ...table,
    partitions: table.partitions.map((partition) => ({ ...partition, id: '1', tablets })),
  }));
  const look = { backends, tables, pending: [], running: [], scheduled: [], hints: [] };
  return [look, (id) => backends.some(({ BackendId, Alive }) => Alive && BackendId === id)];
}

test('a cluster is not at rest while a replica lies on a dead backend, whatever its status says', () => {
  expect([0, 1].map((dead) => isAtRest(...lookWith(dead)))).toEqual([true, false]);
});

test('nor while a loss is unnoticed, or a backend is about to leave', () => {
  const [look, isRunning] = lookWith(0);
  const lost = look.tables[0]?.partitions[0]?.tablets[0]?.replicas[0]?.ReplicaId ?? '';
  const backends = look.backends.map((backend) => ({ ...backend, SystemDecommissioned: true }));
  expect([isAtRest(look, isRunning, new Set([lost])), isAtRest({ ...look, backends }, isRunning)]).toEqual([
    false,
    false,
  ]);
});

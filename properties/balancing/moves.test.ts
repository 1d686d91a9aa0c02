import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { profileNamed } from '../../model/profile.ts';
import { Cluster } from '../questions/index.ts';
import { countedOn } from './moves.ts';

test('a replica that is about to go counts no more where a partition is evened out', () => {
  const disks = [{ medium: 'HDD', totalBytes: 2 ** 40 }] as const;
  const session = memoryAdapter(profileNamed('starrocks-3.4') ?? expect.unreachable()).open({
    backends: ['b1', 'b2', 'b3'].map((name) => ({ name, disks })),
  });
  session.apply({ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 2 }, []);
  const seen = session.observe();
  const [first, second] = Cluster.allTablets(seen);
  if (first === undefined || second === undefined) expect.unreachable();
  const leaving = { ...first, replicas: first.replicas.map((row) => ({ ...row, State: 'DECOMMISSION' })) };
  const id = seen.backends[0]?.id ?? '';
  expect([countedOn([first, second], id), countedOn([leaving, second], id)]).toEqual([2, 1]);
});

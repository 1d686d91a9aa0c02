import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { watchReplaced } from './replaced.ts';

const load = { load: 'l1', table: 't1', partitions: ['p1'] };
/** Every backend has a replica, so the successor of a bad one can only go to the same backend. */
const replacement: readonly Command[] = [
  { do: 'setReplicaStatus', table: 't1', partition: 'p1', bucket: 0, backend: 'b1', status: 'bad' },
  { do: 'advance', seconds: 600 },
];

function hasHappenedIn(...commands: readonly Command[]): boolean {
  const session = memoryAdapter(profiles['starrocks-main']).open(plainCluster(3));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 }, []);
  const watch = watchReplaced();
  return commands
    .map((command) => {
      const before = session.observe();
      session.apply(command, []);
      return watch(before, session.observe(), command).length > 0;
    })
    .includes(true);
}

test('only a replacement while a load is open counts', () => {
  const begin: Command = { do: 'beginLoad', ...load };
  expect(hasHappenedIn(begin, ...replacement)).toBe(true);
  expect(hasHappenedIn(begin, { do: 'commitLoad', load: 'l1' }, ...replacement)).toBe(false);
  expect(hasHappenedIn(begin, { do: 'abortLoad', load: 'l1' }, ...replacement)).toBe(false);
  expect(hasHappenedIn({ do: 'load', ...load }, ...replacement)).toBe(false);
});

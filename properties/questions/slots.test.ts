import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newLedger } from '../../model/history/ledger.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Step } from './property.ts';
import { enterResidue } from './residue.ts';
import { isDestination, kindOn } from './slots.ts';

const profile = profiles['documented-3.4'];

/** The kind of a wrong count at a running clone's destination, after the disk at one of its ends was seen offline. */
function kindAfter(offline: 'SrcPath' | 'DestPath', AvailSlots: number): string {
  const session = memoryAdapter(profile).open(plainCluster(2));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 1 }, []);
  session.apply({ do: 'alterReplicationNum', table: 't1', replicationNum: 2 }, []);
  const before = session.observe();
  const command = { do: 'advance', seconds: 600 } as const;
  const outcome = session.apply(command, []);
  const seen = session.observe();
  const clone = seen.ended[0] ?? expect.fail('no clone');
  const backends = seen.backends.map((each) => ({
    ...each,
    disks: each.disks.map((disk) => ({ ...disk, online: disk.pathHash !== clone[offline] })),
  }));
  const after = { ...seen, running: [clone], ended: [] };
  const step: Step = { index: 2, command, outcome, before, after, ledger: newLedger(), profile };
  enterResidue({ ...step, after: { ...after, backends } });
  const path = seen.slots.find((each) => isDestination(clone, each)) ?? expect.fail('no path');
  return kindOn(step, { ...path, TotalSlots: 3, AvailSlots }, 'unexplained');
}

test('a disk that was offline under a clone explains only a surplus, and only on its own path', () => {
  expect(kindAfter('DestPath', 3)).toBe('surplus on a disk that came back');
  expect(kindAfter('DestPath', 1)).toBe('unexplained');
  expect(kindAfter('SrcPath', 3)).toBe('unexplained');
});

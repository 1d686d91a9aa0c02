import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newLedger } from '../../model/history/ledger.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { tabletWithId } from './cluster.ts';
import { factsOfUnrepaired } from './unrepaired.ts';

const profile = profiles['documented-3.4'];

/** The facts of a tablet whose repair waits with this message, while another is cloned to a disk with this much room. */
function factsWhileWaiting(ErrMsg: string, freeBytes: number) {
  const session = memoryAdapter(profile).open(plainCluster(2));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 1, partitions: ['p1'], buckets: 1 }, []);
  session.apply({ do: 'alterReplicationNum', table: 't1', replicationNum: 2 }, []);
  const before = session.observe();
  const command = { do: 'advance', seconds: 600 } as const;
  const outcome = session.apply(command, []);
  const seen = session.observe();
  const clone = seen.ended[0] ?? expect.fail('no clone');
  const after = {
    ...seen,
    backends: seen.backends.map((each) => ({ ...each, disks: each.disks.map((disk) => ({ ...disk, freeBytes })) })),
    pending: [{ ...clone, ErrMsg, DestBe: '-1' }],
    ended: [{ ...clone, TabletId: '99999' }],
  };
  const step = { index: 2, command, outcome, before, after, ledger: newLedger(), profile };
  return factsOfUnrepaired({ ...step, isReal: true }, tabletWithId(seen, clone.TabletId) ?? expect.fail('no tablet'));
}

test("another tablet's clone to a full disk explains only a repair that waits for a slot", () => {
  expect(factsWhileWaiting('path busy, wait for next round', 0)).toHaveProperty('copiedToFullDisk', true);
  expect(factsWhileWaiting('path busy, wait for next round', 2 ** 40)).not.toHaveProperty('copiedToFullDisk');
  expect(factsWhileWaiting('unable to find source replica', 0)).not.toHaveProperty('copiedToFullDisk');
});

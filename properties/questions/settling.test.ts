import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { newLedger } from '../../model/history/ledger.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import { overtimeMs } from './settling.ts';

const profile = profiles['documented-3.4'];

test.each([
  ['consecutive full clone needs to delay', 30_000],
  ['unable to find dest path for new replica', 0],
])('half a minute in which a repair waits with "%s" extends its time by %i ms', (ErrMsg, extension) => {
  const session = memoryAdapter(profile).open(plainCluster(4));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1 }, []);
  session.apply({ do: 'alterReplicationNum', table: 't1', replicationNum: 4 }, []);
  const before = session.observe();
  const command = { do: 'advance', seconds: 30 } as const;
  const outcome = session.apply(command, []);
  const seen = session.observe();
  const task = [...seen.pending, ...seen.ended][0] ?? expect.fail('no task');
  const after = { ...seen, pending: [{ ...task, ErrMsg }], ended: [] };
  expect(overtimeMs({ index: 2, command, outcome, before, after, ledger: newLedger(), profile }, 0)).toBe(extension);
});

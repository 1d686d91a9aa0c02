import { expect, test } from 'vitest';
import { plainCluster } from '../../../model/plainCluster.ts';
import { profiles } from '../../../model/profile.ts';
import { UnrestError } from '../../adapter.ts';
import { memoryAdapter } from '../../memory.ts';
import type { SqlLook } from '../views/look.ts';
import { SteadyLooks } from './steadyLooks.ts';

const lists = { backends: [], tables: [], pending: [], running: [], history: [], scheduled: [], slots: [], hints: [] };
const idle: SqlLook = { ...lists, nowMs: 0, disks: new Map(), load: { HDD: [], SSD: [] } };
const busy: SqlLook = { ...idle, hints: [{ Database: '1', Table: '2', Partition: '3', RemainingTimeMs: 1 }] };

/** A cluster that shows these looks in turn, and then stays as the last one. */
function showing(first: SqlLook, ...later: SqlLook[]) {
  const shown = [first, ...later];
  const read: string[] = [];
  const clock = { ms: 0, msPerGlance: 0 };
  const glance = async (): Promise<SqlLook> => {
    read.push('glance');
    clock.ms += clock.msPerGlance;
    return shown.shift() ?? later.at(-1) ?? first;
  };
  const looks = new SteadyLooks({ glance, readCostly: async () => void read.push('costly') }, () => clock.ms);
  return { looks, read, clock };
}

test('history and disks are read again until the glances around them agree', async () => {
  const { looks, read } = showing(idle, busy);
  expect(await looks.take()).toBe(busy);
  expect(read).toEqual(['glance', 'costly', 'glance', 'costly', 'glance']);
});

test('a round that only retries the waiting tasks does not spoil a look', async () => {
  const session = memoryAdapter(profiles['documented-3.4']).open(plainCluster(3));
  session.apply({ do: 'createTable', table: 't1', replicationNum: 2, partitions: ['p1'], buckets: 16 }, []);
  session.apply({ do: 'alterReplicationNum', table: 't1', replicationNum: 3 }, []);
  session.apply({ do: 'advance', seconds: 20 }, []);
  const { pending } = session.observe();
  const scheduled = pending.map(({ TabletId }) => TabletId);
  expect(pending.length).toBeGreaterThan(1);
  const retried = pending.map((task) => ({ ...task, FailedSched: task.FailedSched + 1 })).reverse();
  const { looks, read } = showing({ ...idle, pending, scheduled }, { ...idle, pending: retried, scheduled });
  await looks.take();
  expect(read).toEqual(['glance', 'costly', 'glance']);
  // A round has ended these between the list of tasks and that of their ids.
  expect(await showing({ ...idle, pending }, { ...idle, pending }, idle).looks.take()).toEqual(idle);
});

test.each([
  ['a read on an idle cluster', idle, 'reads', 0, ['glance']],
  ['a read while there is a hint', busy, 'reads', 0, ['glance', 'costly', 'glance']],
  ['a slow read', idle, 'reads', 1_000, ['glance', 'costly', 'glance']],
  ['a change', idle, 'changes', 0, ['glance', 'costly', 'glance']],
] as const)('what is read after %s', async (_, look, effect, ms, expected) => {
  const { looks, read, clock } = showing(look);
  await looks.take();
  read.length = 0;
  looks.noteCommand(effect);
  clock.ms = ms;
  await looks.take();
  expect(read).toEqual(expected);
});

test.each<[string, SqlLook]>([
  ['an id without a task', { ...idle, scheduled: ['7'] }],
  [
    'a slot without a clone',
    { ...idle, slots: [{ BeId: '1', PathHash: '2', AvailSlots: 7, TotalSlots: 8, AvgRate: '0' }] },
  ],
])('%s is believed only when it lasts', async (_, loose) => {
  expect(await showing(loose, loose, idle).looks.take()).toEqual(idle);
  const { looks, clock } = showing(loose);
  clock.msPerGlance = 1_000;
  expect(await looks.take()).toBe(loose);
});

test('views that never stand still are given up', async () => {
  const { looks, clock } = showing(idle, busy, idle, busy, idle);
  clock.msPerGlance = 60_000;
  await expect(looks.take()).rejects.toThrow(UnrestError);
});

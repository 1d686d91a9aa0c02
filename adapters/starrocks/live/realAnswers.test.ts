import { expect, onTestFinished, test } from 'vitest';
import { profiles } from '../../../model/profile.ts';
import { UnreliableError } from '../../adapter.ts';
import { controlPortFaults } from '../../testing/controlPortFaults.ts';
import { useTimedServer } from '../../testing/servers.ts';
import { connect } from '../adapter.ts';
import { mustDo } from '../connection/ask.ts';
import { createPool } from '../connection/pool.ts';
import type { Answer, Wire } from '../connection/wire.ts';
import type { FaultInjector } from './faultInjector.ts';
import { ConfirmedFaults } from './faults/confirmedFaults.ts';
import { runScript } from './faults/scripts.ts';
import { tune } from './tune.ts';
import { Journal } from './undo/journal.ts';

/** What a cluster of 3.4.3 with real backends does otherwise than the reference server. */

const profile = profiles['starrocks-3.4'];
const { server, client } = useTimedServer('starrocks-3.4', { controlPort: 0 });
const [DELAY, SLOTS] = ['tablet_sched_repair_delay_factor_second', 'tablet_sched_slot_num_per_path'];

function answering(answer: (sql: string) => Answer): Wire {
  return { ask: async (sql) => answer(sql), isOpen: () => true, close: () => {} };
}

async function forgetSettings(): Promise<void> {
  await client.query(`ADMIN SET FRONTEND CONFIG ("${DELAY}" = "60")`);
  await client.query(`ADMIN SET FRONTEND CONFIG ("${SLOTS}" = "8")`);
}

test('a leader that restarts gets its settings again, and one that has lost them unnoticed is not accused', {
  tags: 'long',
}, async () => {
  const real = controlPortFaults(server);
  const faults: FaultInjector = {
    ...real,
    commands: new Set(['changeLeader']),
    inject: (...fault) => real.inject(...fault).then(forgetSettings),
  };
  const live = { faults, isTuned: true, without: ['failWrites', 'loseReplica', 'compact'] } as const;
  const adapter = await connect(`mysql://root@${server.host}:${server.port}/`, {
    profile,
    allowDestructive: true,
    live,
  });
  try {
    const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
    await session.apply({ do: 'setConfig', name: SLOTS, value: '3' }, []);
    await session.apply({ do: 'changeLeader' }, []);
    await expect(session.confirm?.(['CK-1 never queued'])).resolves.toBeUndefined();

    await forgetSettings();
    await expect(session.confirm?.(['CK-1 never queued'])).rejects.toThrow(UnreliableError);
  } finally {
    await adapter.close();
  }
});

test('tuning switches off the statistics that a first load would wait for, unless others have tables', async () => {
  const name = 'enable_statistic_collect_on_first_load';
  const wire = answering(() => ({
    kind: 'rows',
    columns: ['Key', 'Value', 'IsMutable'],
    rows: [[name, 'true', 'true']],
  }));
  const tuned = (isAlone: boolean) => tune(wire, new Journal('000000abcdef'), isAlone);

  expect([await tuned(true), await tuned(false)]).toEqual([new Map([[name, 'false']]), new Map()]);
});

test('the status of a compaction is printed by the only form of toString that a backend has', async () => {
  const failure = [["Runtime error: Status does not implement 'toString()'."], ['  at: main:1']];
  const wire = answering((sql) => ({
    kind: 'rows',
    columns: ['result'],
    rows: sql.includes('.toString(true)') ? [['OK']] : failure,
  }));

  expect(await runScript(wire, 'compact', { id: '10001', tabletId: '10019' })).toBeUndefined();
});

test('a disk that leaves the list has failed, although the next one is online in its place', async () => {
  const disks = [0, 1].map((nth) => [`/opt/starrocks/be1/disk${nth}`, 'ONLINE']);
  const pool = createPool(async () => answering(() => ({ kind: 'rows', columns: ['RootPath', 'State'], rows: disks })));
  onTestFinished(pool.close);
  const breaking: FaultInjector = { commands: new Set(), inject: async () => void disks.shift(), heal: async () => {} };
  const backend = { name: 'b1', id: '10001', host: 'be1', heartbeatPort: 9050 };
  const faults = new ConfirmedFaults(breaking, pool, profile, new Set());

  await expect(faults.inject({ do: 'failDisk', backend: 'b1', disk: 0 }, backend)).resolves.toBeUndefined();
});

test('a statement of the kit is repeated while the catalog is locked, but not for ever', async () => {
  const busy: Answer = { kind: 'error', errno: 1064, message: 'Failed to acquire globalStateMgr lock. Try again' };
  const answers: Answer[] = [busy, busy, { kind: 'ok', info: '' }];
  const wire = answering(() => answers.shift() ?? busy);

  await expect(mustDo(wire, 'CREATE DATABASE d')).resolves.toBeUndefined();
  await expect(mustDo(wire, 'CREATE DATABASE d')).rejects.toThrow('Try again');
});

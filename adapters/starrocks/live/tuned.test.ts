import { expect, test } from 'vitest';
import { profileNamed } from '../../../model/profile.ts';
import { tempFolder } from '../../testing/cleanup.ts';
import { useTimedServer } from '../../testing/servers.ts';
import { connect } from '../adapter.ts';

const profile = profileNamed('starrocks-main') ?? expect.fail('no such profile');
const slots = 'tablet_sched_slot_num_per_path';

const { client, server } = useTimedServer('starrocks-main');
const folder = tempFolder();

async function config(): Promise<ReadonlyMap<string, string>> {
  const { rows } = await client.query('ADMIN SHOW FRONTEND CONFIG');
  return new Map(rows.map(([name, , value]) => [name ?? '', value ?? '']));
}

function adapterThere() {
  const live = { isTuned: true, memoryFolder: folder };
  return connect(`mysql://root@${server.host}:${server.port}/`, { profile, allowDestructive: true, live });
}

test('a tuned target has its configuration back, whatever scenarios have set', { tags: 'long' }, async () => {
  const before = await config();
  const adapter = await adapterThere();
  expect(adapter.inForce?.repairDelayMs).toBe(1_000);
  expect(adapter.capabilities.has('setConfig')).toBe(true);
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  await session.apply({ do: 'setConfig', name: 'schedule_slot_num_per_path', value: '3' }, []);
  await session.apply({ do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'TRUE' }, []);
  const delay = 'tablet_sched_repair_delay_factor_second';
  await session.apply({ do: 'setConfig', name: delay, value: before.get(delay) ?? '' }, []);
  expect((await config()).get(slots)).toBe('3');
  await session.close();
  expect((await config()).get(slots)).toBe(before.get(slots));
  await adapter.close();
  expect(await config()).toEqual(before);
  expect((await client.column('SHOW DATABASES')).filter((name) => name?.startsWith('tabletproof_'))).toEqual([]);
});

test('no scenario sets an item that guards data', { tags: 'long' }, async () => {
  const adapter = await adapterThere();
  const session = await adapter.open(adapter.topology ?? expect.fail('no topology'));
  const name = 'tablet_sched_consecutive_full_clone_delay_sec';
  await expect(session.apply({ do: 'setConfig', name, value: '0' }, [])).rejects.toThrow('guards data');
  // Twice the interval of the checker and that of the reports, which were seen to come every two seconds.
  expect((await config()).get(name)).toMatch(/^4[46]$/);
  await session.close();
  await adapter.close();
});

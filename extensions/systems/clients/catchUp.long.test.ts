/** Whether `compact` of the built-in clients really makes a server discard its log. The servers themselves are asked. */
import { spawnSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { MongoClient } from 'mongodb';
import { expect, onTestFinished, test } from 'vitest';
import { locate } from '../../host/processes/guard.ts';
import { Processes, ports, retry } from '../index.ts';
import { mongodbClient } from './mongodb.ts';
import { postgresClient } from './postgres.ts';

const lacks = (program: string): boolean => spawnSync(program, ['--version']).status !== 0;
const nodes = ['a'];

test.skipIf(lacks('initdb'))(
  'PostgreSQL discards its log beside a limited slot, and says so if a slot keeps it',
  async () => {
    const processes = new Processes();
    const addresses = await ports(nodes);
    const client = await postgresClient({ nodes, addresses, leader: 'a' });
    onTestFinished(() => client.close().then(processes.close));
    const options = { node: 'a', unprivileged: true };
    await processes.run(
      'initdb',
      '-D data -U postgres -A trust --wal-segsize=1 --no-locale --no-sync'.split(' '),
      options,
    );
    const settings = ['listen_addresses=127.0.0.1', `port=${addresses.a}`, 'unix_socket_directories=', 'fsync=off'];
    const server = join(dirname(realpathSync(locate('initdb', process.env.PATH))), 'postgres');
    processes.start('a', server, ['-D', 'data', ...settings.flatMap((each) => ['-c', each])], options);
    await retry(() => client.query('a', "SELECT pg_create_physical_replication_slot('away', true)"));
    const compact = async () => {
      const isDiscarded = await (await client.catchUp()).compact?.();
      return [isDiscarded, (await client.query('a', 'SELECT wal_status FROM pg_replication_slots'))[0]?.wal_status];
    };
    expect(await compact()).toEqual([false, 'reserved']);

    await client.query('a', "ALTER SYSTEM SET max_slot_wal_keep_size = '24MB'");
    await client.query('a', 'SELECT pg_reload_conf()');
    const limit = () => client.query('a', 'SHOW max_slot_wal_keep_size');
    await expect.poll(limit, { timeout: 60_000 }).toEqual([{ max_slot_wal_keep_size: '24MB' }]);
    expect(await compact()).toEqual([true, 'lost']);
  },
);

test.skipIf(lacks('mongod'))('MongoDB discards its oplog, which it keeps until a checkpoint', async () => {
  const processes = new Processes();
  const addresses = await ports(nodes);
  const host = `127.0.0.1:${addresses.a}`;
  const settings = `--dbpath . --bind_ip 127.0.0.1 --nounixsocket --port ${addresses.a} --replSet rs --oplogSize 16 --syncdelay 5`;
  processes.start('a', 'mongod', settings.split(' '));
  const own = new MongoClient(`mongodb://${host}`, { directConnection: true });
  const client = await mongodbClient({ nodes, addresses });
  onTestFinished(() => Promise.all([own.close(), client.close()]).then(processes.close));
  await retry(() => own.db('admin').command({ replSetInitiate: { _id: 'rs', members: [{ _id: 0, host }] } }));
  expect(await (await client.prepare()).write('w1')).toBe('ok');
  const entries = () => own.db('local').collection('oplog.rs').countDocuments({ 'o._id': 'w1' });
  expect(await entries()).toBe(1);
  const isDiscarded = await (await client.catchUp()).compact?.();
  expect([isDiscarded, await entries()]).toEqual([true, 0]);
});

import { expect, test } from 'vitest';
import { etcdClient } from './etcd.ts';
import { mysqlClient } from './mysql.ts';
import { isOnThisMachine } from './passwords.ts';
import { postgresClient } from './postgres.ts';
import { redisClient } from './redis.ts';

const interfaces = {
  eth0: [{ address: '192.0.2.5', cidr: '192.0.2.5/24' }],
  'br-lan': [{ address: '198.51.100.1', cidr: '198.51.100.1/24' }],
  'br-0123456789ab': [
    { address: '172.18.0.1', cidr: '172.18.0.1/16' },
    { address: 'fe80::1', cidr: 'fe80::1/64' },
  ],
};

test.each([
  ['localhost', true],
  ['127.0.0.2', true],
  ['192.0.2.5', true],
  ['172.18.3.4', true],
  ['192.0.2.6', false],
  ['198.51.100.2', false],
  ['172.19.0.2', false],
  ['db.invalid', false],
  ['127.999.0.1', false],
])('%s is on this machine: %s', (host, expected) => {
  expect(isOnThisMachine(host, interfaces)).toBe(expected);
});

// Clients connect on demand, so nothing is sent here.
const addresses = { near: 5000, far: 'db.invalid:5000' };

test.each([mysqlClient, postgresClient, redisClient, etcdClient])(
  '%o has a password only for this machine',
  { tags: 'long' },
  async (open) => {
    const refusal = 'the password would travel to far (db.invalid) without TLS';
    await expect(open({ addresses, nodes: ['near', 'far'], password: 'hunter2!' })).rejects.toThrow(refusal);
    await expect(open({ addresses, nodes: ['near'], entry: ['far'], password: 'hunter2!' })).rejects.toThrow(refusal);
    await (await open({ addresses, nodes: ['near'], password: 'hunter2!' })).close();
    await (await open({ addresses, nodes: ['far'] })).close();
  },
);

test("a Sentinel's password stays on this machine too", async () => {
  const options = { addresses, nodes: ['near'], sentinels: ['far'], sentinelPassword: 'hunter2!' };
  await expect(redisClient(options)).rejects.toThrow('would travel to far');
});

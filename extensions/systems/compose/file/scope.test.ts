import { expect, test } from 'vitest';
import { clusterOf } from '../testing/projects.ts';
import { leftOutOf, systemNameOf } from './scope.ts';

const environment = { POSTGRES_DB: 'orders', POSTGRES_USER: 'clerk', POSTGRES_PASSWORD: 'scope-example-1' };
const db = { image: 'postgres:18', environment };
const block = { client: 'postgres', nodes: ['db'], leader: 'db' };

test('the name of a system has its service, its database and its account', () => {
  expect(systemNameOf(clusterOf({ db }, block))).toBe('the service db (database orders, account clerk)');
  expect(systemNameOf(clusterOf({}))).toBe('the services a and b (database tabletproof, account root)');
  expect(systemNameOf(clusterOf({}, { client: 'etcd' }))).toBe('the services a and b');
});

test('an account that is also the password is not named', () => {
  const same = { ...environment, POSTGRES_USER: 'Quill7Harbor', POSTGRES_PASSWORD: 'Quill7Harbor' };
  expect(systemNameOf(clusterOf({ db: { ...db, environment: same } }, block))).toBe('the service db (database orders)');
});

test('a backup and a second store that the block leaves out are named, and the application is not', () => {
  const nightly = { image: 'prodrigestivill/postgres-backup-local', environment: { POSTGRES_HOST: 'db' } };
  const services = { db, nightly, cache: { image: 'valkey/valkey:9' }, web: { image: 'example/shop:1' } };
  const partsWith = (keys: object) => leftOutOf(clusterOf(services, { ...block, ...keys })).untestedParts;
  expect(partsWith({ skip: ['nightly', 'cache', 'web'] })).toEqual([
    expect.stringMatching(/^the backup by nightly /),
    expect.stringMatching(/^the store cache /),
  ]);
  const backup = { service: 'nightly', run: '/backup.sh', list: 'ls /backups', restore: 'true' };
  expect(partsWith({ skip: ['web'], backup })).toEqual([expect.stringMatching(/^the store cache /)]);
  expect(partsWith({ backup, stores: { cache: { client: 'redis', nodes: ['cache'] } } })).toEqual([]);
  expect(partsWith({ backup, caches: ['cache'] })).toEqual([]);
});

test('the data that no backup covers is named', () => {
  const web = { image: 'example/shop:1', volumes: [{ type: 'volume', source: 'uploads', target: '/srv' }] };
  expect(leftOutOf(clusterOf({ db, web }, block)).withoutBackup).toEqual([
    'the data of db',
    'the files in the volume uploads (/srv in web)',
  ]);
});

test('a store that only elects the leader of another is not named', () => {
  const patroni = { image: 'patroni', environment: { PATRONI_ETCD3_HOSTS: 'etcd:2379' } };
  const services = { a: patroni, b: patroni, etcd: { image: 'quay.io/coreos/etcd' } };
  expect(leftOutOf(clusterOf(services, { client: 'postgres', failover: true })).untestedParts).toEqual([]);
});

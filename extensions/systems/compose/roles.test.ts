import { expect, test } from 'vitest';
import type { Service } from './file/project.ts';
import { settlingOf, votingOf } from './roles.ts';
import { clusterOf } from './testing/projects.ts';

const etcd = { image: 'quay.io/coreos/etcd' };

test.each<[string, Record<string, Service>, object, boolean]>([
  ['Sentinel', { s: {} }, { client: 'redis', sentinels: ['s'] }, true],
  ['Patroni', { etcd }, { client: 'postgres', failover: true }, true],
  ['MongoDB with an arbiter', { arbiter: {} }, { client: 'mongodb' }, true],
  ['voters that only the block knows', {}, { failover: true, outsideVoters: true }, true],
  ['MongoDB alone', {}, { client: 'mongodb' }, false],
  ['a group that votes itself', {}, { failover: true }, false],
  ['a fixed leader beside an etcd', { etcd }, { client: 'postgres', leader: 'a' }, false],
])('whether two nodes have outside voters: %s', (_, services, block, expected) => {
  expect(votingOf(clusterOf(services, block)).outsideVoters).toBe(expected);
});

test('the verdict names the voters that no partition cuts off', () => {
  const { notes } = votingOf(
    clusterOf({ s: {}, t: {} }, { client: 'redis', sentinels: ['s', 't'], sides: { s: 'b' } }),
  );
  expect(notes).toContainEqual(expect.stringContaining('No partition cut t off'));
});

test.each<[string, Record<string, Service>, object, number]>([
  ['no failover', {}, {}, 30_000],
  ["Patroni's defaults", { a: { image: 'patroni' } }, { client: 'postgres' }, 60_000],
  ["Sentinel's default", { s: { command: ['redis-sentinel'] } }, { client: 'redis' }, 50_000],
  [
    'a quick Sentinel',
    { s: { command: ['echo down-after-milliseconds m 5000; redis-sentinel'] } },
    { client: 'redis' },
    30_000,
  ],
  ["MySQL's default retry", { b: { command: ['CHANGE MASTER TO'] } }, {}, 80_000],
  ['a quick retry', {}, { setup: [{ service: 'b', run: 'CHANGE MASTER TO MASTER_CONNECT_RETRY=1' }] }, 30_000],
  ['what the block says', { a: { image: 'patroni' } }, { client: 'postgres', settleMs: 9000 }, 9000],
])('the time to settle leaves room for %s', (_, services, block, expected) => {
  expect(settlingOf(clusterOf(services, block)).settleMs).toBe(expected);
});

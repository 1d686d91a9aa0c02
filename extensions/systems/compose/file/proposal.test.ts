import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { clusterOf, projectOf } from '../testing/projects.ts';
import type { Service } from './project.ts';
import { proposalFor } from './proposal.ts';

/** A service of this image that mounts a text at `/etc/settings`. */
function withSettings(image: string, text: string): Service {
  const source = join(tempFolder(), 'settings');
  writeFileSync(source, text);
  return { image, volumes: [{ type: 'bind', source, target: '/etc/settings' }] };
}

test.each<[string, Record<string, Service>, object]>([
  [
    'a primary with a replica, beside a cache and an exporter',
    {
      db: { image: 'mysql:8.4', volumes: [{ type: 'volume', target: '/var/lib/mysql' }] },
      'db-replica': { image: 'mysql:8.4' },
      cache: { image: 'redis' },
      metrics: { image: 'prom/mysqld-exporter', privileged: true },
    },
    {
      client: 'mysql',
      nodes: ['db', 'db-replica'],
      leader: 'db',
      quorum: 1,
      skip: ['cache', 'metrics'],
      stores: { cache: { client: 'redis', nodes: ['cache'], leader: 'cache' } },
    },
  ],
  [
    'one image in three roles',
    {
      etcd: { image: 'patroni', command: ['etcd'] },
      proxy: { image: 'patroni', command: ['haproxy'], ports: [{ target: 5000 }] },
      one: { image: 'patroni' },
      two: { image: 'patroni' },
    },
    {
      client: 'postgres',
      nodes: ['one', 'two'],
      failover: true,
      quorum: 1,
      entry: 'proxy:5000',
      sides: { etcd: 'two' },
    },
  ],
  [
    'Sentinel',
    { a: { image: 'redis' }, b: { image: 'redis' }, watcher: { image: 'redis', command: ['redis-sentinel', '/conf'] } },
    { client: 'redis', nodes: ['a', 'b'], sentinels: ['watcher'], quorum: 1, sides: { watcher: 'b' } },
  ],
  [
    'two nodes with three Sentinels',
    { a: { image: 'redis' }, b: { image: 'redis' }, s: { image: 'bitnami/redis-sentinel', deploy: { replicas: 3 } } },
    { client: 'redis', nodes: ['a', 'b'], sentinels: ['s'], quorum: 1, sides: { 's-1': 'a', 's-2': 'b', 's-3': 'b' } },
  ],
  [
    'a replica that is named backup, beside a job of that name',
    {
      main: { image: 'mariadb', environment: { MARIADB_REPLICATION_MODE: 'master' } },
      'db-backup': { image: 'mariadb', environment: { MARIADB_REPLICATION_MODE: 'slave' } },
      backup: { image: 'mariadb' },
    },
    { client: 'mysql', nodes: ['main', 'db-backup'], leader: 'main', quorum: 1, skip: ['backup'] },
  ],
  [
    'a shell, and a proxy whose statistics come first',
    {
      a: { image: 'postgres' },
      replica: { image: 'postgres', command: ['sh', '-c', 'sleep 5; exec postgres'] },
      shell: { image: 'postgres', command: ['psql', '-U', 'postgres'] },
      lb: { image: 'haproxy', ports: [{ target: 7000 }, { target: 5555 }] },
    },
    { client: 'postgres', nodes: ['a', 'replica'], leader: 'a', quorum: 1, entry: 'lb:5555' },
  ],
  [
    'Galera with its default reads',
    { a: { image: 'mariadb', command: ['--wsrep-on=ON'] }, b: { image: 'mariadb', command: ['--wsrep-on=ON'] } },
    { client: 'mysql', nodes: ['a', 'b'], leader: 'any', staleReads: true, quorum: 2 },
  ],
  [
    'a replica set that nobody initiates, with an arbiter and an application',
    {
      a: { image: 'mongo', command: ['--replSet', 'rs'] },
      b: { image: 'mongo', command: ['mongod', '--replSet', 'rs', '--port', '27018'] },
      arbiter: { image: 'mongo', command: ['--replSet', 'rs'] },
      app: { environment: { URL: 'mongodb://a,b/?w=2&readConcernLevel=majority' } },
    },
    {
      client: 'mongodb',
      nodes: ['a', 'b'],
      writeConcern: 2,
      readConcern: 'majority',
      quorum: 2,
      sides: { arbiter: 'b' },
      setup: [{ service: 'a', run: expect.stringMatching(/"b:27018".*"arbiter:27017", arbiterOnly/) }],
    },
  ],
])('the proposal for %s is a valid block', (_, services, expected) => {
  const block = parse(proposalFor(projectOf(services)).block)['x-tabletproof'];
  expect(block).toEqual(expected);
  expect(clusterOf(services, block).nodes).toEqual(block.nodes);
});

test("HAProxy's settings decide its port", () => {
  const sections = ['stats\n stats enable\n bind *:5000', 'replicas\n bind *:5432', 'primary\n bind *:5433'];
  const lb = withSettings('haproxy', sections.map((section) => `listen ${section}\n`).join(''));
  expect(proposalFor(projectOf({ a: { image: 'postgres' }, lb })).block).toContain('entry: lb:5433');
});

test('ports and passwords are found in mounted settings, and a missing password is mentioned', () => {
  const patroni = withSettings(
    'patroni',
    'authentication:\n  superuser:\n    username: admin\n    password: in-yaml\n',
  );
  expect(clusterOf({ a: patroni }, { client: 'postgres' }).login).toMatchObject({ user: 'admin', password: 'in-yaml' });
  expect(proposalFor(projectOf({ patroni })).block).not.toMatch(/name no password|in-yaml/);
  expect(proposalFor(projectOf({ a: { image: 'patroni' } })).block).toContain('name no password');

  const a = withSettings('redis', '# port 1\nport 7000\nrequirepass "in-a-conf"\n');
  const cluster = clusterOf({ a, s: withSettings('redis', 'port 5000') }, { client: 'redis', sentinels: ['s'] });
  expect([...cluster.nodeEndpoints, ...cluster.locators].map(({ port }) => port)).toEqual([7000, 6379, 5000]);
  expect(cluster.login.password).toBe('in-a-conf');
});

test.each<[string, () => Service, string]>([
  ['redis', () => withSettings('redis', 'cluster-enabled yes'), 'Redis Cluster'],
  ['mongodb', () => ({ command: ['mongod', '--shardsvr'] }), 'sharded cluster'],
])('a sharded node of %s is refused', (client, a, message) => {
  expect(() => clusterOf({ a: a() }, { client })).toThrow(message);
});

test('a Dockerfile tells a node from a job and from the application', () => {
  const built = (dockerfile_inline: string) => ({ image: 'own', build: { context: '/nowhere', dockerfile_inline } });
  const node = built('FROM mongo:8\nENV MONGO_INITDB_ROOT_PASSWORD=of-a-build\nCMD ["--replSet", "rs"]');
  const job = built('FROM mongo:8\nCMD ["mongosh", "--eval", "rs.initiate()"]');
  const services = { a: node, b: node, job, shop: { ...built('FROM node'), ports: [{ target: 80 }] } };
  const block = parse(proposalFor(projectOf(services)).block)['x-tabletproof'];
  expect(block).toEqual({ client: 'mongodb', nodes: ['a', 'b'], quorum: 2, skip: ['shop'] });
  expect(clusterOf(services, block).login.password).toBe('of-a-build');
});

test('a script that starts the server makes a node, whatever it is called, and so does an installed server', () => {
  const context = tempFolder();
  writeFileSync(join(context, 'setup.sh'), 'prepare\nexec postgres');
  const built = (dockerfile_inline: string) => ({ image: 'own', build: { context, dockerfile_inline } });
  const scripted = built('FROM postgres\nCOPY setup.sh /\nCMD ["./setup.sh"]');
  expect(proposalFor(projectOf({ scripted })).protocol?.name).toBe('postgres');
  const installed = built('FROM centos\nRUN yum -y install tar MariaDB-server');
  expect(proposalFor(projectOf({ installed })).protocol?.name).toBe('mysql');
});

test('a cluster of an unknown store gets two commands to fill in, even if a known store stands beside it', () => {
  const member = (source: string) => ({ image: 'queue:3', volumes: [{ type: 'volume', source, target: '/srv' }] });
  const proposal = proposalFor(projectOf({ q1: member('q1'), q2: member('q2'), console: { image: 'postgres' } }));
  expect(proposal.protocol).toBeUndefined();
  expect(proposal.doubt).toContain('q1, q2 (queue:3) look like the cluster');
  expect(parse(proposal.block)['x-tabletproof']).toMatchObject({ client: 'commands', nodes: ['q1', 'q2'] });
});

const valkey = (...words: string[]): Service => ({ image: 'valkey/valkey:9', command: ['valkey-server', ...words] });

test('a Valkey Cluster gets its own client, and the command that creates it', () => {
  const shard = valkey('--cluster-enabled', 'yes');
  expect(parse(proposalFor(projectOf({ a: shard, b: shard, c: shard })).block)['x-tabletproof']).toEqual({
    client: 'redis-cluster',
    nodes: ['a', 'b', 'c'],
    setup: [{ service: 'a', run: 'valkey-cli --cluster create a:6379 b:6379 c:6379 --cluster-yes' }],
  });
});

test('a sharded cluster has no quorum, and needs a client or an entry that finds the shards', () => {
  expect(() => clusterOf({}, { client: 's3', sharded: true, quorum: 2 })).toThrow('quorum in a sharded cluster');
  expect(() => clusterOf({}, { sharded: true })).toThrow('the client mysql cannot find the shard of a key');
  expect(clusterOf({ proxy: {} }, { sharded: true, entry: 'proxy' }).nodeEndpoints).toEqual([]);
});

test.each<[Record<string, Service>, RegExp | undefined]>([
  [{ a: valkey('--requirepass', 'hunter22'), b: valkey('--replicaof', 'a', '6379') }, /valkey-cli failover/],
  [{ a: { image: 'patroni' }, b: { image: 'patroni' } }, /patronictl switchover/],
  [{ a: { image: 'mongo:8' }, b: { image: 'mongo:8' } }, /a:27017,b:27017.*stepDown/],
  [{ a: { image: 'postgres' }, b: { image: 'postgres' } }, undefined],
])(
  'a switchover is proposed where the system has a command for one, and never with a password (%#)',
  (services, command) => {
    const { switchover, block } = proposalFor(projectOf(services));
    if (command === undefined) return expect(switchover).toBeUndefined();
    expect(switchover).toMatch(command);
    expect(switchover).not.toContain('hunter22');
    const merged = { ...parse(block)['x-tabletproof'], ...parse(switchover ?? '')['x-tabletproof'] };
    expect(Object.keys(clusterOf(services, merged).block.procedures ?? {})).toEqual(['switch-over']);
  },
);

test("the switchover of etcd gets a service with a shell, unless the members' image may have one", () => {
  const proposedFor = (image: string) => parse(proposalFor(projectOf({ a: { image }, b: { image } })).switchover ?? '');
  const { services, 'x-tabletproof': block } = proposedFor('quay.io/coreos/etcd:v3.6.4');
  const [{ service }] = block.procedures['switch-over'].steps;
  expect(services[service].build.dockerfile_inline).toContain('COPY --from=quay.io/coreos/etcd:v3.6.4 ');
  expect(proposedFor('bitnami/etcd').services).toBeUndefined();
});

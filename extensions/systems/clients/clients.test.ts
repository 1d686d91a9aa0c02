import { createServer as createHttpServer, type RequestListener } from 'node:http';
import { createServer, type Server, type Socket } from 'node:net';
import { describe, expect, test } from 'vitest';
import { listen } from '../../../adapters/loopback.ts';
import { closeAfterTest } from '../../../adapters/testing/cleanup.ts';
import { Refusal } from './answers.ts';
import { Connections } from './connections.ts';
import { isEtcdRefusal } from './etcd.ts';
import { isMongodbRefusal, primaryTest } from './mongodb.ts';
import { isMysqlRefusal, mysqlRoles } from './mysql.ts';
import { isPostgresRefusal } from './postgres.ts';
import { type RedisOptions, redisClient } from './redis.ts';
import { routesFor, selfDeclaredLeader } from './routing.ts';
import { s3Client } from './s3.ts';
import { KeyObjects } from './s3Keys.ts';

const portOf = (server: Server): Promise<number> => listen(closeAfterTest(server), 0);

test.each([
  ['a read-only MySQL', isMysqlRefusal({ errno: 1290 }), true],
  ['an error of MySQL during the commit', isMysqlRefusal({ errno: 1180 }), false],
  ['a query that MySQL has interrupted', isMysqlRefusal({ errno: 1317 }), false],
  ['a standby of PostgreSQL', isPostgresRefusal({ severity: 'ERROR', code: '25006' }), true],
  ['a full disk under the log of PostgreSQL', isPostgresRefusal({ severity: 'PANIC', code: '53100' }), false],
  ['a shutdown of PostgreSQL', isPostgresRefusal({ severity: 'FATAL', code: '57P01' }), false],
  ['a secondary of MongoDB', isMongodbRefusal({ name: 'MongoServerError', code: 10_107 }), true],
  ['a primary of MongoDB that steps down', isMongodbRefusal({ name: 'MongoWriteConcernError', code: 10_107 }), false],
  ['a lost connection to MongoDB', isMongodbRefusal({ name: 'MongoNetworkError' }), false],
  ['a busy etcd', isEtcdRefusal(new Error('8 RESOURCE_EXHAUSTED: etcdserver: too many requests')), true],
  ['a full etcd', isEtcdRefusal(new Error('etcdserver: mvcc: database space exceeded')), false],
  ['a new leader of etcd', isEtcdRefusal(new Error('14 UNAVAILABLE: etcdserver: leader changed')), false],
])('only certain refusals count as such: %s', (_, isRefusal, expected) => {
  expect(isRefusal).toBe(expected);
});

test('a call that was never sent is refused, and one that is overdue is not', async () => {
  const dropped: string[] = [];
  const connect = async (server: string) => (server === 'down' ? Promise.reject(new Error('ECONNREFUSED')) : server);
  const connections = new Connections({ connect, drop: (name) => dropped.push(name) }, 5);
  await expect(connections.use('down', async () => 'ok')).rejects.toBeInstanceOf(Refusal);
  await expect(connections.use('frozen', () => new Promise(() => {}))).rejects.not.toBeInstanceOf(Refusal);
  expect(dropped).toEqual(['frozen']);
});

test('a call fails at once when its connection is lost, even if the library stays silent', async () => {
  const connections = new Connections({ connect: async (_, onLost) => onLost, drop() {} });
  const call = connections.use('a', (lose) => new Promise(() => setImmediate(lose)));
  await expect(call).rejects.toThrow('the connection was lost');
});

test('calls follow the leader past a node that never answers, and are refused without one', async () => {
  const nodes = ['frozen', 'a', 'b'];
  const routeTo = (leader: string) => {
    const leads = (node: string) =>
      node === 'frozen' ? new Promise<boolean>(() => {}) : Promise.resolve(node === leader);
    const asked = leader === '' ? nodes.slice(1) : nodes;
    return routesFor({ nodes, addresses: {}, failover: true }, selfDeclaredLeader(asked, leads)).write(
      async (to) => to,
    );
  };
  expect(await routeTo('b')).toBe('b');
  await expect(routeTo('')).rejects.toBeInstanceOf(Refusal);
});

test('a primary of MongoDB is distrusted once a later election was seen', async () => {
  const leads = primaryTest(async (node) => ({ ismaster: true, electionId: node === 'old' ? '7f01' : '7f02' }));
  expect([await leads('old'), await leads('new'), await leads('old')]).toEqual([true, true, false]);
});

test('MySQL is asked for its sources only beside other nodes, and a missing right is named', async () => {
  async function run(node: string, statement: string) {
    if (statement.startsWith('SHOW')) throw Object.assign(new Error('Access denied'), { errno: 1227 });
    return { rows: [{ readOnly: Number(node === 'read-only') }], changed: 0 };
  }
  const single = mysqlRoles(run, { nodes: ['a'] });
  expect(await single.leads('a')).toBe(true);
  expect(single.missingRight()).toBeUndefined();
  const nodes = ['a', 'writable', 'read-only'];
  const several = mysqlRoles(run, { nodes, leader: 'a' });
  expect(await Promise.all(nodes.map(several.leads))).toEqual([true, false, false]);
  expect(several.missingRight()).toContain('REPLICATION CLIENT');
});

describe('redis', () => {
  /** A client of a server that answers by the name of the command, and closes the connection if it has no answer. */
  async function scripted(replies: Readonly<Record<string, string>>, options: Partial<RedisOptions> = {}) {
    const received: string[] = [];
    const answer = (socket: Socket, request: Buffer) => {
      const name = String(request).split('\r\n')[2]?.toUpperCase() ?? '';
      if (name === 'INFO' && !('INFO' in replies)) return socket.write('+valkey_version:9.1.0\r\n');
      received.push(name);
      return name in replies ? socket.write(`${replies[name]}\r\n`) : socket.destroy();
    };
    const port = await portOf(
      createServer((socket) => socket.on('data', (request: Buffer) => answer(socket, request))),
    );
    const client = closeAfterTest(await redisClient({ nodes: ['a'], addresses: { a: port }, ...options }));
    return { received, operations: await client.prepare(0) };
  }

  test('an account that is denied INFO is enough', async () => {
    const HELLO = '*6\r\n+server\r\n+valkey\r\n+version\r\n+9.1.0\r\n+role\r\n+master';
    const { operations } = await scripted({ INFO: '-NOPERM no permissions', HELLO }, { failover: true });
    expect(operations.serverVersion).toBe('Valkey 9.1.0');
  });

  test.each([
    ['-NOAUTH Authentication required.', 'a: NOAUTH Authentication required. (see sentinelPassword)'],
    ['*1\r\n*4\r\n+ip\r\n+10.0.0.9\r\n+port\r\n+1', 'a monitors 10.0.0.9:1, which is no address of a node'],
  ])('a Sentinel that answers %j is quoted', async (SENTINEL, message) => {
    await expect(scripted({ SENTINEL }, { sentinels: ['a'] })).rejects.toThrow(message);
  });

  test.each([
    [{ SADD: ':1' }, undefined, 'ok', ['SADD']],
    [{ SADD: ':1', WAIT: ':1' }, 1, 'ok', ['SADD', 'WAIT']],
    [{ SADD: ':1', WAIT: ':0' }, 1, 'unknown', ['SADD', 'WAIT']],
    [{ SADD: '-NOREPLICAS Not enough good replicas to write.' }, 1, 'failed', ['SADD']],
    [{ SADD: ':1', WAIT: '-READONLY replica' }, 1, 'rejected', ['SADD', 'WAIT']],
    [{}, undefined, 'rejected', ['SADD']],
  ])('the replies %j with wait %s give %s', async (replies, wait, expected, sent) => {
    const { received, operations } = await scripted(replies, { wait });
    expect(await operations.write('w1').catch(() => 'rejected')).toBe(expected);
    expect(received).toEqual(sent);
  });
});

describe('s3', { tags: 'long' }, () => {
  const emptyListing = '<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>';

  test.each([
    [403, 'AccessDenied', 'failed', 'rejected'],
    [503, 'SlowDown', 'rejected', 'rejected'],
    [404, 'NoSuchBucket', 'failed', 'rejected'],
    [404, 'NoSuchKey', 'rejected', undefined],
  ])('%d %s is asked for once', async (status, code, written, read) => {
    const methods: unknown[] = [];
    const answer: RequestListener = (request, response) => {
      if (request.url?.includes('list-type')) return response.end(emptyListing);
      methods.push(request.method);
      return response.writeHead(status).end(`<Error><Code>${code}</Code></Error>`);
    };
    const addresses = { a: await portOf(createHttpServer(answer)) };
    const operations = await closeAfterTest(await s3Client({ nodes: ['a'], addresses })).prepare();
    expect(await operations.write('w1').catch(() => 'rejected')).toBe(written);
    expect(await operations.readValue?.('w1').catch(() => 'rejected')).toBe(read);
    expect(methods).toEqual(['PUT', 'GET']);
  });
});

describe('the keys of s3', () => {
  /** A store whose listing stays as it was after these keys were written. */
  async function withStaleListing(...names: readonly string[]) {
    const [keys, stored] = [new KeyObjects(), new Map<string, string>()];
    const fetched: string[] = [];
    const write = (key: string, value?: string) =>
      keys.changing(key, value, async () => {
        if (value === undefined) stored.delete(key);
        else stored.set(key, value);
        return 'ok';
      });
    const fetch = async (key: string) => {
      fetched.push(key);
      const value = stored.get(key);
      return value === undefined ? undefined : { bytes: Buffer.from(value), etag: value };
    };
    for (const name of names) await write(name, 'old');
    const listed = names.map((name) => ({ name, etag: 'old' }));
    const read = (meanwhile = async (): Promise<unknown> => undefined) =>
      keys.valuesOf(() => meanwhile().then(() => listed), fetch);
    return { stored, fetched, write, read };
  }

  test('a value is fetched anew after a write, even if the listing is stale', async () => {
    const { fetched, write, read } = await withStaleListing('k1', 'k2', 'k3', 'k4');
    await read();
    fetched.length = 0;
    await write('k4', 'new');
    await write('k5', 'new');
    expect(await read()).toEqual({ k1: 'old', k2: 'old', k3: 'old', k4: 'new', k5: 'new' });
    expect(fetched).toEqual(['k1', 'k2', 'k4', 'k5']);
  });

  test('a deleted key that is still listed shows, unless the listing raced with the deletion', async () => {
    const { write, read } = await withStaleListing('k1');
    expect(await read(() => write('k1'))).toEqual({});
    expect(await read()).toEqual({ k1: 'old' });
  });

  test('a listed key is not held against a deletion that a put has overlapped', async () => {
    const { stored, write, read } = await withStaleListing('k1');
    await Promise.all([write('k1', 'new'), write('k1')]);
    expect([await read(), stored.size]).toEqual([{}, 0]);
  });

  test('a listed key that is gone without a deletion is missing', async () => {
    const { stored, read } = await withStaleListing('k1');
    stored.clear();
    expect(await read()).toEqual({});
  });
});

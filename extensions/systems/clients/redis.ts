/**
 * Implements the built-in client for Redis and Valkey, with or without Sentinel, with the package ioredis. It gives a
 * driver its methods to write and read, and stores the test's ids in one set, and its keys and rows in a hash each.
 */

import type { Redis } from 'ioredis';
import { secret } from '../../../adapters/secrets/known.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { between, listOf, type Members, optional, text } from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import { optionalLibrary } from '../../host/library.ts';
import { firstOf, retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { authorityOf, endpointOf } from './addresses.ts';
import { answerTo, memberOf, Refusal, refusingIf } from './answers.ts';
import { type ClientOptions, Misfit, type Operations, type ReplicationClient, someValues } from './client.ts';
import { Connections, type Connector } from './connections.ts';
import { isolationFlaws, isolationKey, namedLevel } from './isolation.ts';
import { adopted } from './lifetime.ts';
import { expectLocalLogin } from './passwords.ts';
import type { Protocol } from './protocol.ts';
import type { ServiceView } from './recognition.ts';
import { redisCatchUp } from './redisCatchUp.ts';
import { redisSwitchover } from './redisSwitchover.ts';
import { type FindLeader, leaderFinder, type Routes, routesFor, selfDeclaredLeader } from './routing.ts';
import { rowsIn, withId } from './rows.ts';
import { awaitDiscovery } from './sentinelDiscovery.ts';
import { redisSettings, redisTuning } from './settings/redis.ts';

const library = optionalLibrary('ioredis', async () => await import('ioredis'));

const IDS = 'tabletproof:ids';
const KEYS = 'tabletproof:keys';
const ROWS = 'tabletproof:rows';
const VALUE = 'tabletproof:value:';
const EXPIRING = 'tabletproof:expiring:';
/** `WATCH` and `EXEC` give no less. */
const LEVELS = ['serializable'];

/** The errors by which a server rejects a command before it runs. */
const REFUSAL = /^(READONLY|NOREPLICAS|MISCONF|LOADING|MASTERDOWN|OOM|BUSY|NOAUTH|NOPERM|MOVED|CLUSTERDOWN|EXECABORT) /;

/** Where the servers are, and what the application waits for. */
export interface RedisOptions extends ClientOptions {
  /** The number of the database; 0 when absent. */
  readonly database?: string | undefined;
  /** For how many replicas each write waits by `WAIT`. When absent, no `WAIT` is sent. */
  readonly wait?: number | undefined;
  /** The Sentinels that the application asks for the primary, by their names in `addresses`. They imply `failover`. */
  readonly sentinels?: readonly string[] | undefined;
  readonly sentinelPassword?: string | undefined;
  /** The node that a Sentinel means by an address, if that is not the one in `addresses`. */
  readonly nodeAt?: ((host: string, port: number) => string | undefined) | undefined;
}

/** A client of Redis servers. */
export interface RedisClient extends ReplicationClient {
  /** Sends a command to one server, for a driver's own setup. */
  command(server: string, name: string, ...args: readonly (string | number)[]): Promise<unknown>;
}

/** Whether an error of ioredis says that the command has changed nothing. */
export function isRedisRefusal(error: unknown): boolean {
  return memberOf(error, 'name') === 'ReplyError' && REFUSAL.test(messageOf(error));
}

/** How connections to the servers are made. */
export async function connectorFor(options: RedisOptions): Promise<Connector<Redis>> {
  expectLocalLogin(options);
  expectLocalLogin({ ...options, password: options.sentinelPassword }, options.sentinels ?? []);
  const ioredis = await library.load();
  return {
    async connect(server, onLost) {
      const isSentinel = options.sentinels?.includes(server);
      const connection = new ioredis.Redis({
        ...endpointOf(options, server),
        username: isSentinel ? '' : (options.user ?? ''),
        password: (isSentinel ? options.sentinelPassword : options.password) ?? '',
        protocol: 2,
        lazyConnect: true,
        enableReadyCheck: false,
        disableClientInfo: true,
        // By default ioredis connects again, and sends the unanswered commands a second time.
        retryStrategy: () => null,
        enableOfflineQueue: false,
        connectTimeout: durations.clients.connectMs,
        disconnectTimeout: 0,
      });
      // The rejection of `connect` only says that the connection is closed.
      let cause: unknown;
      connection.on('end', onLost).on('error', (error: unknown) => {
        cause ??= error;
      });
      await connection.connect().catch((error: unknown) => Promise.reject(cause ?? error));
      if (isSentinel || options.database === undefined) return connection;
      // The option `db` of ioredis would go on in the first database if the server refuses this one.
      await connection.select(options.database).catch((error: unknown) => {
        connection.disconnect();
        throw /DB index|not an integer/.test(messageOf(error))
          ? new Misfit(`${server}: ${messageOf(error)} (see database)`)
          : error;
      });
      return connection;
    },
    drop: (connection) => connection.disconnect(),
  };
}

/**
 * The node that a Sentinel takes for the primary.
 * @throws Error with the Sentinel's answer, if that names no node.
 */
async function monitoredBy(
  options: RedisOptions,
  client: Pick<RedisClient, 'command'>,
  sentinel: string,
): Promise<string> {
  const listedAt = (host: string, port: number) =>
    options.nodes.find((node) => authorityOf(options, node) === `${host}:${port}`);
  const { nodeAt = listedAt } = options;
  const monitored = await client.command(sentinel, 'SENTINEL', 'MASTERS').catch((error: unknown) => {
    const said = `${sentinel}: ${messageOf(error)}`;
    throw /NOAUTH|WRONGPASS/.test(said) ? new Misfit(`${said} (see sentinelPassword)`) : new Error(said);
  });
  const addresses = (Array.isArray(monitored) ? monitored : []).map((fields: readonly unknown[]) => {
    const field = (name: string) => String(fields[fields.indexOf(name) + 1]);
    return [field('ip'), Number(field('port'))] as const;
  });
  const [node] = addresses.flatMap(([host, port]) => nodeAt(host, port) ?? []);
  if (node !== undefined) return node;
  const named = addresses.map((address) => address.join(':')).join(', ') || 'nothing';
  throw new Misfit(`${sentinel} monitors ${named}, which is no address of a node`);
}

/** Sentinel's protocol for clients: ask a Sentinel for the primary, and then verify its role. */
function leaderBySentinels(options: RedisOptions, client: Pick<RedisClient, 'command' | 'leads'>): FindLeader {
  // A frozen primary never confirms its role, which must not keep the Sentinels from being asked for its successor.
  const ifLeading = new Map(options.nodes.map((node) => [node, selfDeclaredLeader([node], client.leads)]));
  return leaderFinder(options.sentinels ?? [], async (sentinel) =>
    ifLeading.get(await monitoredBy(options, client, sentinel))?.(),
  );
}

/** The account of an application is often denied INFO. HELLO needs no right, and tells the role, the mode and the version. */
async function infoOf(command: RedisClient['command'], server: string, section: string): Promise<string> {
  try {
    return String(await command(server, 'INFO', section));
  } catch (error) {
    if (!/^(NOPERM|ERR unknown command)/.test(messageOf(error))) throw error;
    const fields = [await command(server, 'HELLO', 2)].flat();
    const field = (name: string) => String(fields[fields.indexOf(name) + 1]);
    return `role:${field('role')}\nserver_mode:${field('mode')}\n${field('server')}_version:${field('version')}`;
  }
}

function versionIn(info: string): string {
  if (/^redis_mode:cluster|^server_mode:cluster/m.test(info))
    throw new Misfit('this is Redis Cluster, which is sharded; the client redis needs a primary with its replicas');
  const valkey = /^valkey_version:(\S+)/m.exec(info)?.[1];
  return valkey === undefined ? `Redis ${/^redis_version:(\S+)/m.exec(info)?.[1]}` : `Valkey ${valkey}`;
}

/** The value comes first, so that a replica which has the id has both. */
async function addId(connection: Redis, id: string, value: string | undefined): Promise<void> {
  if (value !== undefined) await connection.set(VALUE + id, value);
  await connection.sadd(IDS, id);
}

async function expiringKeys(connection: Redis): Promise<readonly string[]> {
  const keys: string[] = [];
  for await (const found of connection.scanStream({ match: `${EXPIRING}*`, count: 10_000 })) keys.push(...found);
  return keys.map((key) => key.slice(EXPIRING.length));
}

/** `WATCH` covers a whole key, so rows that are changed together have a key of their own for it. */
async function transact(connection: Redis, id: string, rows: readonly string[]): Promise<void> {
  const guard = `${ROWS}:${rows.join()}`;
  await connection.watch(guard);
  const texts = await connection.hmget(ROWS, ...rows);
  const changes = rows.map((row, nth) => ['hset', ROWS, row, withId(texts[nth], id)]);
  const results = await connection.multi([...changes, ['set', guard, id], ['del', guard]]).exec();
  if (results === null) throw new Refusal('another transaction has changed the rows');
  for (const [error] of results)
    if (error) throw new Error(`a command of the transaction has failed: ${error.message}`);
}

function operationsOn(
  options: RedisOptions,
  routes: Routes,
  forWrites: Connections<Redis>,
  forReads: Connections<Redis>,
): Operations {
  const { nodes, wait = 0 } = options;
  // WAIT covers the earlier writes of its own connection.
  async function send(connection: Redis, command: (connection: Redis) => Promise<unknown>): Promise<Answer> {
    await command(connection).catch(refusingIf(isRedisRefusal));
    return wait === 0 || (await connection.wait(wait, durations.clients.redisWaitMs)) >= wait ? 'ok' : 'unknown';
  }
  const change = (command: (connection: Redis) => Promise<unknown>) =>
    answerTo(routes.write((server) => forWrites.use(server, (connection) => send(connection, command))));
  const ask = <Reply>(node: string | undefined, command: (connection: Redis) => Promise<Reply>) =>
    node === undefined ? routes.read((server) => forReads.use(server, command)) : forReads.use(node, command);
  const readIds = (node?: string) => ask(node, (connection) => connection.smembers(IDS));
  const readValue = async (node: string | undefined, id: string) =>
    (await ask(node, (connection) => connection.getBuffer(VALUE + id))) ?? undefined;
  return {
    ...routes.roles,
    ...someValues,
    ...namedLevel(options, LEVELS),
    write: (id, value) => change((connection) => addId(connection, id, value)),
    read: () => readIds(),
    readValue: (id) => readValue(undefined, id),
    ...(nodes.length > 0 && { readNode: readIds, readNodeValue: readValue }),
    writeExpiring: (key, ttlMs) => change((connection) => connection.set(EXPIRING + key, key, 'PX', ttlMs)),
    readExpiring: (node) => ask(node, expiringKeys),
    transact: (id, rows) => change((connection) => transact(connection, id, rows)),
    readRows: (node) => ask(node, (connection) => connection.hgetall(ROWS)).then(rowsIn),
    concurrentKeyWrites: true,
    putKey: (key, value) => change((connection) => connection.hset(KEYS, key, value)),
    deleteKey: (key) => change((connection) => connection.hdel(KEYS, key)),
    readKeys: (node) => ask(node, (connection) => connection.hgetall(KEYS)),
  };
}

/** A client of a primary and its replicas. Redis Cluster is not supported. */
export async function redisClient(options: RedisOptions): Promise<RedisClient> {
  const { nodes, sentinels = [], sentinelPassword = '', timeoutMs } = options;
  secret(sentinelPassword);
  const forWrites = new Connections(await connectorFor({ ...options, ...options.writer }), timeoutMs);
  const forReads = new Connections(await connectorFor(options), timeoutMs);
  const command: RedisClient['command'] = (server, name, ...args) =>
    forReads.use(server, (connection) => connection.call(name, ...args));
  const leads = async (node: string) => /^role:master/m.test(await infoOf(command, node, 'replication'));
  const routes =
    sentinels.length > 0
      ? routesFor({ ...options, failover: true }, leaderBySentinels(options, { command, leads }))
      : routesFor(options, selfDeclaredLeader(nodes, leads));
  return adopted<RedisClient>(options, {
    async prepare(waitMs) {
      const info = await retry(async () => {
        if (sentinels.length > 0) await firstOf(sentinels, (sentinel) => monitoredBy(options, { command }, sentinel));
        return routes.read((server) => infoOf(command, server, 'server'));
      }, waitMs);
      const serverVersion = versionIn(info);
      await awaitDiscovery(sentinels, nodes.length - 1, (sentinel) => command(sentinel, 'SENTINEL', 'MASTERS'));
      return { ...operationsOn(options, routes, forWrites, forReads), serverVersion };
    },
    catchUp: () => redisCatchUp(nodes, command, selfDeclaredLeader(nodes, leads)),
    settingsOf: (node) => redisSettings((name) => command(node, 'CONFIG', 'GET', name)),
    leads,
    command,
    async close() {
      forWrites.close();
      forReads.close();
    },
  });
}

type Settings = Pick<RedisOptions, 'wait' | 'sentinels' | 'sentinelPassword' | 'isolation'>;

/** A line of a configuration file, also where a script prints it. */
const directive = (name: string) => new RegExp(String.raw`(?:^|["']|\\n)[ \t]*${name}[ \t]+["']?([^\s"'\\]+)`, 'm');

/** Without `dir` in the arguments of its entry point or in its configuration, a server writes to its working folder. */
function presetData(service: ServiceView): readonly string[] {
  const flags = service.setting(['VALKEY_EXTRA_FLAGS', 'REDIS_ARGS'])?.value ?? '';
  const given = /--dir\s+(\S+)/.exec(flags)?.[1] ?? service.setting([directive('dir')])?.value;
  if (service.mentions(/^redis-stack/)) return [given ?? service.setting(['REDIS_DATA_DIR'])?.value ?? '/data'];
  return [given ?? '.'];
}

/** The words that follow an account in the access rules of a server. */
function rulesOf(user: string, texts: readonly string[]): readonly string[] {
  const definition = new RegExp(String.raw`\buser[ \t]+["']?${RegExp.escape(user)}[ \t](.*?)(?= --|$)`, 'm');
  return texts.flatMap((text) => definition.exec(text)?.[1]?.split(/[\s"']+/) ?? []);
}

function isSentinel(service: ServiceView): boolean {
  if (service.words.some((word) => /^--sentinel$|(redis|valkey)-sentinel$/.test(word))) return true;
  // The name alone may also be that of an application, or of a server in a project about Sentinel.
  return /sentinel/.test(service.image)
    ? !service.mentions(/^--(replica|slave)of$/)
    : service.isLabelled(/sentinel/) && service.says(/sentinel[ \t]+monitor/i);
}

function downAfterMs(sentinel: ServiceView): number {
  const sources = ['REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS', /down-after-milliseconds[ \t]+\S+[ \t]+(\d+|\$\{?\w+\}?)/];
  return Number(sentinel.setting(sources)?.value) || (/bitnami/.test(sentinel.image) ? 60_000 : 30_000);
}

/** Whether a server is part of a Redis Cluster. */
export function isSharded(node: ServiceView): boolean {
  const isEnabled = node.setting(['--cluster-enabled', directive('cluster-enabled')])?.value === 'yes';
  return isEnabled || node.mentions(/^(REDIS|VALKEY)_NODES$|(redis|valkey)-cluster$/);
}

/** Redis and Valkey in a compose file. */
export const redis: Protocol<Settings> = {
  name: 'redis',
  port: 6379,
  library,
  leadership: 'primary',
  keys: {
    ...isolationKey,
    wait: optional('For redis: for how many replicas the application waits by WAIT.', between(0, 99)),
    sentinels: optional(
      'For redis: the Sentinels that the application asks, as SERVICE or SERVICE:PORT.',
      listOf(text(200, 1), 100, 1),
    ),
    sentinelPassword: optional('For redis: the password of the Sentinels.', text(500)),
  } satisfies Members<Settings>,
  locators: { key: 'sentinels', port: 26_379, portFrom: ['--port', 'REDIS_SENTINEL_PORT_NUMBER', directive('port')] },
  switchover: redisSwitchover,
  tuning: redisTuning,
  recognition: {
    servers: /redis|valkey|keydb/,
    starts: /(redis|redis-stack|valkey|keydb)-server/,
    replicates: /replicaof|slaveof/i,
    portFrom: ['--port', 'REDIS_PORT_NUMBER', 'VALKEY_PORT_NUMBER', directive('port')],
    dataFrom: ['--dir'],
    dataFolders: /^\/var\/lib\/(redis|valkey)$/,
    logins: [{ user: [], password: ['--requirepass', 'REDIS_PASSWORD', 'VALKEY_PASSWORD', directive('requirepass')] }],
    application: {
      schemes: /^(redis|valkey)/,
      hasDatabase: (name) => /^\d+$/.test(name),
      hasNoAdministrator: (texts) => rulesOf('default', texts).includes('off'),
      // An account that is limited to the application's own keys or commands could not write the test's data.
      canWriteAs: (user, texts) =>
        [/^(~\*|allkeys)$/, /^(\+@all|allcommands)$/].every((right) =>
          rulesOf(user, texts).some((rule) => right.test(rule)),
        ),
    },
    presetData,
    isVoter: isSentinel,
    waitsMs: (services) => services.filter(isSentinel).map(downAfterMs),
    refusal: (node) =>
      isSharded(node)
        ? {
            found: `${node.name} is part of a Redis Cluster, which is sharded`,
            expected: 'a primary with its replicas, or client: redis-cluster',
          }
        : undefined,
    guess(_, others) {
      const sentinels = others.filter(isSentinel).map(({ name }) => name);
      return sentinels.length > 0 ? { sentinels: [sentinels, 'the application asks these for the primary'] } : {};
    },
  },
  flaws: ({ wait = 0, isolation }, nodes) => [
    ...isolationFlaws({ isolation }, LEVELS),
    ...(wait > 0 && wait >= nodes
      ? [{ pointer: '/wait', found: `wait is ${wait}`, expected: `at most ${nodes - 1}, the number of replicas` }]
      : []),
  ],
  quorum: ({ wait }) => (wait ? 1 + wait : undefined),
  open: async (options, site) => ({
    client: await redisClient({ ...options, sentinels: site.locators, nodeAt: (host) => site.nodeAt(host) }),
  }),
};

/**
 * Implements the built-in client for a MongoDB replica set with its official driver. It stores the test's ids and keys
 * in two collections, with the application's write and read concern.
 */

import type { Collection, Db, Document, FindOptions, MongoClient, WriteConcernSettings } from 'mongodb';
import { between, either, exactly, flag, type Members, oneOf, optional } from '../../../model/util/schema.ts';
import { retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { authorityOf } from './addresses.ts';
import { answerTo, memberOf, Refusal, refusingIf } from './answers.ts';
import { type Client, type ClientOptions, NoRole, type Operations } from './client.ts';
import { CONNECT_MS, USUAL_TIMEOUT_MS } from './connections.ts';
import { optionalLibrary } from './library.ts';
import { adopted } from './lifetime.ts';
import type { Protocol } from './protocol.ts';
import type { Guesses, ServiceView } from './recognition.ts';
import { type Routes, routesFor, selfDeclaredLeader } from './routing.ts';

const library = optionalLibrary('mongodb@6', async () => await import('mongodb'));

/** How long a call waits for a server that is down, or for a free connection. */
const WAIT_MS = 1000;
const NOT_WRITABLE_PRIMARY = 10_107;
const UNAUTHORIZED = 13;
const readConcerns = ['local', 'majority', 'linearizable'] as const;

/** What the application asks of writes and reads. Whatever is absent is left to the servers' defaults. */
interface Concerns {
  /** The `w` of the write concern. */
  readonly writeConcern?: number | 'majority' | undefined;
  /** The `j` of the write concern. */
  readonly journal?: boolean | undefined;
  readonly readConcern?: (typeof readConcerns)[number] | undefined;
}

/** Where the members are, and how the application uses them. */
export interface MongodbOptions extends Omit<ClientOptions, 'leader' | 'failover'>, Concerns {
  /** `tabletproof` when absent. The user is one of the database `admin`. */
  readonly database?: string | undefined;
}

/** Whether an error of the driver says that a write has changed nothing. One of the write concern comes after the write. */
export function isMongodbRefusal(error: unknown): boolean {
  const [name, code] = [memberOf(error, 'name'), memberOf(error, 'code')];
  if (name === 'MongoServerSelectionError' || name === 'MongoWaitQueueTimeoutError') return true;
  return name === 'MongoServerError' && (code === NOT_WRITABLE_PRIMARY || code === UNAUTHORIZED);
}

/**
 * Gives the test of whether a member leads. As the driver does in a replica set, it distrusts a primary once it has
 * seen a later election, since a primary that is cut off takes some seconds to step down.
 */
export function primaryTest(hello: (node: string) => Promise<Readonly<Record<string, unknown>>>): Client['leads'] {
  let latest = '';
  return async (node) => {
    const { ismaster, secondary, arbiterOnly, electionId = '', info } = await hello(node);
    if (arbiterOnly) throw new Error('it is an arbiter, which holds no data: take it out of nodes');
    if (!ismaster && !secondary) throw new NoRole(`it is neither primary nor secondary${info ? ` (${info})` : ''}`);
    if (!ismaster || String(electionId) < latest) return false;
    latest = String(electionId);
    return true;
  };
}

interface Item {
  readonly _id: string;
  readonly value?: string;
}

function operationsOn(options: MongodbOptions, routes: Routes, on: (server: string) => Promise<Db>): Operations {
  const { writeConcern: w, journal, readConcern: level } = options;
  const settings: WriteConcernSettings = { ...(w !== undefined && { w }), ...(journal !== undefined && { journal }) };
  const concern = Object.keys(settings).length === 0 ? {} : { writeConcern: settings };
  const change = (name: string, write: (items: Collection<Item>) => Promise<unknown>) =>
    answerTo(
      routes.write(async (server): Promise<Answer> => {
        await write((await on(server)).collection<Item>(name, concern)).catch(refusingIf(isMongodbRefusal));
        return 'ok';
      }),
    );
  function all(name: string, node?: string): Promise<readonly Item[]> {
    const find = async (server: string, how: FindOptions) =>
      (await on(server))
        .collection<Item>(name)
        .find({}, { batchSize: 1e6, ...how })
        .toArray();
    if (node !== undefined) return find(node, { readConcern: 'local' });
    return routes.read((server) => find(server, level === undefined ? {} : { readConcern: level }));
  }
  const readIds = async (node?: string) => (await all('tabletproof_ids', node)).map(({ _id }) => _id);
  return {
    ...routes.roles,
    write: (_id) => change('tabletproof_ids', (ids) => ids.insertOne({ _id })),
    read: () => readIds(),
    ...(options.nodes.length > 0 && { readNode: readIds }),
    putKey: (_id, value) => change('tabletproof_keys', (keys) => keys.replaceOne({ _id }, { value }, { upsert: true })),
    deleteKey: (_id) => change('tabletproof_keys', (keys) => keys.deleteOne({ _id })),
    readKeys: async (node) =>
      Object.fromEntries((await all('tabletproof_keys', node)).map(({ _id, value = '' }) => [_id, value])),
  };
}

/** A client that writes to and reads from the primary. It connects to each member directly, whatever name the set has for it. */
export async function mongodbClient(options: MongodbOptions): Promise<Client> {
  const mongo = await library.load();
  const {
    nodes,
    entry = [],
    user = 'root',
    password,
    database = 'tabletproof',
    timeoutMs = USUAL_TIMEOUT_MS,
  } = options;
  const connect = (server: string, maxPoolSize: number) =>
    new mongo.MongoClient(`mongodb://${authorityOf(options, server)}`, {
      ...(password !== undefined && { auth: { username: user, password }, authSource: 'admin' }),
      directConnection: true,
      // A second attempt could be refused after the first has taken effect.
      retryWrites: false,
      retryReads: false,
      maxPoolSize,
      serverSelectionTimeoutMS: WAIT_MS,
      waitQueueTimeoutMS: WAIT_MS,
      serverMonitoringMode: 'poll',
      heartbeatFrequencyMS: 500,
      connectTimeoutMS: CONNECT_MS,
      socketTimeoutMS: timeoutMs,
    }).connect();
  const clients = new Map<string, Promise<MongoClient>>();
  let isClosed = false;
  /** Writes that wait for a majority fill a pool, and must not keep the client from finding the next primary. */
  function clientOf(server: string, use: 'data' | 'role'): Promise<MongoClient> {
    if (isClosed) return Promise.reject(new Refusal('the client has been closed'));
    const key = `${use} ${server}`;
    // A client of the driver whose first connection fails stays closed for good.
    const forget = (error: unknown): never => {
      clients.delete(key);
      throw new Refusal(error);
    };
    const client = clients.get(key) ?? connect(server, use === 'data' ? 100 : 4).catch(forget);
    clients.set(key, client);
    return client;
  }
  const admin = async (server: string, command: Document) =>
    (await clientOf(server, 'role')).db('admin').command(command);
  const on = async (server: string) => (await clientOf(server, 'data')).db(database);
  // Releases before 4.4 know only this older name of `hello`.
  const leads = primaryTest((node) => admin(node, { isMaster: 1 }));
  const failover = nodes.length > 0;
  const routes = routesFor({ ...options, entry, leader: undefined, failover }, selfDeclaredLeader(nodes, leads));
  async function greet(server: string): Promise<string> {
    // Unlike `buildInfo`, this needs a login if the servers demand one.
    await (await on(server)).collection('tabletproof_ids').findOne();
    return `MongoDB ${(await admin(server, { buildInfo: 1 })).version}`;
  }
  return adopted<Client>(options, {
    prepare: async (waitMs) => ({
      ...operationsOn(options, routes, on),
      serverVersion: await retry(() => routes.read(greet), waitMs),
    }),
    leads,
    async close() {
      isClosed = true;
      // A frozen member would keep the driver waiting.
      for (const client of clients.values()) client.then((each) => each.close(true)).catch(() => undefined);
    },
  });
}

const isArbiter = (service: ServiceView): boolean =>
  service.isLabelled(/arbiter|(^|[-_])arb\d*$/) || service.variables.MONGODB_REPLICA_SET_MODE === 'arbiter';

const PORT_FROM = ['--port', 'MONGODB_PORT_NUMBER', /^[ \t]+port:[ \t]*(\d+)/m];
const SET_FROM = ['--replSet', /^[ \t]+replSetName:[ \t]*["']?([\w-]+)/m];

/** The concerns in the connection strings of the application. */
function concernsOf(others: readonly ServiceView[]): Guesses {
  const urls = others
    .flatMap(({ variables }) => Object.values(variables))
    .filter((value) => value?.startsWith('mongodb://'));
  const option = (name: string, values: string) => new RegExp(`[?&]${name}=(${values})\\b`).exec(urls.join(' '))?.[1];
  const [w, journal, level] = [
    option('w', 'majority|[1-9]'),
    option('journal', 'true|false'),
    option('readConcernLevel', readConcerns.join('|')),
  ];
  const reason = "by the application's connection string";
  return {
    ...(w !== undefined && { writeConcern: [Number(w) || w, reason] }),
    ...(Number(w) > 0 && { quorum: [Number(w), 'nodes that hold an acknowledged write'] }),
    ...(journal !== undefined && { journal: [journal === 'true', reason] }),
    ...(level !== undefined && { readConcern: [level, reason] }),
  };
}

/** Many files leave `rs.initiate` to their README. */
function initiation(nodes: readonly ServiceView[], others: readonly ServiceView[]): Guesses {
  const [first] = nodes;
  const set = first?.setting(SET_FROM)?.value;
  if (set === undefined || [...nodes, ...others].some((each) => each.says(/rs\.initiate|replSetInitiate/))) return {};
  const portOf = (member: ServiceView) => member.setting(PORT_FROM)?.value ?? 27_017;
  const members = [...nodes, ...others.filter(isArbiter)].map(
    (member, nth) =>
      `{_id: ${nth}, host: "${member.name}:${portOf(member)}"${isArbiter(member) ? ', arbiterOnly: true' : ''}}`,
  );
  const login = first?.variables.MONGO_INITDB_ROOT_USERNAME
    ? ' -u "$$MONGO_INITDB_ROOT_USERNAME" -p "$$MONGO_INITDB_ROOT_PASSWORD"'
    : '';
  const shell = `$$(command -v mongosh || echo mongo) --port ${first && portOf(first)}${login}`;
  const run = `${shell} --eval 'rs.initiate({_id: "${set}", members: [${members.join(', ')}]})'`;
  return { setup: [[{ service: first?.name, run }], 'no service initiates the replica set'] };
}

/** A MongoDB replica set in a compose file. */
export const mongodb: Protocol<Concerns> = {
  name: 'mongodb',
  port: 27_017,
  library,
  leadership: 'elected',
  keys: {
    writeConcern: optional(
      "For mongodb: the `w` of the application's writes.",
      either(between(1, 50), exactly('majority')),
    ),
    journal: optional("For mongodb: the `j` of the application's writes.", flag),
    readConcern: optional("For mongodb: the level of the application's reads.", oneOf(readConcerns)),
  } satisfies Members<Concerns>,
  recognition: {
    servers: /mongo/,
    starts: /\bmongod\b(?!:)/,
    portFrom: PORT_FROM,
    dataFrom: ['--dbpath', /^[ \t]+dbPath:[ \t]*["']?([^\s"']+)/m],
    dataFolders: /^\/(data\/db|var\/lib\/mongo(db)?)$/,
    logins: [
      { user: ['MONGO_INITDB_ROOT_USERNAME'], password: ['MONGO_INITDB_ROOT_PASSWORD'] },
      { user: ['MONGODB_ROOT_USER'], password: ['MONGODB_ROOT_PASSWORD'] },
    ],
    databaseFrom: [],
    isVoter: isArbiter,
    isAuxiliary: (service) => service.mentions(/^mongos$/),
    refusal: (node) =>
      node.mentions(/^--(shardsvr|configsvr)$|^MONGODB_SHARDING_MODE$/) || node.says(/^[ \t]+clusterRole:/m)
        ? { found: `${node.name} is part of a sharded cluster`, expected: 'the members of one replica set' }
        : undefined,
    guess: (nodes, others) => ({
      ...(others.some(isArbiter) &&
        nodes.length === 2 && { quorum: [1, 'beside an arbiter, the default write concern is w: 1'] }),
      ...concernsOf(others),
      ...initiation(nodes, others),
    }),
  },
  flaws: ({ writeConcern }, nodes) =>
    Number(writeConcern) > nodes
      ? [
          {
            pointer: '/writeConcern',
            found: `writeConcern is ${writeConcern}`,
            expected: `at most ${nodes}, the number of nodes`,
          },
        ]
      : [],
  quorum: ({ writeConcern }) => (typeof writeConcern === 'number' ? writeConcern : undefined),
  open: async (options) => ({ client: await mongodbClient(options) }),
};

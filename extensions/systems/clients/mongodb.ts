/**
 * Implements the built-in client for a MongoDB replica set with its official driver. It stores each sort of the test's
 * data in a collection, with the application's write and read concern.
 */

import type { Collection, Db, Document, Filter, FindOptions, MongoClient, WriteConcernSettings } from 'mongodb';
import { between, either, exactly, flag, type Members, oneOf, optional, text } from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import { optionalLibrary } from '../../host/library.ts';
import { retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { authorityOf } from './addresses.ts';
import { answerTo, memberOf, Refusal, refusingIf } from './answers.ts';
import type { ApplicationConnection, Credentials } from './application.ts';
import {
  type Client,
  type ClientOptions,
  Misfit,
  NoRole,
  type Operations,
  type ReplicationClient,
  someValues,
} from './client.ts';
import { type Isolation, isolationFlaws, isolationKey, namedLevel } from './isolation.ts';
import { adopted } from './lifetime.ts';
import { mongodbCatchUp } from './mongodbCatchUp.ts';
import { mongodbSwitchover } from './mongodbSwitchover.ts';
import type { Protocol } from './protocol.ts';
import type { Guesses, ServiceView } from './recognition.ts';
import { type Routes, routesFor, selfDeclaredLeader } from './routing.ts';
import { rowsIn, withId } from './rows.ts';
import { mongodbTuning } from './settings/mongodb.ts';

const library = optionalLibrary('mongodb', async () => await import('mongodb'));

/** Without a password, the client does not log in. */
const usualLogin = { database: 'tabletproof' };

const NOT_WRITABLE_PRIMARY = 10_107;
const UNAUTHORIZED = 13;
/** That of MongoDB 4.2, which has transactions and can compute with its own clock. */
const RICH_WIRE_VERSION = 8;
const LEVELS = ['snapshot'];
const [IDS, KEYS, EXPIRING, ROWS] = [
  'tabletproof_ids',
  'tabletproof_keys',
  'tabletproof_expiring',
  'tabletproof_rows',
] as const;
const readConcerns = ['local', 'majority', 'linearizable'] as const;

/** What the application asks of writes and reads. Whatever is absent is left to the servers' defaults. */
interface Concerns {
  /** The `w` of the write concern. */
  readonly writeConcern?: number | 'majority' | undefined;
  /** The `j` of the write concern. */
  readonly journal?: boolean | undefined;
  readonly readConcern?: (typeof readConcerns)[number] | undefined;
  /** The database that has the account, if it is neither `admin` nor that of the test. */
  readonly authSource?: string | undefined;
}

/** Where the members are, and how the application uses them. */
export interface MongodbOptions extends Omit<ClientOptions, 'leader' | 'failover'>, Concerns {
  /** `tabletproof` when absent. The user is one of the database `admin`. */
  readonly database?: string | undefined;
}

/** A client of MongoDB. */
export interface MongodbClient extends ReplicationClient {
  /** Runs a command in the database of the test, on one server. */
  runCommand(server: string, command: object): Promise<unknown>;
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
    if (arbiterOnly) throw new Misfit('it is an arbiter, which holds no data: take it out of nodes');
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

const textsIn = (items: readonly Item[]) => Object.fromEntries(items.map(({ _id, value = '' }) => [_id, value]));

async function transact(
  database: Db,
  concern: { writeConcern?: WriteConcernSettings },
  id: string,
  rows: readonly string[],
): Promise<void> {
  const [items, session] = [database.collection<Item>(ROWS), database.client.startSession()];
  const { writeConcern: { w, journal } = {} } = concern;
  const writeConcern =
    (w !== undefined || journal !== undefined) && new (await library.load()).WriteConcern(w, undefined, journal);
  try {
    session.startTransaction({ readConcern: 'snapshot', ...(writeConcern && { writeConcern }) });
    const change = async (): Promise<void> => {
      const texts = textsIn(await items.find({ _id: { $in: rows } }, { session }).toArray());
      for (const _id of rows)
        await items.replaceOne({ _id }, { value: withId(texts[_id], id) }, { upsert: true, session });
    };
    await change().catch(refusingIf(() => true));
    // The driver sends a commit a second time, so its last error is no refusal of the first.
    await session
      .commitTransaction()
      .catch((cause: unknown) => Promise.reject(new Error('the commit has failed', { cause })));
  } finally {
    // This aborts a transaction that is still open, for which a frozen member would keep the caller waiting.
    session.endSession().catch(() => undefined);
  }
}

/** The operations on one cluster. Those beyond `basic` need a recent release, and transactions also a replica set. */
function operationsOn(options: MongodbOptions, routes: Routes, on: (server: string) => Promise<Db>) {
  const { writeConcern: w, journal, readConcern: level } = options;
  const settings: WriteConcernSettings = { ...(w !== undefined && { w }), ...(journal !== undefined && { journal }) };
  const concern = Object.keys(settings).length === 0 ? {} : { writeConcern: settings };
  const change = (name: string, write: (items: Collection<Item>, database: Db) => Promise<unknown>) =>
    answerTo(
      routes.write(async (server): Promise<Answer> => {
        const database = await on(server);
        await write(database.collection<Item>(name, concern), database).catch(refusingIf(isMongodbRefusal));
        return 'ok';
      }),
    );
  function all(name: string, node: string | undefined, filter: Filter<Item> = {}, what: FindOptions = {}) {
    const find = async (server: string, how: FindOptions) =>
      (await on(server))
        .collection<Item>(name)
        .find(filter, { batchSize: 1e6, ...what, ...how })
        .toArray();
    if (node !== undefined) return find(node, { readConcern: 'local' });
    return routes.read((server) => find(server, level === undefined ? {} : { readConcern: level }));
  }
  const namesIn = async (name: string, node?: string) =>
    (await all(name, node, {}, { projection: { _id: 1 } })).map(({ _id }) => _id);
  const readValue = async (node: string | undefined, _id: string) => (await all(IDS, node, { _id }))[0]?.value;
  const basic: Operations = {
    ...routes.roles,
    ...someValues,
    write: (_id, value) => change(IDS, (ids) => ids.insertOne({ _id, ...(value !== undefined && { value }) })),
    read: () => namesIn(IDS),
    readValue: (id) => readValue(undefined, id),
    ...(options.nodes.length > 0 && { readNode: (node: string) => namesIn(IDS, node), readNodeValue: readValue }),
    concurrentKeyWrites: true,
    putKey: (_id, value) => change(KEYS, (keys) => keys.replaceOne({ _id }, { value }, { upsert: true })),
    deleteKey: (_id) => change(KEYS, (keys) => keys.deleteOne({ _id })),
    readKeys: (node) => all(KEYS, node).then(textsIn),
  };
  const expiry: Partial<Operations> = {
    writeExpiring: (_id, ttlMs) =>
      change(EXPIRING, (keys) =>
        keys.updateOne({ _id }, [{ $set: { end: { $add: ['$$NOW', ttlMs] } } }], { upsert: true }),
      ),
    readExpiring: (node) => namesIn(EXPIRING, node),
  };
  const transactions: Partial<Operations> = {
    ...namedLevel(options, LEVELS),
    transact: (id, rows) => change(ROWS, (_, database) => transact(database, concern, id, rows)),
    readRows: (node) => all(ROWS, node).then(textsIn).then(rowsIn),
  };
  return { basic, expiry, transactions };
}

/** A client that writes to and reads from the primary. It connects to each member directly, whatever name the set has for it. */
export async function mongodbClient(options: MongodbOptions): Promise<MongodbClient> {
  const mongo = await library.load();
  const {
    nodes,
    entry = [],
    user = 'root',
    password,
    database = usualLogin.database,
    timeoutMs = durations.clients.callMs,
  } = options;
  const own = password === undefined ? undefined : { user, password };
  const connectAs = (account: Credentials | undefined, authSource: string, server: string, maxPoolSize: number) =>
    new mongo.MongoClient(`mongodb://${authorityOf(options, server)}`, {
      ...(account && { auth: { username: account.user, password: account.password }, authSource }),
      directConnection: true,
      // A second attempt could be refused after the first has taken effect.
      retryWrites: false,
      retryReads: false,
      maxPoolSize,
      serverSelectionTimeoutMS: durations.clients.mongodbServerMs,
      waitQueueTimeoutMS: durations.clients.mongodbServerMs,
      serverMonitoringMode: 'poll',
      heartbeatFrequencyMS: 500,
      connectTimeoutMS: durations.clients.connectMs,
      socketTimeoutMS: timeoutMs,
    }).connect();
  // The account of an application is mostly kept in its own database.
  const connect = (account: Credentials | undefined, server: string, maxPoolSize: number) =>
    connectAs(account, 'admin', server, maxPoolSize).catch((error: unknown) =>
      memberOf(error, 'codeName') === 'AuthenticationFailed'
        ? connectAs(account, options.authSource ?? database, server, maxPoolSize)
        : Promise.reject(error),
    );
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
    const connecting = () => (use === 'data' ? connect(options.writer ?? own, server, 100) : connect(own, server, 4));
    const client = clients.get(key) ?? connecting().catch(forget);
    clients.set(key, client);
    return client;
  }
  const admin = async (server: string, command: Document) =>
    (await clientOf(server, 'role')).db('admin').command(command);
  // The account of an application may have no right beyond its own database.
  const on = async (server: string, name = database) =>
    (await clientOf(server, name === database || options.writer === undefined ? 'data' : 'role')).db(name);
  // Releases before 4.4 know only this older name of `hello`.
  const leads = primaryTest((node) => admin(node, { isMaster: 1 }));
  const failover = nodes.length > 0;
  const routes = routesFor({ ...options, entry, leader: undefined, failover }, selfDeclaredLeader(nodes, leads));
  const { basic, expiry, transactions } = operationsOn(options, routes, on);
  async function setUp(server: string): Promise<Operations> {
    const data = await on(server);
    // Unlike `buildInfo`, this needs a login if the servers demand one.
    await data.collection(IDS).findOne();
    const serverVersion = `MongoDB ${(await admin(server, { buildInfo: 1 })).version}`;
    const { maxWireVersion, setName } = await admin(server, { isMaster: 1 });
    if (maxWireVersion < RICH_WIRE_VERSION) return { ...basic, serverVersion };
    await data.collection(EXPIRING).createIndex({ end: 1 }, { expireAfterSeconds: 0 });
    // Before MongoDB 4.4, a transaction cannot create its collection.
    await data.collection(ROWS).createIndex({ _id: 1 });
    return { ...basic, ...expiry, ...(setName !== undefined && transactions), serverVersion };
  }
  return adopted<MongodbClient>(options, {
    prepare: (waitMs) => retry(() => routes.write(setUp), waitMs),
    catchUp: () => mongodbCatchUp(on, selfDeclaredLeader(nodes, leads)),
    leads,
    runCommand: async (server, command) => (await on(server)).command(command),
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

/** The concerns among the parameters of a connection string. */
function concernsIn(parameter: ApplicationConnection['parameter']): Concerns {
  const [w = '', journal] = [parameter('w'), parameter('journal')];
  const readConcern = readConcerns.find((level) => level === parameter('readConcernLevel'));
  return {
    ...(w === 'majority' && { writeConcern: w }),
    ...(/^[1-9]$/.test(w) && { writeConcern: Number(w) }),
    ...(journal !== undefined && { journal: journal === 'true' }),
    ...(readConcern !== undefined && { readConcern }),
  };
}

/** The block states the concerns of the application, since the quorum that it promises follows from them. */
function concernsOf(others: readonly ServiceView[]): Guesses {
  const queries = others
    .flatMap(({ variables }) => Object.values(variables))
    .flatMap((value) => /^mongodb:\/\/.*\?(.*)/.exec(value ?? '')?.[1] ?? []);
  const parameters = new URLSearchParams(queries.join('&'));
  const concerns = concernsIn((name) => parameters.get(name) ?? undefined);
  const { writeConcern: w } = concerns;
  const guesses = Object.entries(concerns).map(([key, value]) => [
    key,
    [value, "by the application's connection string"],
  ]);
  return {
    ...Object.fromEntries(guesses),
    ...(typeof w === 'number' && { quorum: [w, 'nodes that hold an acknowledged write'] }),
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
  const initiate = `rs.initiate({_id: "${set}", members: [${members.join(', ')}]})`;
  // The command runs again after the node has got an empty disk, and by then the other members have taken the node back.
  const run = `${shell} --eval 'try { ${initiate} } catch (error) { if (error.codeName != "AlreadyInitialized") throw error }'`;
  return { setup: [[{ service: first?.name, run }], 'no service initiates the replica set'] };
}

/** A MongoDB replica set in a compose file. */
export const mongodb: Protocol<Concerns & Isolation> = {
  name: 'mongodb',
  port: 27_017,
  library,
  leadership: 'elected',
  hasSlowFirstStart: true,
  keys: {
    ...isolationKey,
    writeConcern: optional(
      "For mongodb: the `w` of the application's writes.",
      either(between(1, 50), exactly('majority')),
    ),
    journal: optional("For mongodb: the `j` of the application's writes.", flag),
    readConcern: optional("For mongodb: the level of the application's reads.", oneOf(readConcerns)),
    authSource: optional('For mongodb: the database that has the account.', text(200, 1)),
  } satisfies Members<Concerns & Isolation>,
  switchover: mongodbSwitchover,
  tuning: mongodbTuning,
  usualLogin,
  recognition: {
    servers: /mongo/,
    starts: /\bmongod\b(?!:)/,
    portFrom: PORT_FROM,
    dataFrom: ['--dbpath', /^[ \t]+dbPath:[ \t]*["']?([^\s"']+)/m],
    presetData: (node) => (node.mentions(/\bmongod$/) ? ['/data/db'] : []),
    dataFolders: /^\/(data\/db|var\/lib\/mongo(db)?)$/,
    logins: [
      { user: ['MONGO_INITDB_ROOT_USERNAME'], password: ['MONGO_INITDB_ROOT_PASSWORD'] },
      { user: ['MONGODB_ROOT_USER'], password: ['MONGODB_ROOT_PASSWORD'] },
    ],
    databaseFrom: [],
    application: {
      schemes: /^mongodb/,
      // MongoDB makes a database with its first write.
      hasDatabase: (name) => /^[\w-]+$/.test(name) && !['admin', 'local', 'config'].includes(name),
      keysOf: ({ parameter }) => ({
        ...concernsIn(parameter),
        ...(parameter('authSource') && { authSource: parameter('authSource') }),
      }),
    },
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
  flaws: ({ writeConcern, isolation }, nodes) => [
    ...isolationFlaws({ isolation }, LEVELS),
    ...(Number(writeConcern) > nodes
      ? [
          {
            pointer: '/writeConcern',
            found: `writeConcern is ${writeConcern}`,
            expected: `at most ${nodes}, the number of nodes`,
          },
        ]
      : []),
  ],
  quorum: ({ writeConcern }) => (typeof writeConcern === 'number' ? writeConcern : undefined),
  open: async (options) => ({ client: await mongodbClient(options) }),
};

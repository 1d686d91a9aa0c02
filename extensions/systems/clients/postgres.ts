/**
 * Implements the built-in client for PostgreSQL and other servers of that protocol with the package pg. It gives a
 * driver its methods to write and read, and can tell which node is the primary.
 */

import type { Client as Connection, QueryResult } from 'pg';
import { type Members, optional, text } from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import { optionalLibrary } from '../../host/library.ts';
import { type Endpoint, endpointOf } from './addresses.ts';
import { memberOf, refusingIf } from './answers.ts';
import type { Credentials } from './application.ts';
import { Connections, type Connector } from './connections.ts';
import { type Isolation, isolationFlaws, isolationKey } from './isolation.ts';
import { adopted } from './lifetime.ts';
import { expectLocalLogin } from './passwords.ts';
import { postgresCatchUp } from './postgresCatchUp.ts';
import { postgresSwitchover } from './postgresSwitchover.ts';
import type { Protocol } from './protocol.ts';
import type { Guesses, ServiceView } from './recognition.ts';
import { routesFor, selfDeclaredLeader } from './routing.ts';
import { isPatroni, POSTGRES_SETTINGS, postgresTuning } from './settings/postgres.ts';
import { settingsIn } from './settings/tuning.ts';
import {
  type Dialect,
  prepareSql,
  type Row,
  type Sessions,
  type SqlClient,
  type SqlOptions,
  type SqlResult,
  singly,
  sqlLevels,
} from './sql.ts';

const library = optionalLibrary('pg', async () => await import('pg'));

/** SQLSTATEs that abort a transaction before its commit. 40003, "statement completion unknown", is none of them. */
const refusals: ReadonlySet<unknown> = new Set([
  '25006', // read_only_sql_transaction
  '40001', // serialization_failure
  '40P01', // deadlock_detected
  '42501', // insufficient_privilege
  '42P01', // undefined_table
  '53100', // disk_full
]);

/** Whether an error of pg says that the statement has changed nothing. A FATAL or PANIC may come after the commit. */
export function isPostgresRefusal(error: unknown): boolean {
  return memberOf(error, 'severity') === 'ERROR' && refusals.has(memberOf(error, 'code'));
}

async function queryOn(connection: Connection, statement: string, values: readonly unknown[] = []): Promise<SqlResult> {
  // A text with several statements gives a list of results.
  const results: QueryResult<Row> | QueryResult<Row>[] = await connection
    .query<Row>(statement, [...values])
    .catch(refusingIf(isPostgresRefusal));
  const last = [results].flat().at(-1);
  return { rows: last?.rows ?? [], changed: last?.rowCount ?? 0 };
}

function sessionsOf(connections: Connections<Connection>): Sessions {
  return (server, work) => connections.use(server, (connection) => work((...args) => queryOn(connection, ...args)));
}

const statements = {
  create: [
    'CREATE TABLE IF NOT EXISTS tabletproof_ids (id text PRIMARY KEY, v text)',
    'CREATE TABLE IF NOT EXISTS tabletproof_rows (k text PRIMARY KEY, v text)',
    'CREATE TABLE IF NOT EXISTS tabletproof_keys (k text PRIMARY KEY, v text)',
  ],
  insertId: 'INSERT INTO tabletproof_ids VALUES ($1, $2)',
  selectValue: 'SELECT v FROM tabletproof_ids WHERE id = $1',
  selectIds: 'SELECT id FROM tabletproof_ids',
  putKey: 'INSERT INTO tabletproof_keys VALUES ($1, $2) ON CONFLICT (k) DO UPDATE SET v = excluded.v',
  deleteKey: 'DELETE FROM tabletproof_keys WHERE k = $1',
  selectKeys: 'SELECT k, v FROM tabletproof_keys',
  selectSomeRows: 'SELECT k, v FROM tabletproof_rows WHERE k = ANY($1)',
  selectRows: 'SELECT k, v FROM tabletproof_rows',
  putRow: 'INSERT INTO tabletproof_rows VALUES ($1, $2) ON CONFLICT (k) DO UPDATE SET v = excluded.v',
  begin: (level: string | undefined) => [level === undefined ? 'BEGIN' : `BEGIN ISOLATION LEVEL ${level}`],
  selectVersion: "SELECT substring(version() from '^\\S+ \\S+') AS version",
};

/** pg finds a socket such as `/run/postgresql/.s.PGSQL.5432` by its folder and its number. */
function placeOf(options: SqlOptions, server: string): Endpoint {
  const [, folder, port] = /^(\/.*)\/\.s\.PGSQL\.(\d+)$/.exec(`${options.addresses[server]}`) ?? [];
  return folder === undefined ? endpointOf(options, server) : { host: folder, port: Number(port) };
}

/** What the application asks of its connections. */
interface Session {
  /** The `options` of the connections that write, such as `-c synchronous_commit=off`. */
  readonly sessionOptions?: string | undefined;
}

const usualLogin = { database: 'postgres', user: 'postgres' };

/** A client that logs in as `postgres` to the database `postgres`, unless the options name others. */
export async function postgresClient(options: SqlOptions & Session): Promise<SqlClient> {
  expectLocalLogin(options);
  expectLocalLogin({ ...options, ...options.writer });
  const { default: pg } = await library.load();
  const { user = usualLogin.user, password = '', database = usualLogin.database, timeoutMs } = options;
  const connectorFor = (account: Credentials, session?: string): Connector<Connection> => ({
    async connect(server, onLost) {
      // As a function, so that pg never sends the PGPASSWORD or the ~/.pgpass of the kit's user instead.
      const login = { user: account.user, password: () => account.password, database, ssl: false };
      const connection = new pg.Client({
        ...placeOf(options, server),
        ...login,
        ...(session !== undefined && { options: session }),
        connectionTimeoutMillis: durations.clients.connectMs,
      });
      await connection.on('error', onLost).on('end', onLost).connect();
      return connection;
    },
    drop: (connection) => void connection.end().catch(() => undefined),
  });
  const forWrites = new Connections(
    connectorFor(options.writer ?? { user, password }, options.sessionOptions),
    timeoutMs,
  );
  const forReads = new Connections(connectorFor({ user, password }), timeoutMs);
  const read = singly(sessionsOf(forReads));
  const query: SqlClient['query'] = async (server, statement, values) => (await read(server, statement, values)).rows;
  const dialect: Dialect = { ...statements, writing: sessionsOf(forWrites), read, readOwnCopy: read };
  const leads = async (node: string) =>
    (await read(node, 'SELECT pg_is_in_recovery() AS follows')).rows[0]?.follows === false;
  const routes = routesFor(options, selfDeclaredLeader(options.nodes, leads));
  return adopted<SqlClient>(options, {
    prepare: (waitMs) => prepareSql(options, dialect, routes, waitMs),
    leads,
    catchUp: () => postgresCatchUp(query, selfDeclaredLeader(options.nodes, leads)),
    settingsOf: (node) => query(node, POSTGRES_SETTINGS).then(settingsIn),
    query,
    async close() {
      forWrites.close();
      forReads.close();
    },
  });
}

const FAILOVER = /patroni|repmgr|spilo|stolon|pg_auto/i;
/** Patroni's settings in YAML, where the key stands within a few lines below `superuser`. */
const ofSuperuser = (key: string) =>
  new RegExp(String.raw`^[ \t]*superuser:[ \t]*\r?\n(?:.*\r?\n)??[ \t]+${key}:[ \t]*["']?([^\s"']+)`, 'm');

function guess(nodes: readonly ServiceView[]): Guesses {
  const members = nodes.filter((node) => node.mentions(FAILOVER) || node.isLabelled(FAILOVER) || isPatroni(node));
  if (members.length === 0) return {};
  const names = members.map(({ name }) => name);
  return {
    ...(members.length > 1 &&
      members.length < nodes.length && { nodes: [names, 'the other servers take no part in elections'] }),
    failover: [true, 'the images elect a leader'],
  };
}

/** PostgreSQL in a compose file. */
export const postgres: Protocol<Isolation & Session> = {
  name: 'postgres',
  port: 5432,
  library,
  leadership: 'primary',
  hasSlowFirstStart: true,
  keys: {
    ...isolationKey,
    sessionOptions: optional("For postgres: the `options` of the application's connections.", text(500)),
  } satisfies Members<Isolation & Session>,
  flaws: (settings) => isolationFlaws(settings, sqlLevels),
  switchover: postgresSwitchover,
  tuning: postgresTuning,
  usualLogin,
  recognition: {
    servers: /postgres|patroni|spilo|timescale|postgis|pgvector/,
    starts: /(^|exec |gosu \w+ |-c ["']?|[;&|\n][ \t]*|bin\/)postgres\b|pg_ctl|pg_autoctl|patroni\b|pg_basebackup/,
    replicates: /pg_basebackup|primary_conninfo/,
    portFrom: ['PGPORT', 'POSTGRESQL_PORT_NUMBER'],
    dataFrom: [
      /\bdata_directory[ \t]*=[ \t]*["']?(\/[^\s"'$]+)(?![^\s"'])/,
      /\bpostgres[ \t](?:-[^\n;&|]*[ \t])?-D[ \t]*["']?(\/[^\s"'$]+)(?![^\s"'])/,
      'PATRONI_POSTGRESQL_DATA_DIR',
      /^[ \t]+data_dir:[ \t]*["']?(\/[^\s"'$]+)["']?\s/m,
      'PGDATA',
    ],
    dataFolders: /^\/(var\/lib\/postgresql(\/\d+)?(\/data|\/docker|\/main)?|home\/postgres\/(pg)?data)$/,
    logins: [
      { user: ['POSTGRES_USER', 'POSTGRESQL_USERNAME'], password: ['POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD'] },
      {
        user: ['PATRONI_SUPERUSER_USERNAME', ofSuperuser('username')],
        password: ['PATRONI_SUPERUSER_PASSWORD', 'PGPASSWORD_SUPERUSER', ofSuperuser('password')],
      },
    ],
    databaseFrom: ['POSTGRES_DB', 'POSTGRESQL_DATABASE'],
    application: {
      schemes: /^(postgres|pgsql|postgis)/,
      keysOf({ parameter, variable }) {
        // Other options, such as a search path, may need what only the application's migrations create.
        const [setting] = /\bsynchronous_commit=\w+/.exec(parameter('options') ?? variable('OPTIONS') ?? '') ?? [];
        return setting === undefined ? {} : { sessionOptions: `-c ${setting}` };
      },
    },
    // A leader's key expires after `ttl`, and the others notice that in their next round, ten seconds later.
    waitsMs: (services) =>
      services
        .filter(isPatroni)
        .map((each) => 1000 * (Number(each.setting([/^[ \t]+ttl:[ \t]*(\d+)/m])?.value ?? 30) + 10)),
    isVoter: (service) => service.isLabelled(/etcd|consul|zookeeper|witness/),
    guess,
  },
  open: async (options) => ({ client: await postgresClient(options) }),
};

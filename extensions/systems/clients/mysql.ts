/**
 * Implements the built-in client for MySQL, MariaDB, Galera and other servers of that protocol with the package mysql2.
 * It gives a driver its methods to write and read, and can tell which node is the primary.
 */

import type { Connection, ResultSetHeader, RowDataPacket } from 'mysql2/promise';
import { durations } from '../../host/durations.ts';
import { endpointOf } from './addresses.ts';
import { memberOf, refusingIf } from './answers.ts';
import type { Credentials } from './application.ts';
import { Connections, type Connector } from './connections.ts';
import { galeraCatchUp } from './galeraCatchUp.ts';
import { type Isolation, isolationFlaws, isolationKey } from './isolation.ts';
import { adopted } from './lifetime.ts';
import { expectLocalLogin } from './passwords.ts';
import type { Protocol } from './protocol.ts';
import type { Guesses, ServiceView } from './recognition.ts';
import { routesFor, selfDeclaredLeader } from './routing.ts';
import { MYSQL_SETTINGS, mysqlTuning } from './settings/mysql.ts';
import { settingsIn } from './settings/tuning.ts';
import {
  type Dialect,
  prepareSql,
  type RunSql,
  type Sessions,
  type SqlClient,
  type SqlOptions,
  type SqlResult,
  singly,
  sqlLevels,
} from './sql.ts';

/** Errors by which a server rejects a statement, or has rolled it back. An error during the commit is none of them. */
const refusals: ReadonlySet<unknown> = new Set([
  1044, // ER_DBACCESS_DENIED_ERROR
  1047, // ER_UNKNOWN_COM_ERROR, from a Galera node outside the primary component
  1049, // ER_BAD_DB_ERROR
  1142, // ER_TABLEACCESS_DENIED_ERROR
  1146, // ER_NO_SUCH_TABLE
  1205, // ER_LOCK_WAIT_TIMEOUT
  1290, // ER_OPTION_PREVENTS_STATEMENT, as by read_only
  1792, // ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION
  1836, // ER_READ_ONLY_MODE
]);
/** Without a limit of its own, a query gets the server's `sql_select_limit`. */
const ALL_ROWS = 'LIMIT 1000000000';
const ER_PARSE_ERROR = 1064;
const ER_UNKNOWN_SYSTEM_VARIABLE = 1193;
const ER_SPECIFIC_ACCESS_DENIED = 1227;

/** Whether an error of mysql2 says that the statement has changed nothing. */
export function isMysqlRefusal(error: unknown): boolean {
  return refusals.has(memberOf(error, 'errno'));
}

async function queryOn(connection: Connection, statement: string, values: readonly unknown[] = []): Promise<SqlResult> {
  const [result] = await connection
    .query<RowDataPacket[] | ResultSetHeader>(statement, [...values])
    .catch(refusingIf(isMysqlRefusal));
  return Array.isArray(result) ? { rows: result, changed: 0 } : { rows: [], changed: result.affectedRows };
}

function sessionsOf(connections: Connections<Connection>): Sessions {
  return (server, work) => connections.use(server, (connection) => work((...args) => queryOn(connection, ...args)));
}

/** Runs a statement that sets a new connection up. */
async function setUp(connection: Connection, statement: string): Promise<Connection> {
  try {
    await connection.query(statement);
    return connection;
  } catch (error) {
    connection.destroy();
    throw error;
  }
}

/** A server may start each session without autocommit. An application then commits by itself, and so must the client. */
const committingEach = (connection: Connection) => setUp(connection, 'SET autocommit = 1');

/** What a Galera node writes in such a session stays on that node. */
const withoutReplication = (connection: Connection) => setUp(connection, 'SET SESSION wsrep_on = OFF, sql_log_bin = 0');

/** A Galera node otherwise waits for the others before a read, or refuses it while it is cut off. */
async function allowStaleReads(connection: Connection): Promise<Connection> {
  try {
    await connection.query('SET SESSION wsrep_sync_wait = 0, wsrep_dirty_reads = ON');
  } catch (error) {
    if (memberOf(error, 'errno') === ER_UNKNOWN_SYSTEM_VARIABLE) return connection;
    connection.destroy();
    throw error;
  }
  return connection;
}

function statementsFor(database: string, mustCreate: boolean): Omit<Dialect, 'writing' | 'read' | 'readOwnCopy'> {
  const ids = `${database}.tabletproof_ids`;
  const keys = `${database}.tabletproof_keys`;
  const rows = `${database}.tabletproof_rows`;
  return {
    create: [
      ...(mustCreate ? [`CREATE DATABASE IF NOT EXISTS ${database}`] : []),
      `CREATE TABLE IF NOT EXISTS ${ids} (id VARCHAR(64) PRIMARY KEY, v MEDIUMTEXT)`,
      `CREATE TABLE IF NOT EXISTS ${rows} (k VARCHAR(64) PRIMARY KEY, v VARCHAR(255))`,
      `CREATE TABLE IF NOT EXISTS ${keys} (k VARCHAR(64) PRIMARY KEY, v MEDIUMTEXT)`,
    ],
    insertId: `INSERT INTO ${ids} VALUES (?, ?)`,
    selectValue: `SELECT v FROM ${ids} WHERE id = ?`,
    selectIds: `SELECT id FROM ${ids} ${ALL_ROWS}`,
    putKey: `REPLACE INTO ${keys} VALUES (?, ?)`,
    deleteKey: `DELETE FROM ${keys} WHERE k = ?`,
    selectKeys: `SELECT k, v FROM ${keys} ${ALL_ROWS}`,
    selectSomeRows: `SELECT k, v FROM ${rows} WHERE k IN (?) ${ALL_ROWS}`,
    selectRows: `SELECT k, v FROM ${rows} ${ALL_ROWS}`,
    putRow: `INSERT INTO ${rows} VALUES (?, ?) ON DUPLICATE KEY UPDATE v = VALUES(v)`,
    begin: (level) => [
      ...(level === undefined ? [] : [`SET TRANSACTION ISOLATION LEVEL ${level}`]),
      'START TRANSACTION',
    ],
    selectVersion: 'SELECT VERSION() AS version',
  };
}

async function isWritable(run: RunSql, node: string): Promise<boolean> {
  const [settings] = (await run(node, 'SELECT @@read_only AS readOnly')).rows;
  return ['0', 'OFF'].includes(String(settings?.readOnly));
}

async function followsNone(run: RunSql, node: string): Promise<boolean> {
  // MySQL before 8.0.22 knows only the older statement, and 8.4 only the newer one.
  const sources = await run(node, 'SHOW REPLICA STATUS').catch((error: unknown) =>
    memberOf(error, 'errno') === ER_PARSE_ERROR ? run(node, 'SHOW SLAVE STATUS') : Promise.reject(error),
  );
  // Each member of a group has such channels, also its primary.
  return sources.rows.every(({ Channel_Name }) => String(Channel_Name).startsWith('group_replication_'));
}

/**
 * Replicas are often left writable, so a server leads only if it also follows no other. That question needs a right
 * which the account of an application lacks, so a single node is not asked, and a refusal leaves the question out.
 */
export function mysqlRoles(run: RunSql, { nodes, leader }: Pick<SqlOptions, 'nodes' | 'leader'>) {
  let missingRight: string | undefined;
  async function leads(node: string): Promise<boolean> {
    if (!(await isWritable(run, node))) return false;
    try {
      return nodes.length === 1 || (await followsNone(run, node));
    } catch (error) {
      if (memberOf(error, 'errno') !== ER_SPECIFIC_ACCESS_DENIED) throw error;
      missingRight = 'REPLICATION CLIENT (in MariaDB, REPLICA MONITOR)';
      return leader === undefined || node === leader;
    }
  }
  return { leads, missingRight: () => missingRight };
}

const usualLogin = { database: 'tabletproof', user: 'root' };

/** A client that logs in as `root` and creates the database `tabletproof`, unless the options name others. */
export async function mysqlClient(options: SqlOptions): Promise<SqlClient> {
  expectLocalLogin(options);
  expectLocalLogin({ ...options, ...options.writer });
  const { createConnection, escapeId } = await import('mysql2/promise');
  const { user = usualLogin.user, password = '', database, timeoutMs } = options;
  const connectorFor = (account: Credentials): Connector<Connection> => ({
    async connect(server, onLost) {
      const address = options.addresses[server];
      const isSocket = typeof address === 'string' && address.startsWith('/');
      const place = isSocket ? { socketPath: address } : endpointOf(options, server);
      // Filters such as binlog_do_db drop a CREATE TABLE unless its database is the current one.
      const login = { ...account, ...(database !== undefined && { database }) };
      // Without TLS, the first login to MySQL 8 seals the password with a key that the server sends.
      const settings = { allowPublicKeyRetrieval: true, connectTimeout: durations.clients.connectMs };
      const connection = await createConnection({ ...place, ...login, ...settings });
      return committingEach(connection.on('error', onLost).on('end', onLost));
    },
    drop: (connection) => connection.destroy(),
  });
  const connector = connectorFor({ user, password });
  const forWrites = new Connections(connectorFor(options.writer ?? { user, password }), timeoutMs);
  const forReads = new Connections(connector, timeoutMs);
  const connectionsThat = (adjust: (connection: Connection) => Promise<Connection>) =>
    new Connections(
      { ...connector, connect: (server, onLost) => connector.connect(server, onLost).then(adjust) },
      timeoutMs,
    );
  const forOwnCopies = connectionsThat(allowStaleReads);
  const forMarks = connectionsThat(withoutReplication);
  const quotedDatabase = escapeId(database ?? usualLogin.database, true);
  const dialect: Dialect = {
    ...statementsFor(quotedDatabase, database === undefined),
    writing: sessionsOf(forWrites),
    read: singly(sessionsOf(forReads)),
    readOwnCopy: singly(sessionsOf(forOwnCopies)),
  };
  const galera = { replicated: singly(dialect.writing), local: singly(sessionsOf(forMarks)) };
  const { leads, missingRight } = mysqlRoles(dialect.read, options);
  const routes = routesFor(options, selfDeclaredLeader(options.nodes, leads));
  return adopted<SqlClient>(options, {
    prepare: (waitMs) => prepareSql(options, dialect, routes, waitMs),
    catchUp: () => galeraCatchUp(options.nodes, quotedDatabase, galera),
    settingsOf: async (node) => settingsIn((await dialect.read(node, MYSQL_SETTINGS)).rows),
    leads,
    missingRight,
    query: async (server, statement, values) => (await dialect.read(server, statement, values)).rows,
    async close() {
      for (const connections of [forWrites, forReads, forOwnCopies, forMarks]) connections.close();
    },
  });
}

const ATTACHES = /CHANGE\s+(MASTER|REPLICATION\s+SOURCE)|createCluster/i;

/** A replica that finds its primary down tries again only after a minute, unless it was attached with another interval. */
function retriesMs(services: readonly ServiceView[]): readonly number[] {
  return services
    .filter((each) => each.says(ATTACHES))
    .map((each) => 1000 * Number(each.setting([/(?:MASTER|SOURCE)_CONNECT_RETRY\s*=\s*(\d+)/i])?.value ?? 60));
}

/** A random password replaces the one that is given, and the client connects from another host. */
function isRootClosed(node: ServiceView): boolean {
  const isRandom = node.setting([
    'MARIADB_RANDOM_ROOT_PASSWORD',
    'MYSQL_RANDOM_ROOT_PASSWORD',
    'MYSQL_ONETIME_PASSWORD',
  ]);
  const host = node.setting(['MARIADB_ROOT_HOST', 'MYSQL_ROOT_HOST'])?.value ?? '%';
  return isRandom !== undefined || !host.includes('%');
}

function guess(nodes: readonly ServiceView[]): Guesses {
  const have = (pattern: RegExp) => nodes.some((node) => node.mentions(pattern) || node.says(pattern));
  const anyNode = ['any', 'no node is a fixed primary'] as const;
  if (nodes.every((node) => node.isLabelled(/tikv/)))
    return { leader: anyNode, ownCopies: [false, 'the nodes speak no SQL'] };
  if (have(/group[-_]replication/i)) {
    const isMultiPrimary = have(/single[-_]primary[-_]mode[ \t]*=[ \t]*["']?(off|false|0)/i);
    return isMultiPrimary ? { leader: anyNode } : { failover: [true, 'the group elects a leader'] };
  }
  if (!have(/galera|wsrep|xtradb/i)) return {};
  const waits = have(/wsrep[-_](sync[-_]wait[ \t]*=[ \t]*["']?[1-9]|causal[-_]reads)/i);
  return {
    leader: anyNode,
    ...(!waits && { staleReads: [true, 'without wsrep_sync_wait=1, a node may answer before it has applied a write'] }),
  };
}

/** MySQL, MariaDB and Galera in a compose file. */
export const mysql: Protocol<Isolation> = {
  name: 'mysql',
  port: 3306,
  leadership: 'primary',
  hasSlowFirstStart: true,
  keys: isolationKey,
  flaws: (settings) => isolationFlaws(settings, sqlLevels),
  tuning: mysqlTuning,
  usualLogin,
  recognition: {
    servers: /mysql|mariadb|percona|galera|tikv/,
    starts: /\b(mysqld(?!ump)|mariadbd|galera_new_cluster|tikv)/,
    replicates: ATTACHES,
    portFrom: ['--port', 'MYSQL_TCP_PORT', 'MYSQL_PORT_NUMBER', 'MARIADB_PORT_NUMBER'],
    dataFrom: ['--datadir', '--data-dir', /^[ \t]*datadir[ \t]*=[ \t]*["']?([^\s"']+)/m],
    presetData: (node) => (node.mentions(/\b(mysqld|mariadbd)(_safe|-safe)?$/) ? ['/var/lib/mysql'] : []),
    dataFolders: /^\/var\/lib\/mysql$/,
    logins: [
      {
        user: ['MARIADB_ROOT_USER', 'MYSQL_ROOT_USER'],
        password: ['MARIADB_ROOT_PASSWORD', 'MYSQL_ROOT_PASSWORD'],
        isClosed: isRootClosed,
      },
      { user: ['MARIADB_USER', 'MYSQL_USER'], password: ['MARIADB_PASSWORD', 'MYSQL_PASSWORD'] },
    ],
    databaseFrom: ['MARIADB_DATABASE', 'MYSQL_DATABASE'],
    // Replication is filtered by database, and root ignores `read_only` and `init_connect`.
    application: { schemes: /^(mysql|mariadb)/ },
    isVoter: (service) => service.isLabelled(/garbd|arbit/),
    waitsMs: retriesMs,
    guess,
  },
  open: async (options) => ({ client: await mysqlClient(options) }),
};

/**
 * Builds a driver's methods to write and read from the SQL statements that the MySQL or the PostgreSQL client supplies.
 * The test's data lies in one table each of ids, of keys and of the rows of transactions.
 */

import { retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { answerTo, Refusal } from './answers.ts';
import { type ClientOptions, type Operations, type ReplicationClient, someValues } from './client.ts';
import { namedLevel } from './isolation.ts';
import type { Routes } from './routing.ts';
import { rowsIn, withId } from './rows.ts';

/** The isolation levels of SQL that a user may name. */
export const sqlLevels = ['read committed', 'repeatable read', 'serializable'];

/** A row of a result, by the names of its columns. */
export type Row = Readonly<Record<string, unknown>>;

/** Where a database is, and how to log in. */
export interface SqlOptions extends ClientOptions {
  /** The database for the tables, whose names begin with `tabletproof_`. */
  readonly database?: string | undefined;
}

/** A client of SQL servers. */
export interface SqlClient extends ReplicationClient {
  /** Runs a statement on one server, for a driver's own setup. Placeholders are those of the library. */
  query(server: string, statement: string, values?: readonly unknown[]): Promise<readonly Row[]>;
}

/** The rows that a statement has selected, and how many it has changed. */
export interface SqlResult {
  readonly rows: readonly Row[];
  readonly changed: number;
}

/** Runs a statement on a server. */
export type RunSql = (server: string, statement: string, values?: readonly unknown[]) => Promise<SqlResult>;

/** Runs a statement on one connection. */
export type Query = (statement: string, values?: readonly unknown[]) => Promise<SqlResult>;

/** Does some work on one connection to a server. */
export type Sessions = <Result>(server: string, work: (query: Query) => Promise<Result>) => Promise<Result>;

/** Runs each statement in a session of its own. */
export function singly(sessions: Sessions): RunSql {
  return (server, statement, values) => sessions(server, (query) => query(statement, values));
}

/** What differs between SQL servers. */
export interface Dialect {
  /** Each may run more than once. */
  readonly create: readonly string[];
  readonly insertId: string;
  readonly selectIds: string;
  readonly selectValue: string;
  readonly putKey: string;
  readonly deleteKey: string;
  readonly selectKeys: string;
  /** Takes one array of names. */
  readonly selectSomeRows: string;
  readonly selectRows: string;
  readonly putRow: string;
  readonly selectVersion: string;
  /** The statements that begin a transaction, at the server's default level unless one is given. */
  begin(level: string | undefined): readonly string[];
  readonly writing: Sessions;
  readonly read: RunSql;
  /** Reads without waiting for any other node. */
  readonly readOwnCopy: RunSql;
}

const textsIn = (rows: readonly Row[]) => Object.fromEntries(rows.map(({ k, v }) => [String(k), String(v)]));

/** The rows are read without a lock, as an application does that relies on its isolation level. */
function transacting(dialect: Dialect, level: string | undefined) {
  return async (query: Query, id: string, rows: readonly string[]): Promise<Answer> => {
    try {
      for (const statement of dialect.begin(level)) await query(statement);
      const texts = textsIn((await query(dialect.selectSomeRows, [rows])).rows);
      for (const row of rows) await query(dialect.putRow, [row, withId(texts[row], id)]);
    } catch (error) {
      // Without a COMMIT nothing is stored, even if the connection is lost.
      await query('ROLLBACK').catch(() => Promise.reject(new Refusal(error)));
      return 'failed';
    }
    await query('COMMIT');
    return 'ok';
  };
}

/** Creates the tables, and gives the members of a driver. */
export async function prepareSql(
  options: ClientOptions,
  dialect: Dialect,
  routes: Routes,
  timeoutMs?: number,
): Promise<Operations> {
  const [write, level] = [singly(dialect.writing), namedLevel(options, sqlLevels)];
  const transact = transacting(dialect, level.isolation);
  async function create(server: string): Promise<string> {
    for (const statement of dialect.create) await write(server, statement);
    return String((await dialect.read(server, dialect.selectVersion)).rows[0]?.version);
  }
  // A DELETE on a node that has not yet applied the row changes nothing, and tells the application so.
  const change = (statement: string, ...values: (string | null)[]): Promise<Answer> =>
    answerTo(routes.write(async (server) => ((await write(server, statement, values)).changed > 0 ? 'ok' : 'unknown')));
  async function select(statement: string, node?: string, ...values: string[]): Promise<readonly Row[]> {
    if (node !== undefined) return (await dialect.readOwnCopy(node, statement, values)).rows;
    return (await routes.read((server) => dialect.read(server, statement, values))).rows;
  }
  const readIds = async (node?: string) => (await select(dialect.selectIds, node)).map(({ id }) => String(id));
  async function readValue(node: string | undefined, id: string): Promise<string | undefined> {
    const [{ v } = {}] = await select(dialect.selectValue, node, id);
    return v === undefined || v === null ? undefined : String(v);
  }

  return {
    ...routes.roles,
    ...someValues,
    ...level,
    serverVersion: await retry(() => routes.write(create), timeoutMs),
    write: (id, value) => change(dialect.insertId, id, value ?? null),
    read: () => readIds(),
    readValue: (id) => readValue(undefined, id),
    ...(options.nodes.length > 0 && { readNode: readIds, readNodeValue: readValue }),
    concurrentKeyWrites: true,
    putKey: (key, value) => change(dialect.putKey, key, value),
    deleteKey: (key) => change(dialect.deleteKey, key),
    readKeys: (node) => select(dialect.selectKeys, node).then(textsIn),
    transact: (id, rows) =>
      answerTo(routes.write((server) => dialect.writing(server, (query) => transact(query, id, rows)))),
    readRows: (node) => select(dialect.selectRows, node).then(textsIn).then(rowsIn),
  };
}

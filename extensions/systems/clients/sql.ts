/**
 * Builds a driver's methods to write and read from the SQL statements that the MySQL or the PostgreSQL client supplies.
 * The test's data lies in one table of ids and one of keys, and each call is one statement.
 */

import { retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { answerTo } from './answers.ts';
import type { Client, ClientOptions, Operations } from './client.ts';
import type { Routes } from './routing.ts';

/** A row of a result, by the names of its columns. */
export type Row = Readonly<Record<string, unknown>>;

/** Where a database is, and how to log in. */
export interface SqlOptions extends ClientOptions {
  /** The database for the tables `tabletproof_ids` and `tabletproof_keys`. */
  readonly database?: string | undefined;
}

/** A client of SQL servers. */
export interface SqlClient extends Client {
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

/** What differs between SQL servers. */
export interface Dialect {
  /** Each may run more than once. */
  readonly create: readonly string[];
  readonly insertId: string;
  readonly selectIds: string;
  readonly putKey: string;
  readonly deleteKey: string;
  readonly selectKeys: string;
  readonly selectVersion: string;
  readonly write: RunSql;
  readonly read: RunSql;
  /** Reads without waiting for any other node. */
  readonly readOwnCopy: RunSql;
}

/** Creates the tables, and gives the members of a driver. */
export async function prepareSql(
  { nodes }: ClientOptions,
  dialect: Dialect,
  routes: Routes,
  timeoutMs?: number,
): Promise<Operations> {
  async function create(server: string): Promise<string> {
    for (const statement of dialect.create) await dialect.write(server, statement);
    return String((await dialect.read(server, dialect.selectVersion)).rows[0]?.version);
  }
  // A DELETE on a node that has not yet applied the row changes nothing, and tells the application so.
  const change = (statement: string, ...values: string[]): Promise<Answer> =>
    answerTo(
      routes.write(async (server) => ((await dialect.write(server, statement, values)).changed > 0 ? 'ok' : 'unknown')),
    );
  async function select(statement: string, node?: string): Promise<readonly Row[]> {
    if (node !== undefined) return (await dialect.readOwnCopy(node, statement)).rows;
    return (await routes.read((server) => dialect.read(server, statement))).rows;
  }
  const readIds = async (node?: string) => (await select(dialect.selectIds, node)).map(({ id }) => String(id));

  return {
    ...routes.roles,
    serverVersion: await retry(() => routes.write(create), timeoutMs),
    write: (id) => change(dialect.insertId, id),
    read: () => readIds(),
    ...(nodes.length > 0 && { readNode: readIds }),
    putKey: (key, value) => change(dialect.putKey, key, value),
    deleteKey: (key) => change(dialect.deleteKey, key),
    readKeys: async (node) =>
      Object.fromEntries((await select(dialect.selectKeys, node)).map(({ k, v }) => [String(k), String(v)])),
  };
}

import mysql, { type Connection } from 'mysql2/promise';
import { afterAll, aroundEach, beforeAll } from 'vitest';
import { type RunningServer, type ServeOptions, serve } from '../../extensions/server/serve.ts';
import { type ProfileName, profiles } from '../../model/profile.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import { typeCast } from '../starrocks/connection/wire.ts';
import { withoutWaiting } from './skippingClock.ts';

/** A client of a test: results as texts, refusals as values. */
export interface TestClient {
  /** The result set of a statement, or the info of an OK packet as its only cell. */
  query(sql: string): Promise<{ readonly columns: readonly string[]; readonly rows: (string | null)[][] }>;
  /** The first column of a result set. */
  column(sql: string): Promise<(string | null)[]>;
  /** The only row of a result set, by column name. */
  row(sql: string): Promise<Record<string, string | null>>;
  /** The refusal of a statement: number, SQLSTATE and message. */
  refusal(sql: string): Promise<string>;
  close(): Promise<void>;
}

/** A server on a free port of the loopback, with the reference's rules. */
export function startServer(profile: ProfileName, more: Partial<ServeOptions> = {}): Promise<RunningServer> {
  const known = profiles[profile];
  return serve({ host: '127.0.0.1', port: 0, profile: known, rules: referenceRules, ...more });
}

/** Where a server of a test listens. */
export type Listening = Pick<RunningServer, 'host' | 'port'>;

/** Logs in as root without a password. */
export async function openClient({ host, port }: Listening): Promise<TestClient> {
  const connection = await mysql.createConnection({ host, port, user: 'root' });
  connection.on('error', () => {});
  return clientOn(() => connection);
}

/** A server that runs while tests do, and a client of it. */
export interface Served {
  readonly server: Omit<RunningServer, 'close'>;
  readonly client: TestClient;
}

interface Running {
  readonly server: RunningServer;
  readonly connection: Connection;
}

/** A server for all tests of a file or a block. */
export function useServer(profile: ProfileName, more: Partial<ServeOptions> = {}): Served {
  let running: Running | undefined;
  beforeAll(async () => {
    running = await start(profile, more);
  });
  afterAll(() => stop(running));
  return servedBy(() => running);
}

/**
 * A new server for each test, whose time passes by itself. The test and its hooks run {@link withoutWaiting}, so they wait by
 * `until`: `expect.poll` goes by the real clock.
 */
export function useTimedServer(profile: ProfileName, more: Partial<ServeOptions> = {}): Served {
  let running: Running | undefined;
  aroundEach((test) =>
    withoutWaiting(async () => {
      running = await start(profile, { ...more, clock: 'real' });
      await test().finally(() => stop(running));
    }),
  );
  return servedBy(() => running);
}

async function start(profile: ProfileName, more: Partial<ServeOptions>): Promise<Running> {
  const server = await startServer(profile, more);
  const connection = await mysql.createConnection({ host: server.host, port: server.port, user: 'root' });
  connection.on('error', () => {});
  return { server, connection };
}

async function stop(running: Running | undefined): Promise<void> {
  running?.connection.destroy();
  await running?.server.close();
}

function servedBy(current: () => Running | undefined): Served {
  const known = () => {
    const running = current();
    if (running === undefined) throw new RangeError('the server runs only while tests do');
    return running;
  };
  const server = {
    get host() {
      return known().server.host;
    },
    get port() {
      return known().server.port;
    },
    get controlPort() {
      return known().server.controlPort ?? 0;
    },
  };
  return { server, client: clientOn(() => known().connection) };
}

function clientOn(connection: () => Connection): TestClient {
  const query: TestClient['query'] = async (sql) => resultOf(connection(), sql);
  return {
    query,
    column: async (sql) => (await query(sql)).rows.map((row) => row[0] ?? null),
    row: async (sql) => {
      const { columns, rows } = await query(sql);
      if (rows.length !== 1) throw new RangeError(`${sql}: ${rows.length} rows`);
      return Object.fromEntries(columns.map((name, nth) => [name, rows[0]?.[nth] ?? null]));
    },
    refusal: async (sql) => refusalOf(connection(), sql),
    close: async () => connection().destroy(),
  };
}

async function resultOf(connection: Connection, sql: string) {
  const [rows, fields] = await connection.query({ sql, rowsAsArray: true, typeCast });
  if (!Array.isArray(rows)) return { columns: [], rows: [[infoOf(rows)]] };
  return { columns: fields.map((field) => field.name), rows: rows.map(cellsOf) };
}

async function refusalOf(connection: Connection, sql: string): Promise<string> {
  try {
    await connection.query(sql);
  } catch (error) {
    if (error instanceof Error && 'errno' in error && 'sqlState' in error) {
      return `${String(error.errno)} ${String(error.sqlState)} ${error.message}`;
    }
    throw error;
  }
  throw new RangeError(`${sql}: was not refused`);
}

/** The cells of a row as a client has them. */
export function cellsOf(row: unknown): (string | null)[] {
  return Array.isArray(row) ? row.map((cell: unknown) => (cell === null ? null : String(cell))) : [];
}

function infoOf(header: unknown): string {
  return typeof header === 'object' && header !== null && 'info' in header ? String(header.info) : '';
}

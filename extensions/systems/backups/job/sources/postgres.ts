/**
 * Starts a scratch PostgreSQL server for a backup job to dump and restore, and gives the job the variables with which
 * to log in.
 */

import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { retry } from '../../../../host/processes/attempts.ts';
import { postgresClient } from '../../../clients/postgres.ts';
import {
  type DatabaseServer,
  type Login,
  releaseFolders,
  SERVER,
  type StartServer,
  serverProgram,
  USUAL_PASSWORD,
  withClient,
} from './databaseServer.ts';
import type { Variables } from './source.ts';

const PORT = 5432;
const SOCKET = `.s.PGSQL.${PORT}`;
const settings = ['listen_addresses=', 'fsync=off', 'autovacuum=off', 'shared_buffers=16MB', 'jit=off'];

const identifier = (name: string): string => `"${name.replaceAll('"', '""')}"`;

function variablesFor({ database, user, password }: Login): Variables {
  const host = '127.0.0.1';
  const port = `${PORT}`;
  return {
    PGHOST: host,
    PGPORT: port,
    PGUSER: user,
    PGPASSWORD: password,
    PGDATABASE: database,
    POSTGRES_HOST: host,
    POSTGRES_PORT: port,
    POSTGRES_USER: user,
    POSTGRES_PASSWORD: password,
    POSTGRES_DB: database,
    POSTGRES_DATABASE: database,
    DATABASE_URL: `postgresql://${encodeURIComponent(user)}@${host}:${port}/${encodeURIComponent(database)}`,
  };
}

/** Starts a server that trusts every connection. */
export const startPostgres: StartServer = async (host, given) => {
  const login: Login = {
    database: given.PGDATABASE ?? given.POSTGRES_DB ?? given.POSTGRES_DATABASE ?? 'app',
    user: given.PGUSER ?? given.POSTGRES_USER ?? 'postgres',
    password: given.PGPASSWORD ?? given.POSTGRES_PASSWORD ?? USUAL_PASSWORD,
  };
  const hidden = [...releaseFolders('/usr/lib/postgresql', /^\d/), ...releaseFolders('/usr', /^pgsql-\d/)];
  const advice = 'apt-get install postgresql, or dnf install postgresql-server';
  const programs = dirname(realpathSync(serverProgram(['initdb'], hidden, advice)));
  const data = join(host.folder, 'data');
  const socket = join(host.folder, SOCKET);
  const clientOf = (database: string) => postgresClient({ nodes: [SERVER], addresses: { [SERVER]: socket }, database });
  const admin = await clientOf('postgres');
  const administer = (statement: string, ...values: readonly string[]) => admin.query(SERVER, statement, values);
  await host.install(join(programs, 'initdb'), '-D', data, '-U', 'postgres', '-A', 'trust', '-E', 'UTF8', '--no-sync');
  host.start(join(programs, 'postgres'), '-D', data, '-k', host.folder, ...settings.flatMap((each) => ['-c', each]));
  await retry(() => administer('SELECT 1'));
  if (login.user !== 'postgres') await administer(`CREATE ROLE ${identifier(login.user)} SUPERUSER LOGIN`);
  const use: DatabaseServer['use'] = (work) => withClient(clientOf(login.database), work);
  return {
    port: PORT,
    socket,
    usualSockets: [`/run/postgresql/${SOCKET}`, `/tmp/${SOCKET}`],
    variables: variablesFor(login),
    textType: 'text',
    use,
    async clear() {
      const known = await administer('SELECT 1 FROM pg_database WHERE datname = $1', login.database);
      if (known.length === 0) await administer(`CREATE DATABASE ${identifier(login.database)}`);
      else await use((query) => query('DROP SCHEMA IF EXISTS public CASCADE; CREATE SCHEMA public'));
    },
    // The statements of one text are one transaction.
    appending: (text, tables) => tables.map((table) => `UPDATE ${table} SET tag = tag || '${text}'`).join('; '),
  };
};

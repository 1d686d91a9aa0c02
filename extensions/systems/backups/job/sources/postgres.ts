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
  type JobLogin,
  releaseFolders,
  SERVER,
  type StartServer,
  serverProgram,
  USUAL_PASSWORD,
  withClient,
} from './databaseServer.ts';
import { identifier, postgresDialect, type SelectRows, USER_SCHEMAS } from './dialect.ts';
import type { Variables } from './source.ts';

const PORT = 5432;
const SOCKET = `.s.PGSQL.${PORT}`;
const settings = ['listen_addresses=', 'fsync=off', 'autovacuum=off', 'shared_buffers=16MB', 'jit=off'];

function variablesFor({ database, user, password }: JobLogin): Variables {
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

async function dropSchemas(query: SelectRows): Promise<void> {
  const schemas = await query(`SELECT nspname FROM pg_namespace WHERE ${USER_SCHEMAS}`);
  const drops = schemas.map(({ nspname }) => `DROP SCHEMA ${identifier(nspname)} CASCADE`);
  await query([...drops, 'CREATE SCHEMA public'].join('; '));
}

/** Starts a server that trusts every connection. */
export const startPostgres: StartServer = async (host, given) => {
  const login: JobLogin = {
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
    dialect: postgresDialect,
    databases: {
      own: login.database,
      create: (name) => administer(`CREATE DATABASE ${identifier(name)}`),
      drop: (name) => administer(`DROP DATABASE IF EXISTS ${identifier(name)}`),
      use: (name, work) => withClient(clientOf(name), work),
    },
    use,
    load: (file) =>
      host.feed(
        file,
        variablesFor(login),
        join(programs, 'psql'),
        '-qX',
        '-v',
        'ON_ERROR_STOP=1',
        '-v',
        'VERBOSITY=terse',
      ),
    async clear() {
      const known = await administer('SELECT 1 FROM pg_database WHERE datname = $1', login.database);
      if (known.length === 0) await administer(`CREATE DATABASE ${identifier(login.database)}`);
      else await use(dropSchemas);
    },
  };
};

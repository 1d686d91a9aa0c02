/**
 * Starts a scratch MariaDB or MySQL server for a backup job to dump and restore, and gives the job the variables and
 * the `.my.cnf` with which to log in.
 */

import { realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { retry } from '../../../../host/processes/attempts.ts';
import { mysqlClient } from '../../../clients/mysql.ts';
import {
  type JobLogin,
  SERVER,
  type ServerHost,
  type StartServer,
  serverProgram,
  USUAL_PASSWORD,
  withClient,
} from './databaseServer.ts';
import { mysqlDialect } from './dialect.ts';
import type { Databases } from './otherDatabases.ts';
import type { Variables } from './source.ts';

const PORT = 3306;
const USUAL_SOCKET = '/run/mysqld/mysqld.sock';
const ADVICE = 'apt-get install mariadb-server, or dnf install mariadb-server';
/** `loose` excuses an option that only one of the two servers has. Without TLS, the proxy can see the rows of a dump. */
const settings = [
  '--skip-networking',
  '--max-allowed-packet=256M',
  '--innodb-buffer-pool-size=32M',
  '--innodb-flush-log-at-trx-commit=0',
  '--innodb-use-native-aio=0',
  '--loose-innodb-log-file-size=16M',
  '--loose-debug-no-sync',
  '--loose-skip-ssl',
  '--loose-mysqlx=0',
];

function variablesFor({ database, user, password }: JobLogin): Variables {
  const host = '127.0.0.1';
  const port = `${PORT}`;
  const account = [user, password].map(encodeURIComponent).join(':');
  return {
    MYSQL_HOST: host,
    MYSQL_PORT: port,
    MYSQL_TCP_PORT: port,
    MYSQL_USER: user,
    MYSQL_PWD: password,
    MYSQL_PASSWORD: password,
    MYSQL_ROOT_PASSWORD: password,
    MYSQL_DATABASE: database,
    DATABASE_URL: `mysql://${account}@${host}:${port}/${encodeURIComponent(database)}`,
  };
}

/** Creates the system tables, and gives the command of the server. Its root has no password yet. */
async function install(host: ServerHost): Promise<readonly string[]> {
  const server = realpathSync(serverProgram(['mariadbd', 'mysqld'], ['/usr/sbin', '/usr/libexec'], ADVICE));
  const options = ['--no-defaults', `--datadir=${join(host.folder, 'data')}`, ...settings];
  if (!/mariadb/i.test(await host.run(server, '--no-defaults', '--version'))) {
    await host.install(server, ...options, '--initialize-insecure');
    return [server, ...options, '--skip-log-bin', '--tls-version='];
  }
  const beside = ['bin', 'scripts'].map((folder) => join(dirname(server), '..', folder));
  const installer = serverProgram(['mariadb-install-db', 'mysql_install_db'], beside, ADVICE);
  await host.install(installer, ...options, '--auth-root-authentication-method=normal', '--skip-test-db');
  return [server, ...options];
}

/** Starts a server on which root and the job's user have the same password. */
export const startMysql: StartServer = async (host, given) => {
  const login: JobLogin = {
    database: given.MYSQL_DATABASE ?? 'app',
    user: given.MYSQL_USER ?? 'root',
    password: given.MYSQL_PASSWORD ?? given.MYSQL_PWD ?? given.MYSQL_ROOT_PASSWORD ?? USUAL_PASSWORD,
  };
  const { escape: literal, escapeId } = await import('mysql2/promise');
  const socket = join(host.folder, 'mysqld.sock');
  const clientWith = (password: string, user = 'root') =>
    mysqlClient({ nodes: [SERVER], addresses: { [SERVER]: socket }, user, password });
  host.start(...(await install(host)), `--socket=${socket}`);
  await withClient(clientWith(''), async (query) => {
    await retry(() => query('SELECT 1'));
    const account = `${literal(login.user)}@localhost`;
    await query(`CREATE USER IF NOT EXISTS ${account} IDENTIFIED BY ${literal(login.password)}`);
    await query(`GRANT ALL ON *.* TO ${account} WITH GRANT OPTION`);
    await query(`ALTER USER root@localhost IDENTIFIED BY ${literal(login.password)}`);
  });
  const options = `[client]\nuser=${login.user}\npassword=${JSON.stringify(login.password)}\nsocket=${USUAL_SOCKET}\n`;
  await host.place.provide(join(host.place.home, '.my.cnf'), options);
  const database = escapeId(login.database, true);
  const administer = (statement: string) => withClient(clientWith(login.password), (query) => query(statement));
  const databases: Databases = {
    own: login.database,
    create: (name) => administer(`CREATE DATABASE ${escapeId(name, true)}`),
    drop: (name) => administer(`DROP DATABASE IF EXISTS ${escapeId(name, true)}`),
    // MySQL lets a user log in without TLS only after a login through its socket, which this is.
    // Calls that follow each other share one connection.
    use: (name, work) =>
      withClient(clientWith(login.password, login.user), (query) =>
        query(`USE ${escapeId(name, true)}`).then(() => work(query)),
      ),
  };
  return {
    port: PORT,
    socket,
    usualSockets: [USUAL_SOCKET, '/tmp/mysql.sock'],
    variables: variablesFor(login),
    dialect: mysqlDialect,
    databases,
    use: (work) => databases.use(login.database, work),
    clear: () =>
      withClient(clientWith(login.password), async (query) => {
        await query(`DROP DATABASE IF EXISTS ${database}`);
        await query(`CREATE DATABASE ${database}`);
      }),
    load(file) {
      const client = serverProgram(['mariadb', 'mysql'], [], 'apt-get install mariadb-client');
      const options = ['--no-defaults', '--default-character-set=utf8mb4', `--socket=${socket}`, '--user=root'];
      return host.feed(file, { MYSQL_PWD: login.password }, client, ...options, login.database);
    },
  };
};

// Small MariaDB servers and their clients, whichever way they replicate.
import { createPool, type Pool, type RowDataPacket } from 'mysql2/promise';
import type { Processes } from 'tabletproof/systems';

/** MariaDB refuses to run as root. */
export const unprivileged = true;
const small = ['--innodb-log-file-size=8M', '--innodb-buffer-pool-size=32M', '--innodb-use-native-aio=0'];

/** Runs a statement on a node that the driver chooses. */
export type Query = (statement: string, ...values: string[]) => Promise<RowDataPacket[]>;

/** The servers keep their data in the folders of their nodes. Clients connect by a socket in there. */
export function mariadbServers(processes: Processes) {
  const data = (node: string) => `${processes.folder(node)}/data`;
  const socket = (node: string) => `${processes.folder(node)}/socket`;
  const args = (node: string) => ['--no-defaults', `--datadir=${data(node)}`, `--socket=${socket(node)}`, ...small];
  const pools: Record<string, Pool> = {};
  async function sql(node: string, statement: string, ...values: string[]) {
    pools[node] ??= createPool({
      socketPath: socket(node),
      user: 'root',
      connectionLimit: 100,
      waitForConnections: false,
    });
    const [rows] = await pools[node].query<RowDataPacket[]>(statement, values);
    return rows;
  }
  async function install([first = '', ...others]: readonly string[]) {
    const options = ['--auth-root-authentication-method=normal', '--skip-test-db', '--skip-name-resolve'];
    await processes.run('mariadb-install-db', [...args(first), ...options], { node: first, unprivileged });
    for (const node of others) await processes.run('cp', ['-r', data(first), 'data'], { node, unprivileged });
  }
  async function createTables(node: string) {
    await sql(node, 'CREATE DATABASE IF NOT EXISTS t');
    await sql(node, 'CREATE TABLE IF NOT EXISTS t.ids (id VARCHAR(40) PRIMARY KEY)');
    await sql(node, 'CREATE TABLE IF NOT EXISTS t.pairs (k VARCHAR(40) PRIMARY KEY, v VARCHAR(40))');
  }
  const version = async (node: string) => `${(await sql(node, 'SELECT VERSION() AS version'))[0]?.version}`;
  return { data, args, sql, install, createTables, version };
}

/** The writes and reads of a driver. `select` gets a node if that node's own copy is wanted. */
export function operations(change: Query, select: (statement: string, node?: string) => ReturnType<Query>) {
  const ok = () => 'ok' as const;
  const read = async (node?: string) => (await select('SELECT id FROM t.ids', node)).map(({ id }) => id);
  return {
    write: (id: string) => change('INSERT INTO t.ids VALUES (?)', id).then(ok),
    read,
    readNode: read,
    putKey: (key: string, value: string) => change('REPLACE INTO t.pairs VALUES (?, ?)', key, value).then(ok),
    deleteKey: (key: string) => change('DELETE FROM t.pairs WHERE k = ?', key).then(ok),
    readKeys: async (node?: string) =>
      Object.fromEntries((await select('SELECT k, v FROM t.pairs', node)).map(({ k, v }) => [k, v])),
  };
}

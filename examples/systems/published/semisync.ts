// MariaDB with semi-synchronous replication: a fixed primary and two replicas.
// Needs mariadbd and mariadb-install-db on the PATH.
import { randomUUID } from 'node:crypto';
import { mysqlClient, Processes, ports, type Replicated, retry, secret } from 'tabletproof/systems';
import { mariadbServers, unprivileged } from '../mariadbServers.ts';

const nodes = ['a', 'b', 'c'];
const patient = ['--rpl-semi-sync-master-timeout=86400000', '--rpl-semi-sync-master-wait-point=AFTER_SYNC'];

/** The default: after ten seconds the primary acknowledges alone. */
export default () => open();

/** The primary waits for a day. */
export const strict = () => open(...patient);

async function open(...moreOptions: string[]): Promise<Replicated> {
  const processes = new Processes();
  const [port, servers, password] = [await ports(['a']), mariadbServers(processes), secret(randomUUID())];
  const client = await mysqlClient({ nodes, addresses: servers.sockets(nodes), leader: 'a' });
  const primary = ['--bind-address=127.0.0.1', `--port=${port.a}`, '--log-bin=bin', '--sync-binlog=1'];
  async function start(node: string) {
    const role =
      node === 'a'
        ? [...primary, '--skip-name-resolve', '--rpl-semi-sync-master-enabled']
        : ['--skip-networking', '--relay-log=relay', '--rpl-semi-sync-slave-enabled'];
    const args = [...servers.args(node), `--server-id=${nodes.indexOf(node) + 1}`, ...role, ...moreOptions];
    processes.start(node, 'mariadbd', args, { unprivileged });
  }

  await servers.install(nodes);
  await Promise.all(nodes.map(start));
  await retry(() =>
    client.query('a', "SET STATEMENT sql_log_bin=0 FOR ALTER USER root@'127.0.0.1' IDENTIFIED BY ?", [password]),
  );
  const source = `MASTER_HOST='127.0.0.1', MASTER_PORT=${port.a}, MASTER_USER='root', MASTER_PASSWORD=?`;
  for (const node of nodes.slice(1)) {
    await retry(() =>
      client.query(node, `CHANGE MASTER TO ${source}, MASTER_USE_GTID=slave_pos, MASTER_CONNECT_RETRY=1`, [password]),
    );
    await client.query(node, 'START SLAVE');
  }
  return {
    ...(await client.prepare()),
    nodes,
    quorum: 2,
    settleMs: 40_000,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}

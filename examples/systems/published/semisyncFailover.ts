// MariaDB with semi-synchronous replication. When the primary has crashed, the replica that has the most is promoted.
// Needs mariadbd and mariadb-install-db on the PATH.
import { randomUUID } from 'node:crypto';
import { mysqlClient, Processes, ports, type Replicated, retry, secret } from 'tabletproof/systems';
import { mariadbServers, unprivileged } from '../mariadbServers.ts';

const nodes = ['a', 'b', 'c'];
const common = [
  ...['--bind-address=127.0.0.1', '--skip-name-resolve', '--log-bin=bin', '--sync-binlog=1', '--log-slave-updates'],
  // Replicas follow by file and position, since with GTIDs a restart discards what they have received but not applied.
  ...[
    '--relay-log=relay',
    '--binlog-format=ROW',
    '--slave-exec-mode=IDEMPOTENT',
    '--rpl-semi-sync-master-timeout=86400000',
  ],
];

/** The default: the primary shows a row before it waits for a replica. */
export default () => open('AFTER_COMMIT');

/** The primary waits first. */
export const afterSync = () => open('AFTER_SYNC');

async function open(waitPoint: string): Promise<Replicated> {
  const processes = new Processes();
  const [port, servers, password] = [await ports(nodes), mariadbServers(processes), secret(randomUUID())];
  const [stopped, states] = [new Set<string>(), new Map(nodes.map((node) => [node, 'astray']))];
  let [primary, isPromoted, promotedAt, failovers] = ['a', false, 0, 0];
  // A replica skips the events that bear its own id, so it gets a new one whenever it begins anew.
  const serverId = (node: string) => 10 * failovers + nodes.indexOf(node) + 1;
  const replicas = () => nodes.filter((node) => node !== primary);

  const findLeader = async () => (isPromoted ? primary : undefined);
  const client = await mysqlClient({ nodes, addresses: servers.sockets(nodes), failover: findLeader });
  const sql = (node: string, statement: string) => client.query(node, statement, [password]);

  async function start(node: string) {
    const own = [`--server-id=${serverId(node)}`, `--port=${port[node]}`];
    const role = `--rpl-semi-sync-${node === primary ? 'master' : 'slave'}-enabled`;
    const args = [...servers.args(node), ...common, ...own, role, `--rpl-semi-sync-master-wait-point=${waitPoint}`];
    processes.start(node, 'mariadbd', args, { unprivileged });
    stopped.delete(node);
  }
  async function inTurn(node: string, ...statements: string[]) {
    for (const statement of statements) await sql(node, statement);
  }
  const positionOf = async (node: string) =>
    Number((await sql(node, "SELECT SUBSTRING_INDEX(@@gtid_binlog_pos, '-', -1) AS last"))[0]?.last);
  async function drained(node: string) {
    const [status] = await sql(node, 'SHOW SLAVE STATUS');
    if (!/has read all relay log/.test(String(status?.Slave_SQL_Running_State)))
      throw new Error(`${node} is still applying`);
    return { node, position: await positionOf(node) };
  }
  /** A former primary may have more than the new one, so each replica begins anew. */
  async function follow(node: string) {
    if (states.get(node) === 'astray') {
      const source = `MASTER_HOST='127.0.0.1', MASTER_PORT=${port[primary]}, MASTER_USER='root', MASTER_PASSWORD=?`;
      await inTurn(node, 'STOP SLAVE', 'RESET SLAVE ALL', 'DROP DATABASE IF EXISTS tabletproof', 'RESET MASTER');
      await sql(node, `SET GLOBAL server_id=${serverId(node)}`);
      await inTurn(node, `CHANGE MASTER TO ${source}, MASTER_USE_GTID=no, MASTER_CONNECT_RETRY=1`, 'START SLAVE');
      states.set(node, 'copying');
    }
    if (states.get(node) === 'copying' && (await positionOf(node)) >= promotedAt) states.set(node, 'complete');
  }
  /** One round of a failover manager. Only both replicas together are sure to have each acknowledged write. */
  async function manage() {
    if (stopped.has(primary) && replicas().every((node) => states.get(node) === 'complete')) {
      const [best] = (await Promise.all(replicas().map(drained))).sort((one, other) => other.position - one.position);
      if (best === undefined || !stopped.has(primary)) return;
      [primary, promotedAt, isPromoted, failovers] = [best.node, best.position, false, failovers + 1];
      for (const node of nodes) states.set(node, 'astray');
    }
    if (!isPromoted)
      await inTurn(primary, 'STOP SLAVE', 'RESET SLAVE ALL', 'SET GLOBAL rpl_semi_sync_master_enabled=1');
    isPromoted = true;
    await Promise.allSettled(replicas().map(follow));
  }

  await servers.install(nodes);
  await Promise.all(nodes.map(start));
  const allowReplicas = "SET STATEMENT sql_log_bin=0 FOR ALTER USER root@'127.0.0.1' IDENTIFIED BY ?";
  for (const node of nodes) await retry(() => sql(node, allowReplicas));
  let round: Promise<unknown> | undefined;
  const manager = setInterval(() => {
    round ??= Promise.allSettled([manage()]).then(() => (round = undefined));
  }, 100);
  return {
    ...(await client.prepare()),
    nodes,
    quorum: 2,
    monotonicReads: true,
    settleMs: 30_000,
    notPromised: { 'WQ-12': 'a failover needs both replicas' },
    leader: async () => primary,
    start,
    stop: (node) => processes.stop(node).then(() => stopped.add(node)),
    close: () => processes.close().finally(() => clearInterval(manager)),
  };
}

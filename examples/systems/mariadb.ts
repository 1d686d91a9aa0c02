// MariaDB Galera Cluster: three nodes that all take writes.
// Needs mariadbd, mariadb-install-db, rsync and lsof on the PATH, and Galera 4.
// A full disk can make a node skip a transaction, which is a bug of Galera 26.4.23. The kit then reports a violation.
import { randomUUID } from 'node:crypto';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { mysqlClient, Processes, ports, type Replicated, retry } from 'tabletproof/systems';
import { mariadbServers, unprivileged } from './mariadbServers.ts';

const library = process.env.GALERA_LIBRARY ?? '/usr/lib/galera/libgalera_smm.so';
const timeouts =
  'evs.keepalive_period=PT0.5S;evs.suspect_timeout=PT2S;evs.inactive_timeout=PT5S;evs.install_timeout=PT3S';
const recover = `mariadbd "$@" --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: //p'`;
// Like the service unit, this starts from the recovered position, and again when a node has given up joining.
const service = `trap 'kill $!; wait; exit' TERM
while :; do
  [ "$AT" ] || AT=$(${recover})
  mariadbd "$@" $BOOTSTRAP \${AT:+--wsrep-start-position=$AT} & wait
  AT= BOOTSTRAP=; sleep 1
done`;

/** A cluster that `recovers` by itself, as by default, can take a node that has missed commits for the newest. */
export default async function open(size = 3, moreOptions: string[] = [], recovers = false): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'all' });
  if (!existsSync(library)) throw new Error(`there is no ${library}: install Galera 4, or set GALERA_LIBRARY`);
  const [nodes, servers] = [[...'abcde'].slice(0, size), mariadbServers(processes)];
  const port = await ports(nodes.flatMap((node) => [node, `${node}-ist`, `${node}-sst`]));
  const at = (name: string) => `127.0.0.1:${port[name]}`;

  const args = (node: string) => [
    ...servers.args(node),
    // To see the test fail, turn this flush to 0: a crash of all nodes then loses acknowledged writes.
    '--innodb-flush-log-at-trx-commit=1',
    // Writes wait like reads: a DELETE does nothing on a node that has not yet applied the row.
    '--wsrep-sync-wait=7',
    ...['--skip-networking', '--binlog-format=ROW', '--wsrep-on', `--wsrep-provider=${library}`],
    `--wsrep-provider-options=gmcast.listen_addr=tcp://${at(node)};ist.recv_addr=${at(`${node}-ist`)};gcache.size=8M;${timeouts};pc.recovery=${recovers}`,
    ...[`--wsrep-node-name=${node}`, `--wsrep-node-address=${at(node)}`],
    `--wsrep-sst-receive-address=${at(`${node}-sst`)}`,
    ...[`--wsrep-cluster-address=gcomm://${nodes.map(at)}`, ...moreOptions],
  ];
  const start = async (node: string, env = {}) =>
    processes.start(node, 'sh', ['-c', service, 'sh', ...args(node)], { env, unprivileged });
  function startAt(node: string, position: string, isFirst: boolean) {
    const [uuid, seqno] = position.split(/[:,]/);
    const state = `version: 2.1\nuuid: ${uuid}\nseqno: ${seqno}\nsafe_to_bootstrap: ${Number(isFirst)}\n`;
    writeFileSync(`${servers.data(node)}/grastate.dat`, state);
    return start(node, { AT: position, BOOTSTRAP: isFirst ? '--wsrep-new-cluster' : '' });
  }
  async function recovered(node: string) {
    const position = (await processes.run('sh', ['-c', recover, 'sh', ...args(node)], { node, unprivileged })).trim();
    const isWhole = position !== '' && !existsSync(`${servers.data(node)}/sst_in_progress`);
    return isWhole ? [{ node, position, seqno: Number(position.split(/[:,]/)[1]) }] : [];
  }
  const client = await mysqlClient({ nodes, addresses: servers.sockets(nodes) });

  await servers.install(nodes);
  // Nodes that begin at the same position join without a full copy.
  const origin = `${randomUUID()}:0`;
  await startAt('a', origin, true);
  const operations = await client.prepare();
  for (const node of nodes.slice(1)) {
    await startAt(node, origin, false);
    await retry(() => client.query(node, 'SELECT 1'));
  }
  return {
    ...operations,
    nodes,
    quorum: (size + 1) / 2,
    dynamicQuorum: true,
    settleMs: 45_000,
    jobs: 3,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    async replace(node) {
      await processes.wipe(node);
      await servers.install([node]);
      await start(node);
    },
    // Galera's procedure after a crash of the cluster: bootstrap from the node that has committed the most.
    async restoreQuorum() {
      await Promise.all(nodes.map(processes.stop));
      const [newest] = (await Promise.all(nodes.map(recovered))).flat().sort((a, b) => b.seqno - a.seqno);
      for (const node of nodes) {
        rmSync(`${servers.data(node)}/gvwstate.dat`, { force: true });
        await (node === newest?.node ? startAt(node, newest.position, true) : start(node));
      }
    },
    close: processes.close,
  };
}

// etcd, reached through all of its members.
// Needs etcd 3.4 or newer on the PATH, and: npm install --save-dev etcd3
import { etcdClient, Processes, ports, type Replicated } from 'tabletproof/systems';

export default async function open(size = 3, ...moreFlags: string[]): Promise<Replicated> {
  const processes = new Processes({ nemesis: 'all' });
  const nodes = [...'abcde'].slice(0, size);
  const port = await ports(nodes.flatMap((node) => [node, `${node}-peer`]));
  const url = (name: string) => `http://127.0.0.1:${port[name]}`;
  const peer = (node: string) => url(`${node}-peer`);

  async function start(node: string, state = 'new') {
    processes.start(node, 'etcd', [
      ...[`--name=${node}`, '--logger=zap', '--pre-vote', '--heartbeat-interval=50', '--election-timeout=500'],
      ...[`--listen-client-urls=${url(node)}`, `--advertise-client-urls=${url(node)}`],
      ...[`--listen-peer-urls=${peer(node)}`, `--initial-advertise-peer-urls=${peer(node)}`],
      ...[`--initial-cluster=${nodes.map((each) => `${each}=${peer(each)}`)}`, `--initial-cluster-state=${state}`],
      // To see the test fail, add --unsafe-no-fsync: a power loss then takes acknowledged writes.
      ...['--snapshot-count=500', ...moreFlags],
    ]);
  }
  const client = await etcdClient({ nodes, addresses: port, isolation: 'serializable' });

  await Promise.all(nodes.map((node) => start(node)));
  return {
    ...(await client.prepare()),
    ...(await client.catchUp()),
    nodes,
    clusterSizes: [3, 5],
    quorum: (size + 1) / 2,
    monotonicReads: true,
    settleMs: 20_000,
    jobs: 4,
    notPromised: { corruption: 'etcd serves a damaged database unless its initial corruption check is turned on' },
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    async replace(node) {
      await client.readdMember(peer(node));
      await processes.wipe(node);
      await start(node, 'existing');
    },
    close: processes.close,
  };
}

// etcd, reached through all of its members.
// Needs etcd 3.4 or newer on the PATH, and: npm install --save-dev etcd3
import assert from 'node:assert';
import { etcdClient, Processes, ports, type Replicated, retry } from 'tabletproof/systems';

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
  const client = await etcdClient({ nodes, addresses: port });

  await Promise.all(nodes.map((node) => start(node)));
  const operations = await client.prepare();
  return {
    ...operations,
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
    // etcd keeps 5,000 entries of its log before the last snapshot. Only a member that lacks more is sent a snapshot.
    async compact() {
      const addEntry = () => retry(async () => assert.equal(await operations.deleteKey?.('nothing'), 'ok'), 5000);
      for (let added = 0; added <= 5500; added += 100) await Promise.all(Array.from({ length: 100 }, addEntry));
    },
    fullCopies: async (node) => processes.log(node).split('"applied snapshot"').length - 1,
    close: processes.close,
  };
}

// etcd, reached through the JSON gateways of all members.
// Needs etcd 3.4 or newer on the PATH.
import { balancer, firstOf, Processes, ports, type Replicated, retry } from 'tabletproof/systems';
import { httpJson } from './httpJson.ts';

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
      ...['--snapshot-count=500', ...moreFlags],
    ]);
  }
  const call = <Reply>(node: string, path: string, body = {}, timeoutMs?: number) =>
    httpJson<Reply>('POST', `${url(node)}/v3/${path}`, body, timeoutMs);
  const [writer, reader] = [balancer(nodes), balancer(nodes)];
  const change = (verb: string, key: string, value?: string) =>
    writer((node) => call(node, `kv/${verb}`, { key: btoa(key), value: value && btoa(value) })).then(
      () => 'ok' as const,
    );
  async function range(folder: string, node?: string) {
    // To see the test fail, make every read serializable: a member that has missed writes then answers it.
    const all = { key: btoa(`${folder}/`), range_end: btoa(`${folder}0`), serializable: node !== undefined };
    const ask = (asked: string) => call<{ kvs?: { key: string; value?: string }[] }>(asked, 'kv/range', all, 5000);
    const { kvs = [] } = await (node === undefined ? reader(ask) : ask(node));
    return Object.fromEntries(kvs.map(({ key, value = '' }) => [atob(key).slice(folder.length + 1), atob(value)]));
  }
  async function ifLeading(node: string) {
    const status = await call<{ leader: string; header: { member_id: string } }>(node, 'maintenance/status');
    return status.leader === status.header.member_id ? node : Promise.reject();
  }
  const member = <Reply>(verb: string, body = {}) =>
    firstOf(nodes, (node) => call<Reply>(node, `cluster/member/${verb}`, body));

  await Promise.all(nodes.map((node) => start(node)));
  return {
    nodes,
    clusterSizes: [3, 5],
    quorum: (size + 1) / 2,
    monotonicReads: true,
    settleMs: 20_000,
    jobs: 3,
    serverVersion: (await processes.run('etcd', ['--version'])).replace(/ Version:|\n.*/gs, ''),
    leader: () => Promise.any(nodes.map(ifLeading)).catch(() => undefined),
    write: (id) => change('put', `ids/${id}`),
    read: () => range('ids').then(Object.keys),
    readNode: (node) => range('ids', node).then(Object.keys),
    putKey: (key, value) => change('put', `keys/${key}`, value),
    deleteKey: (key) => change('deleterange', `keys/${key}`),
    readKeys: (node) => range('keys', node),
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    async replace(node) {
      // etcd refuses a change of members until the others have been connected for five seconds.
      await retry(async () => {
        const { members } = await member<{ members: { ID: string; peerURLs: string[] }[] }>('list');
        for (const { ID, peerURLs } of members) if (peerURLs.includes(peer(node))) await member('remove', { ID });
        await member('add', { peerURLs: [peer(node)] });
      });
      await processes.wipe(node);
      await start(node, 'existing');
    },
    // etcd keeps 5,000 entries of its log before the last snapshot. Only a member that lacks more is sent a snapshot.
    async compact() {
      const addEntry = () => retry(() => change('deleterange', 'nothing'), 5000);
      for (let added = 0; added <= 5500; added += 100) await Promise.all(Array.from({ length: 100 }, addEntry));
    },
    fullCopies: async (node) => processes.log(node).split('"applied snapshot"').length - 1,
    close: processes.close,
  };
}

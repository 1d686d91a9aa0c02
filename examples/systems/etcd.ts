// etcd: three members, reached through the JSON gateway.
// Needs etcd 3.4 or newer on the PATH.
import { firstOf, Processes, ports, type Replicated, retry } from 'tabletproof/systems';

const nodes = ['a', 'b', 'c'];

export default async function open(): Promise<Replicated> {
  const [port, processes] = [await ports(nodes.flatMap((node) => [node, `${node}-peer`])), new Processes()];
  const url = (name: string) => `http://127.0.0.1:${port[name]}`;
  const peer = (node: string) => url(`${node}-peer`);

  async function start(node: string, state = 'new') {
    processes.start(node, 'etcd', [
      ...[`--name=${node}`, '--logger=zap', '--pre-vote', '--heartbeat-interval=50', '--election-timeout=500'],
      ...[`--listen-client-urls=${url(node)}`, `--advertise-client-urls=${url(node)}`],
      ...[`--listen-peer-urls=${peer(node)}`, `--initial-advertise-peer-urls=${peer(node)}`],
      ...[`--initial-cluster=${nodes.map((each) => `${each}=${peer(each)}`)}`, `--initial-cluster-state=${state}`],
    ]);
  }
  async function call<Reply>(node: string, path: string, body = {}): Promise<Reply> {
    const request = { method: 'POST', body: JSON.stringify(body), signal: AbortSignal.timeout(1500) };
    const response = await fetch(`${url(node)}/v3/${path}`, request);
    if (!response.ok) throw new Error(await response.text());
    return JSON.parse(await response.text());
  }
  async function range(node: string, options: { serializable: boolean }) {
    const all = { key: btoa('\0'), range_end: btoa('\0'), keys_only: true, ...options };
    const { kvs = [] } = await call<{ kvs?: { key: string }[] }>(node, 'kv/range', all);
    return kvs.map(({ key }) => atob(key));
  }
  async function ifLeading(node: string) {
    const status = await call<{ leader: string; header: { member_id: string } }>(node, 'maintenance/status');
    return status.leader === status.header.member_id ? node : Promise.reject();
  }
  const leader = () => Promise.any(nodes.map(ifLeading)).catch(() => undefined);
  const member = <Reply>(verb: string, body = {}) =>
    firstOf(nodes, (node) => call<Reply>(node, `cluster/member/${verb}`, body));

  await Promise.all(nodes.map((node) => start(node)));
  return {
    nodes,
    quorum: 2,
    settleMs: 15_000,
    leader,
    async write(id) {
      const node = await leader();
      if (node === undefined) return 'failed';
      return (await call(node, 'kv/put', { key: btoa(id) }).catch(() => false)) ? 'ok' : 'unknown';
    },
    // To see the test fail, make this read serializable: a member that has missed writes then answers it.
    read: () => firstOf(nodes, (node) => range(node, { serializable: false })),
    readNode: (node) => range(node, { serializable: true }),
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
    fullCopies: async (node) => processes.log(node).split('"applied snapshot"').length - 1,
    close: processes.close,
  };
}

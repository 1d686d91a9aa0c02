// Elasticsearch 1 or 5: one shard with a copy on each node, and a log that is synced with each write.
// Needs Java 8 on the PATH, and the unpacked release in ES_HOME.
import assert from 'node:assert';
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { balancer, Processes, ports, type Replicated, retry } from 'tabletproof/systems';
import { httpJson } from '../httpJson.ts';

const nodes = ['a', 'b', 'c'];
const jvm = ['-Xmx400m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Xverify:none', '-Dlog4j2.disable.jmx=true'];

interface Found {
  readonly _shards: { successful: number };
  readonly hits: { total: number; hits: { _id: string }[] };
}

export default async function open(): Promise<Replicated> {
  const processes = new Processes();
  const home = process.env.ES_HOME ?? assert.fail('ES_HOME is not set');
  const version = /elasticsearch-([\d.]+)\.jar/.exec(readdirSync(`${home}/lib`).join())?.[1];
  const [port, peerPort, isFirst] = [await ports(nodes), await ports(nodes), version?.startsWith('1.')];

  async function start(node: string) {
    const folder = processes.folder(node);
    const settings = [
      ...[
        `node.name=${node}`,
        `path.home=${home}`,
        ...['conf', 'data', 'logs'].map((name) => `path.${name}=${folder}/${name}`),
      ],
      ...['network.host=127.0.0.1', `http.port=${port[node]}`, `transport.tcp.port=${peerPort[node]}`],
      `discovery.zen.ping.unicast.hosts=${nodes.map((each) => `127.0.0.1:${peerPort[each]}`)}`,
      ...['minimum_master_nodes=2', 'ping_timeout=1s', 'fd.ping_timeout=2s'].map((each) => `discovery.zen.${each}`),
      'cluster.routing.allocation.disk.threshold_enabled=false',
      ...(isFirst
        ? ['foreground=yes', 'discovery.zen.ping.multicast.enabled=false', 'index.gateway.local.sync=0']
        : []),
    ].map((each) => `${isFirst ? '-Des.' : '-E'}${each}`);
    mkdirSync(`${folder}/conf`, { recursive: true });
    writeFileSync(`${folder}/conf/log4j2.properties`, '');
    const main = ['-cp', `${home}/lib/*`, 'org.elasticsearch.bootstrap.Elasticsearch'];
    processes.start(node, 'java', [jvm, isFirst ? [settings, main] : [main, settings]].flat(2), { unprivileged: true });
  }
  const call = <Reply>(node: string, method: string, path: string, body = {}) =>
    httpJson<Reply>(method, `http://127.0.0.1:${port[node]}/${path}`, body, 20_000);
  async function search(node: string, preference: string) {
    await call(node, 'POST', 'ids/_refresh');
    const path = `ids/_search?size=200000&_source=false&preference=${preference}`;
    const { _shards, hits } = await call<Found>(node, 'POST', path);
    assert(_shards.successful === 1 && hits.total === hits.hits.length, 'the answer is incomplete');
    return hits.hits.map(({ _id }) => _id);
  }
  async function ownCopy(node: string) {
    const [id] = Object.keys((await call<{ nodes: object }>(node, 'GET', '_nodes/_local/http')).nodes);
    return search(node, `${isFirst ? '_only_node' : '_only_nodes'}:${id}`);
  }
  const shards = (node: string) => call<{ prirep: string; node?: string }[]>(node, 'GET', '_cat/shards?format=json');
  const [writer, reader] = [balancer(nodes), balancer(nodes)];

  await Promise.all(nodes.map(start));
  await retry(() => shards('a'), 180_000);
  await call('a', 'PUT', 'ids', {
    settings: { number_of_shards: 1, number_of_replicas: 2, max_result_window: 200_000 },
  });
  return {
    nodes,
    // A primary goes on alone once the master has dropped its replicas.
    quorum: 1,
    notPromised: { 'WQ-12': 'a write needs a master, which needs a majority' },
    staleReads: true,
    settleMs: 40_000,
    serverVersion: `Elasticsearch ${version}`,
    leader: async () => (await Promise.any(nodes.map(shards))).find(({ prirep }) => prirep === 'p')?.node ?? undefined,
    write: (id) => writer((node) => call(node, 'PUT', `ids/id/${id}?timeout=1s`)).then(() => 'ok'),
    read: () => reader((node) => search(node, '_primary')),
    readNode: ownCopy,
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}

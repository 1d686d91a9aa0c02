// OpenSearch 3: three nodes, six shards, two copies of each. They listen on the loopback, without authentication.
// Needs opensearch and its java on the PATH.
import { randomBytes } from 'node:crypto';
import { cpSync, mkdirSync, realpathSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { balancer, firstOf, locate, Processes, ports, retry, type Sharded } from 'tabletproof/systems';

const settings = [
  // To see slots fail, change the next line to: 'cluster.routing.allocation.node_concurrent_recoveries=6',
  'cluster.routing.allocation.node_concurrent_recoveries=1',
  // To see balancing fail, change the next line to: 'cluster.routing.rebalance.enable=none',
  'cluster.routing.rebalance.enable=all',
  ...['cluster.routing.allocation.disk.threshold_enabled=false', 'indices.recovery.chunk_size=4kb'],
  // Under a limit, a node saves up bytes between its pauses. Throttled later, it would sleep them off for a minute.
  'indices.recovery.max_bytes_per_sec=0',
  // A node that is cut off is given up after 14 s instead of 32, and then answers no reads.
  ...['follower', 'leader'].map((role) => `cluster.fault_detection.${role}_check.timeout=4s`),
  ...['cluster.no_cluster_manager_block=all', 'search.max_buckets=1000000'],
  ...['network.host=127.0.0.1', 'cluster.initial_cluster_manager_nodes=a,b,c'],
];
// Nodes start often. So they get one module and a frugal JVM, without the start script and its five further JVMs.
const jvm = [
  ...['-Xms384m', '-Xmx384m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'],
  ...['-XX:+UnlockDiagnosticVMOptions', '-XX:-BytecodeVerificationRemote', '-Dlog4j2.disable.jmx=true'],
];

// The installation's configuration is not used: that of a package points to the machine's own data.
const logging =
  'appender.out.type=Console\nappender.out.name=out\nrootLogger.level=info\nrootLogger.appenderRef.out.ref=out';

type Terms = { aggregations: { all: { buckets: { key: string }[] } } };
type Routing = { shard: number; state: string; node: string | null; relocating_node: string | null };
type State = {
  nodes: Record<string, { name: string }>;
  routing_table: { indices: { ids: { shards: Record<string, Routing[]> } } };
};
type Recovery = Record<'shard' | 'type' | 'stage' | 'source_node' | 'target_node' | 'files_total', string> &
  Record<'start_time_millis' | 'stop_time_millis', string>;

export default async function open(): Promise<Sharded> {
  const nodes = ['a', 'b', 'c'];
  const [http, transport, processes] = [await ports(nodes), await ports(nodes), new Processes({ nemesis: 'all' })];
  const installed = resolve(realpathSync(locate('opensearch')), '../..');

  async function ask<Reply>(node: string, method: string, path: string, body?: unknown): Promise<Reply> {
    const text = typeof body === 'string' ? body : JSON.stringify(body);
    const request = { method, headers: { 'content-type': 'application/json' }, body: text };
    const reply = await fetch(`http://127.0.0.1:${http[node]}/${path}`, request);
    if (!reply.ok) throw new Error(await reply.text());
    return JSON.parse(await reply.text());
  }
  const call = <Reply>(method: string, path: string, body?: unknown) =>
    firstOf(nodes, (node) => ask<Reply>(node, method, path, body));
  const spread = balancer(nodes);
  const change = (method: string, id: string, body?: unknown) =>
    spread((node) => ask(node, method, `ids/_doc/${id}`, body)).then(() => 'ok' as const);
  const waitForLostNodes = (time: string) =>
    call('PUT', 'ids/_settings', { 'unassigned.node_left.delayed_timeout': time });
  const forget = () => waitForLostNodes('0').then(() => waitForLostNodes('1h'));

  async function launch(node: string) {
    const home = processes.folder(node);
    cpSync(`${installed}/modules/transport-netty4`, `${home}/modules/transport-netty4`, { recursive: true });
    for (const part of ['bin', 'config', 'lib', 'plugins']) mkdirSync(`${home}/${part}`, { recursive: true });
    writeFileSync(`${home}/config/log4j2.properties`, logging);
    const own = [`node.name=${node}`, `http.port=${http[node]}`, `transport.port=${transport[node]}`];
    const seeds = `discovery.seed_hosts=${nodes.map((each) => `127.0.0.1:${transport[each]}`)}`;
    const args = [
      ...[...jvm, `-Dopensearch.path.home=${home}`, `-Dopensearch.path.conf=${home}/config`],
      ...[`-Djava.io.tmpdir=${home}`, '-cp', `${installed}/lib/*:${installed}/agent/*`],
      ...['org.opensearch.bootstrap.OpenSearch', ...[...settings, ...own, seeds].map((each) => `-E${each}`)],
    ];
    processes.start(node, 'java', args, { unprivileged: true });
    await retry(() => ask(node, 'GET', '_cluster/health'), 180_000);
  }
  // OpenSearch would go on waiting for the replicas that a node comes back without.
  const start = (node: string) => launch(node).then(() => retry(forget));

  // `_cat/shards` would also gather statistics, and fail when one of them is negative.
  async function placement() {
    const state = await call<State>('GET', '_cluster/state/routing_table,nodes/ids');
    return Object.values(state.routing_table.indices.ids.shards)
      .flat()
      .flatMap((row) =>
        [row.node, row.state === 'RELOCATING' && row.relocating_node].flatMap((id, nth) => {
          const node = id && state.nodes[id]?.name;
          return node ? { shard: String(row.shard), node, complete: nth === 0 && row.state !== 'INITIALIZING' } : [];
        }),
      );
  }

  /** All values of a field, or those in the replicas of one node. */
  async function search(field: string, holder?: string) {
    const shards = (holder ? await placement() : []).filter(({ node }) => node === holder).map(({ shard }) => shard);
    const own = holder ? `&preference=_shards:${shards}|_only_nodes:${holder}` : '';
    const path = `ids/_search?size=0&request_cache=false&allow_partial_search_results=false${own}`;
    return spread(async (node) => {
      const { _shards } = await ask<{ _shards: { failed: number } }>(node, 'POST', 'ids/_refresh');
      if (_shards.failed > 0) throw new Error('a copy was not refreshed');
      const found = await ask<Terms>(node, 'POST', path, { aggs: { all: { terms: { field, size: 1_000_000 } } } });
      return found.aggregations.all.buckets.map(({ key }) => key);
    });
  }

  await Promise.all(nodes.map(launch));
  await call('PUT', 'ids?wait_for_active_shards=all', {
    settings: {
      ...{ number_of_shards: 6, number_of_replicas: 1, 'unassigned.node_left.delayed_timeout': '1h' },
      // After five failures, as on a full disk, a replica would wait for an operator.
      ...{ 'allocation.max_retries': 1_000_000, refresh_interval: -1 },
    },
    mappings: { dynamic: false, properties: { id: { type: 'keyword' }, entry: { type: 'keyword' } } },
  });
  // Ballast makes a throttled copy take seconds.
  const ballast = Array.from({ length: 9000 }, () => `{"index":{}}\n{"b":"${randomBytes(8).toString('hex')}"}\n`);
  await call('POST', 'ids/_bulk', ballast.join(''));
  await call('POST', 'ids/_flush');
  // A replica is copied in full if its retention lease lags by a tenth of the documents. Leases advance every 30 s.
  await retry(async () => {
    const leases = JSON.stringify(await call('GET', 'ids/_stats/docs?level=shards&filter_path=**.retaining_seq_no'));
    if (/"retaining_seq_no":0/.test(leases)) throw new Error('the retention leases do not advance');
  }, 120_000);

  return {
    ...{ nodes, replicas: 2, limits: { incoming: 1, outgoing: 1 }, settleMs: 60_000 },
    ...{ start, placement, forget, stop: processes.stop, close: processes.close },
    serverVersion: `OpenSearch ${(await call<{ version: { number: string } }>('GET', '')).version.number}`,
    write: (id) => change('PUT', id, { id }),
    read: () => search('id'),
    readNode: (node) => search('id', node),
    putKey: (key, value) => change('PUT', key, { entry: `${key}=${value}` }),
    deleteKey: (key) => change('DELETE', key),
    readKeys: async (node) => Object.fromEntries((await search('entry', node)).map((entry) => entry.split('='))),
    async copies() {
      const columns = 'shard,type,stage,source_node,target_node,files_total,start_time_millis,stop_time_millis';
      const rows = await call<Recovery[]>('GET', `_cat/recovery/ids?format=json&h=${columns}`);
      return rows
        .filter(({ type }) => type === 'peer')
        .map((row) => ({
          ...{ shard: row.shard, from: row.source_node, to: row.target_node, full: Number(row.files_total) > 0 },
          startMs: Number(row.start_time_millis),
          ...(row.stage === 'done' && { endMs: Number(row.stop_time_millis) }),
        }));
    },
    throttle: (on) =>
      call('PUT', '_cluster/settings', { persistent: { 'indices.recovery.max_bytes_per_sec': on ? '2kb' : null } }),
    replace: (node) => processes.wipe(node).then(() => start(node)),
  };
}

// NATS JetStream: one stream with a replica on each server.
// Needs nats-server on the PATH, and: npm install --save-dev nats@2
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect, createInbox } from 'nats';
import { balancer, Processes, ports, retry } from 'tabletproof/systems';

/** By default, NATS syncs only every two minutes. */
export const syncAlways = (size) => open(size, 'sync_interval: always');

export default async function open(size = 3, settings = '') {
  const processes = new Processes({ nemesis: 'all' });
  const nodes = [...'abcde'].slice(0, size);
  const [port, routePort, connections] = [await ports(nodes), await ports(nodes), new Map()];
  const route = (node) => `nats://127.0.0.1:${routePort[node]}`;
  const config = join(processes.folder('config'), 'nats.conf');

  async function start(node) {
    const routes = nodes.filter((other) => other !== node).map(route);
    const line = `-a 127.0.0.1 -p ${port[node]} -n ${node} -js -sd . --cluster_name test --cluster ${route(node)}`;
    processes.start(node, 'nats-server', [...line.split(' '), '--routes', routes.join(), '-c', config]);
  }
  function connection(node) {
    if (connections.has(node)) return connections.get(node);
    const options = { reconnect: false, ignoreClusterUpdates: true, noAsyncTraces: true, timeout: 3000 };
    const [opened, forget] = [
      connect({ servers: `127.0.0.1:${port[node]}`, ...options }),
      () => connections.delete(node),
    ];
    connections.set(node, opened);
    opened.then((client) => client.closed()).then(forget, forget);
    return opened;
  }
  async function ask(node, subject, body = '') {
    const answer = (await (await connection(node)).request(subject, body, { timeout: 2000 })).json();
    if (answer.error) throw new Error(`${subject}: ${answer.error.description}`);
    return answer;
  }
  // A consumer may sit on a replica that lags, so it reads up to a mark that is published first.
  async function read(node) {
    const [client, inbox, ids] = [await connection(node), createInbox(), []];
    await ask(node, 'marks', inbox);
    const messages = client.subscribe(inbox);
    const consumer = { deliver_subject: inbox, ack_policy: 'none', mem_storage: true, inactive_threshold: 1e9 };
    setTimeout(() => messages.unsubscribe(), 5000).unref();
    await ask(node, '$JS.API.CONSUMER.CREATE.S', JSON.stringify({ stream_name: 'S', config: consumer }));
    let delivered = 0;
    for await (const message of messages) {
      // Deliveries are numbered. One that a broken route has dropped must not look like a lost write.
      if (Number(message.reply.split('.')[6]) !== ++delivered) break;
      if (message.subject === 'ids') ids.push(message.string().slice(2, -2));
      else if (message.string() === inbox) return ids;
    }
    throw new Error('the consumer has not reached the end of the stream');
  }
  const [writer, reader] = [balancer(nodes), balancer(nodes)];

  writeFileSync(config, `jetstream { ${settings} }\n`);
  await Promise.all(nodes.map(start));
  // To see any release fail, leave out num_replicas: only one server then holds the stream.
  const stream = { name: 'S', subjects: ['ids', 'marks'], storage: 'file', num_replicas: size };
  await retry(() => ask('a', '$JS.API.STREAM.CREATE.S', JSON.stringify(stream)));
  return {
    nodes,
    clusterSizes: [3, 5],
    quorum: (size + 1) / 2,
    settleMs: 40_000,
    jobs: 3,
    serverVersion: `NATS ${(await connection('a')).info.version}`,
    leader: async () => (await Promise.any(nodes.map((node) => ask(node, '$JS.API.STREAM.INFO.S')))).cluster.leader,
    write: async (id) => ((await writer((node) => ask(node, 'ids', `<<${id}>>`))).seq ? 'ok' : 'unknown'),
    read: () => reader(read),
    // NATS routes every request, so the copy of a running node is read from its message blocks.
    async readNode(node) {
      await (await connection(node)).flush();
      const folder = join(processes.folder(node), 'jetstream/$G/streams/S/msgs');
      const blocks = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => name.endsWith('.blk'));
      const text = blocks.map((name) => readFileSync(join(folder, name), 'latin1')).join();
      return [...text.matchAll(/ids<<(\w+)>>/g)].map(([, id]) => id);
    },
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    replace: (node) => processes.wipe(node).then(() => start(node)),
    close: processes.close,
  };
}

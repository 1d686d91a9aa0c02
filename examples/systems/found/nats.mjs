// NATS JetStream: one stream with three replicas.
// Needs nats-server on the PATH, and: npm install --save-dev nats@2
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { connect } from 'nats';
import { Processes, ports, retry } from 'tabletproof/systems';

const nodes = ['a', 'b', 'c'];
// To see any release fail, leave out num_replicas: only one server then holds the stream.
const stream = { name: 'S', subjects: ['ids'], storage: 'file', num_replicas: 3 };

export default async function open() {
  const [port, routePort, processes] = [await ports(nodes), await ports(nodes), new Processes()];
  const route = (node) => `nats://127.0.0.1:${routePort[node]}`;

  async function start(node) {
    const routes = nodes.filter((other) => other !== node).map(route);
    const line = `-a 127.0.0.1 -p ${port[node]} -n ${node} -js -sd . --cluster_name test --cluster ${route(node)}`;
    processes.start(node, 'nats-server', [...line.split(' '), '--routes', routes.join()]);
  }
  async function on(node, work) {
    const options = { servers: `127.0.0.1:${port[node]}`, reconnect: false, ignoreClusterUpdates: true, timeout: 3000 };
    const connection = await connect(options);
    const ask = async (subject, body = '') => {
      const answer = (await connection.request(subject, body, { timeout: 3000 })).json();
      if (answer.error) throw new Error(`${subject}: ${answer.error.description}`);
      return answer;
    };
    return work(ask).finally(() => connection.close());
  }
  const info = () => Promise.any(nodes.map((node) => on(node, (ask) => ask('$JS.API.STREAM.INFO.S'))));

  await Promise.all(nodes.map(start));
  await retry(() => on('a', (ask) => ask('$JS.API.STREAM.CREATE.S', JSON.stringify(stream))));
  return {
    nodes,
    quorum: 2,
    settleMs: 40_000,
    leader: async () => (await info()).cluster.leader,
    async write(id) {
      const live = await Promise.any(nodes.map((node) => on(node, async () => node)));
      return (await on(live, (ask) => ask('ids', `<<${id}>>`))).seq ? 'ok' : 'unknown';
    },
    async read() {
      const { state, cluster } = await info();
      if (!cluster.leader) throw new Error('there is no leader');
      const requests = Array.from({ length: state.last_seq }, (_, nth) => JSON.stringify({ seq: nth + 1 }));
      const getAll = (ask) => Promise.all(requests.map((each) => ask('$JS.API.STREAM.MSG.GET.S', each)));
      return (await on(cluster.leader, getAll)).map(({ message }) => atob(message.data).slice(2, -2));
    },
    // NATS routes every request, so the copy of a running node is read from its message blocks.
    readNode: (node) =>
      on(node, async () => {
        const folder = join(processes.folder(node), 'jetstream/$G/streams/S/msgs');
        const blocks = (existsSync(folder) ? readdirSync(folder) : []).filter((name) => name.endsWith('.blk'));
        const text = blocks.map((name) => readFileSync(join(folder, name), 'latin1')).join();
        return [...text.matchAll(/ids<<(\w+)>>/g)].map(([, id]) => id);
      }),
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    replace: (node) => processes.wipe(node).then(() => start(node)),
    close: processes.close,
  };
}

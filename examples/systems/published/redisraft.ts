// Redis-Raft of March 2020. Commit d589127 has stale reads, which dfd91d4 fixes.
// Needs redis-server 6 on the PATH, the path of the module in REDISRAFT, and: npm install --save-dev ioredis
import assert from 'node:assert';
import { Processes, ports, type Replicated, redisClient, retry } from 'tabletproof/systems';

const nodes = ['a', 'b', 'c'];

export default async function open(): Promise<Replicated> {
  const processes = new Processes();
  const [port, library] = [await ports(nodes), process.env.REDISRAFT ?? assert.fail('REDISRAFT is not set')];
  const { command } = await redisClient({ nodes, addresses: port });
  const address = (node: string) => `127.0.0.1:${port[node]}`;
  const start = async (node: string) =>
    processes.start(node, 'redis-server', [
      ...['--bind', '127.0.0.1', '--port', `${port[node]}`, '--save', ''],
      ...['--loadmodule', library, `id=${nodes.indexOf(node) + 1}`, `addr=${address(node)}`],
    ]);
  const expectInfo = async (node: string, info: RegExp) => assert.match(`${await command(node, 'RAFT.INFO')}`, info);
  // Followers refuse every command, and adding an id twice does no harm.
  const onLeader = (name: string, ...args: string[]) => Promise.any(nodes.map((node) => command(node, name, ...args)));

  await Promise.all(nodes.map(start));
  for (const [nth, node] of nodes.entries()) {
    await retry(() => command(node, 'RAFT.CLUSTER', ...(nth === 0 ? ['INIT'] : ['JOIN', address('a')])));
    await retry(() => expectInfo(node, new RegExp(`num_voting_nodes:${nth + 1}`)));
  }
  return {
    nodes,
    quorum: 2,
    settleMs: 15_000,
    leader: () => Promise.any(nodes.map((node) => expectInfo(node, /role:leader/).then(() => node))),
    write: (id) => onLeader('SADD', 'ids', id).then(() => 'ok'),
    read: async () => [await onLeader('SMEMBERS', 'ids')].flat().map(String),
    start,
    stop: processes.stop,
    freeze: processes.freeze,
    close: processes.close,
  };
}

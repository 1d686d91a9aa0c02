// The driver tells the kit how to start the servers, and how to write and read. The kit adds the faults and the checks.
import { fileURLToPath } from 'node:url';
import { balancer, Processes, ports, type Replicated, retry } from 'tabletproof/systems';
import { ask } from './ask.mts';

const server = fileURLToPath(new URL('server.mts', import.meta.url));

export default async function open(): Promise<Replicated> {
  const nodes = ['a', 'b', 'c'];
  const processes = new Processes();
  const port = await ports(nodes);

  async function start(node: string, flags: readonly string[] = []): Promise<void> {
    const peers = nodes.filter((other) => other !== node).flatMap((peer) => ['--peer', `${port[peer]}`]);
    processes.start(node, process.execPath, [server, '--port', `${port[node]}`, ...peers, ...flags]);
  }

  const askNode = (node: string, method: string, path: string) => ask(Number(port[node]), method, path, 2000);
  const onAnyNode = balancer(nodes);
  const readNode = (node: string) => askNode(node, 'GET', '/copy');
  await Promise.all(nodes.map((node) => start(node, ['--new'])));
  await retry(() => Promise.all(nodes.map(readNode)));
  return {
    nodes,
    quorum: 2,
    dynamicQuorum: false,
    settleMs: 10_000,
    write: (id) => onAnyNode((node) => askNode(node, 'PUT', `/ids/${id}`)).then(() => 'ok'),
    read: () => onAnyNode((node) => askNode(node, 'GET', '/ids')),
    readNode,
    start: (node) => start(node),
    stop: processes.stop,
    freeze: processes.freeze,
    replace: (node) => processes.wipe(node).then(() => start(node)),
    close: processes.close,
  };
}

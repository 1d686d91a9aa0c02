import { once } from 'node:events';
import { connect, createServer, Server, Socket } from 'node:net';
import { ROUTER } from '../addresses.ts';
import { Relay } from '../relay/relay.ts';
import { awaitSweep, countFiles } from './disks.ts';
import { Network } from './network.ts';
import type { Given, Message, Order, OrderName, Result, SupervisorFiles } from './orders.ts';
import { Processes } from './processes.ts';
import { mountInMemory } from './system.ts';

/**
 * The supervisor: the process that holds a cluster. It has its own namespaces for processes, mounts and the network, and ends when the
 * kit does. The kernel then removes all that is in them, so there is nothing to clean up.
 */

/** The journal of a frontend refuses to write with less than 5 GiB free. */
const HOMES_BYTES = 64 * 2 ** 30;
const CONNECT_MS = 3_000;

const supervisorFiles: SupervisorFiles = JSON.parse(process.argv[2] ?? '');
const network = new Network(supervisorFiles.mountPoint);
const relay = new Relay(supervisorFiles.cloneMs);
const processes = new Processes(supervisorFiles, network, (host, death) => say({ host, death }));

type Handlers = {
  readonly [Name in OrderName]: (given: Given<Name>) => Promise<Result<Name> extends null ? unknown : Result<Name>>;
};

const handlers: Handlers = {
  start: (node) => processes.start(node),
  kill,
  freeze: async ({ host, on }) => processes.signal(host, on ? 'SIGSTOP' : 'SIGCONT'),
  remove: (host) => processes.remove(host).then(() => relay.forget(host)),
  cutPower: async (hosts) => {
    await Promise.all(hosts.map(kill));
    return areAllTrue(hosts.flatMap((host) => processes.faultyDisks(host)).map((disk) => disk.cutPower()));
  },
  fillDisks: ({ host, on }) =>
    areAllTrue(processes.faultyDisks(host).map((disk) => (on ? disk.fill() : disk.free().then(() => false)))),
  syncDisks: async (one) => {
    for (const [nth, disk] of processes.faultyDisks(one?.host).entries()) if (nth === (one?.nth ?? nth)) disk.sync();
  },
  partition: (pairs) => network.partition(pairs),
  turn: async ({ host, name, on, tabletIds }) => relay.switchesOf(host).turn(name, on, tabletIds),
  lastWords: async (host) => processes.logs.lastWords(host),
  connect: connectUnread,
  listen: async (port) => {
    const server = createServer().listen(port, ROUTER);
    return once(server, 'listening').then(() => server);
  },
  awaitSweep: (host) => Promise.all(processes.disks(host).map(awaitSweep)),
  countFiles: async ({ host, tabletIds }) => processes.disks(host).map((disk) => countFiles(disk, tabletIds)),
  runScript: (script) => processes.runScript(script),
};

function kill(host: string): Promise<void> {
  return processes.kill(host).then(() => relay.forget(host));
}

async function areAllTrue(proofs: readonly Promise<boolean>[]): Promise<boolean> {
  return proofs.length > 0 && (await Promise.all(proofs)).every(Boolean);
}

/** A MySQL server speaks first, and its greeting must reach the kit. */
async function connectUnread(place: Given<'connect'>): Promise<Socket> {
  const socket = connect({ ...place, noDelay: true }).pause();
  const timer = setTimeout(() => socket.destroy(new Error(`${place.host}:${place.port} does not answer`)), CONNECT_MS);
  await once(socket, 'connect').finally(() => clearTimeout(timer));
  return socket;
}

function say(message: Message, handle?: Socket | Server): void {
  // A server that is sent would go on taking connections here too.
  process.send?.(message, handle, {}, () => handle instanceof Server && handle.close());
}

async function carryOut<Name extends OrderName>({ id, name, given }: Order<Name>): Promise<void> {
  try {
    await ready;
    const result = await handlers[name](given);
    if (result instanceof Socket || result instanceof Server) say({ id, result: 'null' }, result);
    else say({ id, result: JSON.stringify(result ?? null) });
  } catch (error) {
    say({ id, error: error instanceof Error ? error.message : String(error) });
  }
}

const ready = Promise.all([mountInMemory(supervisorFiles.mountPoint, HOMES_BYTES), network.open(), relay.listen()]);
// Each order is answered with the error.
ready.catch(() => {});
process.on('message', (order: Order) => void carryOut(order)).on('disconnect', () => process.exit());
if (!process.connected) process.exit();

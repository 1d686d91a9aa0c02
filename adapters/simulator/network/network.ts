/** The network of a world: who listens where, and how a connection comes about. */
import type { SimulatedProcess } from '../process.ts';
import type { World } from '../world.ts';
import { type Address, type Bound, PortTable, seenFrom, UNIX } from './addresses.ts';
import { Endpoint } from './endpoint.ts';
import { Links, RETRANSMISSION_MS } from './links.ts';

/** Linux gives up a connection that nobody answers after so long. */
const CONNECT_TIMEOUT_MS = 127_000;

export interface Listener extends Bound {
  readonly process: SimulatedProcess;
  /** The kernel completes a connection even while the process is frozen. */
  accept(endpoint: Endpoint): void;
}

export interface Caller {
  readonly process: SimulatedProcess;
  /** False once the socket has been closed. */
  isWaiting(): boolean;
  /** Gets the connection, or the code of an error. */
  settle(result: Endpoint | string): void;
}

export interface DatagramReceiver extends Bound {
  readonly process: SimulatedProcess;
  receive(bytes: Buffer, sender: Address): void;
}

export class Network {
  /** The faults of the network. */
  readonly links: Links;
  readonly listeners: PortTable<Listener>;
  readonly receivers: PortTable<DatagramReceiver>;
  readonly #world: World;
  readonly #open = new Set<Endpoint>();

  constructor(world: World) {
    this.#world = world;
    this.links = new Links(world);
    this.listeners = new PortTable(world.draws('ports'));
    this.receivers = new PortTable(world.draws('ports'));
  }

  /** Call this before the node's processes are ended. Unlike a kill, a power loss tells no peer that its connection is gone. */
  powerOff(node: string): void {
    for (const endpoint of this.#open) if (endpoint.node === node) endpoint.vanish();
  }

  connect(caller: Caller, local: Address, remote: Address): void {
    const { links } = this;
    const node = caller.process.node.name;
    const deadlineMs = this.#world.nowMs + CONNECT_TIMEOUT_MS;
    const attempt = (): void => {
      if (!caller.process.isAlive || !caller.isWaiting()) return;
      const listener = this.listeners.find(remote);
      if (listener === undefined) caller.settle(remote.port === UNIX ? 'ENOENT' : 'ECONNREFUSED');
      else if (remote.port === UNIX || this.#isWhole(node, listener.process.node.name)) {
        this.#establish(caller, listener, local, remote);
      } else if (this.#world.nowMs >= deadlineMs) caller.settle('ETIMEDOUT');
      else {
        links.counts.held += 1;
        this.#world.schedule(RETRANSMISSION_MS, attempt);
      }
    };
    const target = remote.port === UNIX ? undefined : this.listeners.find(remote)?.process.node.name;
    const lateMs = target === undefined ? 0 : links.drawLatenessMs(links.between(node, target));
    this.#world.schedule(links.drawLatencyMs() + lateMs, attempt);
  }

  /** A handshake needs both directions. */
  #isWhole(one: string, other: string): boolean {
    return !this.links.between(one, other).isCut && !this.links.between(other, one).isCut;
  }

  #establish(caller: Caller, listener: Listener, local: Address, remote: Address): void {
    const { process, address } = listener;
    const [calling, called] = Endpoint.pair(
      { process: caller.process, local, remote },
      { process, local: seenFrom(address, remote), remote: seenFrom(address, local) },
      this.links,
      this.#open,
    );
    // One event may run the code of only one process, whose ticks and promises must come before anything else.
    this.#world.schedule(0, () => caller.settle(calling));
    listener.accept(called);
  }
}

const networks = new WeakMap<World, Network>();

export function networkOf(world: World): Network {
  const network = networks.get(world) ?? new Network(world);
  networks.set(world, network);
  return network;
}

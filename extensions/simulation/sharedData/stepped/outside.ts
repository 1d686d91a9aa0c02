import type { Duplex } from 'node:stream';
import type { Order } from '../../../../adapters/adapter.ts';
import { createMemoryStore } from '../../../../adapters/objects/memoryStore.ts';
import { createShelf } from '../../../../adapters/objects/shelf.ts';
import { Backends } from '../../backends/backends.ts';
import { wait } from '../../backends/clock.ts';
import type { CleanUp } from '../../backends/computeNodes/bucket.ts';
import { PublicationQueue } from '../../backends/computeNodes/publicationQueue.ts';
import type { LakeTablet } from '../../backends/computeNodes/tablet.ts';
import type { Listeners, Machine } from '../../backends/machine.ts';
import { Refusal } from '../../backends/refusal.ts';
import { SteppingError } from '../../stepping/line.ts';
import type { Simulation } from '../../stepping/simulation.ts';
import type { VirtualNetwork } from '../../stepping/virtualNetwork.ts';
import type { Address } from '../../wire/network.ts';
import { StoreFaults } from '../storeFaults.ts';
import { type Stall, stalls } from './alters.ts';
import { FileService } from './fileService.ts';
import { headedServer, virtualProtocols } from './protocols.ts';
import { properties } from './store.ts';

/** As in `Store.java`. */
const STORE: Address = { host: 'store', port: 1 };
/** A file takes so long to be stored or deleted, as in the reference. A scenario can act meanwhile. */
const FILE_MS = 1_000;
/** Compute nodes neither clone nor report. */
const pace = { cloneMs: 0, reportMs: Number.POSITIVE_INFINITY };

/** What belongs to one frontend's time. */
interface Attached {
  readonly network: VirtualNetwork;
  readonly backends: Backends;
  readonly publications: PublicationQueue;
}

/** The store and the compute nodes of a scenario, which outlast its frontends. */
export class Outside {
  readonly #shelf = createShelf();
  readonly objects = createMemoryStore(this.#shelf);
  readonly faults = new StoreFaults();
  /** The requests to the nodes, until it is taken out. */
  readonly orders: Order[] = [];
  /** What rewrites and publications have not found, by tablet, until it is taken out. */
  readonly misses = new Map<number, string>();
  /** By key, the clean-up that has deleted an object. */
  readonly cleanUps = new Map<string, CleanUp>();
  readonly properties = properties;
  /** Awaited before the frontend gets a file. */
  beforeFetch: (() => Promise<unknown> | undefined) | undefined;
  readonly #listeners: Listeners;
  readonly #nodes = new Map<string, Address>();
  /** By the name of the node. */
  readonly #stalls = new Map<string, Stall>();
  #attached: Attached | undefined;
  #holdsPublications = false;

  constructor(listeners: Listeners) {
    this.#listeners = { ...listeners, onOrder: (order) => void this.orders.push(order) };
  }

  /** Lets a frontend reach the store. What an earlier one has asked for is never done, and the nodes are down. */
  async attach(simulation: Simulation): Promise<void> {
    const [network, { clock }] = [simulation.newNetwork(), simulation];
    const files = new FileService({
      ...this.#listeners,
      shelf: this.#shelf,
      faults: this.faults,
      beforeFetch: () => this.beforeFetch?.(),
      takeTime: (count) => (count === 0 || this.faults.isUrgent ? undefined : wait(clock, count * FILE_MS)),
    });
    await network.listen(
      STORE,
      headedServer((head, body) => files.answer(head, body)),
      new AbortController().signal,
    );
    const publications = new PublicationQueue(clock);
    publications.hold(this.#holdsPublications);
    const protocols = virtualProtocols(this.objects, this.cleanUps, {
      publications,
      onMiss: (id, message) => this.misses.set(id, message),
    });
    const backends = new Backends({ ...this.#listeners, ...pace, network, clock, protocols });
    this.#attached = { network, backends, publications };
  }

  /** The nodes publish nothing from now on, for whichever frontend; or they go on. */
  holdPublications(isHeld: boolean): void {
    this.#holdsPublications = isHeld;
    this.#current.publications.hold(isHeld);
  }

  /** The node of this name holds the tasks of jobs from now on, for whichever frontend; without a stall it goes on. False if it is unknown. */
  stall(name: string, stall: Stall | undefined): boolean {
    const machine = this.#machine(name);
    if (machine === undefined) return false;
    if (stall === undefined) this.#stalls.delete(name);
    else this.#stalls.set(name, stall);
    // A task that is let go must meet the new stall.
    if (stall !== undefined) machine.switches.turn(stall, true);
    for (const other of stalls.filter((each) => each !== stall)) machine.switches.turn(other, false);
    return true;
  }

  /** All nodes go on with the tasks of jobs. */
  endStalls(): void {
    for (const name of this.#stalls.keys()) this.stall(name, undefined);
  }

  /** A tablet, as a node finds it. The simulation must be stepped meanwhile. @throws Refusal when the star manager does not know it */
  async tablet(id: number): Promise<LakeTablet> {
    const workers = [...this.#nodes.keys()].flatMap((name) => this.#machine(name)?.worker ?? []);
    const worker = workers.find(({ heardMs }) => heardMs > 0);
    if (worker === undefined) throw new Refusal('no star manager has sent a heartbeat');
    return worker.tablet(id);
  }

  /** Starts the nodes again. They have no state, and get their addresses by their order. */
  async startNodes(): Promise<void> {
    for (const _ of this.#nodes) await this.#current.backends.startComputeNode();
    for (const [name, stall] of this.#stalls) this.stall(name, stall);
  }

  /** Where the compute node of this name listens. It is started when it is first asked for. */
  async node(name: string): Promise<Address> {
    const address = this.#nodes.get(name) ?? (await this.#current.backends.startComputeNode());
    this.#nodes.set(name, address);
    return address;
  }

  /** The name of the node at a host. */
  nameOf(host: string): string {
    return [...this.#nodes].find(([, address]) => address.host === host)?.[0] ?? host;
  }

  /** A connection to the frontend, as a node has it. */
  connect(): Duplex {
    return this.#current.network.connect();
  }

  #machine(name: string): Machine | undefined {
    const address = this.#nodes.get(name);
    return address && this.#current.backends.machineAt(address.host);
  }

  get #current() {
    if (this.#attached === undefined) throw new SteppingError('no frontend was started');
    return this.#attached;
  }
}

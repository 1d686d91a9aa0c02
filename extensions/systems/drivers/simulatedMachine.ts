/** Gives a driver within a simulated world all faults of networks, disks and clocks. */

import { networkOf } from '../../../adapters/simulator/network/network.ts';
import type { World } from '../../../adapters/simulator/world.ts';
import { counted } from '../../../model/util/words.ts';
import type { DataPlace } from '../../host/disks/dataPlace.ts';
import type { Rules } from '../../host/fileSystem/model.ts';
import type { Operation } from '../../host/fileSystem/recording.ts';
import { Machine, nodeOf } from '../../host/machine.ts';
import type { Proof } from '../../host/powerLoss.ts';
import { Scope } from '../../host/processes/scope.ts';
import { type FileTree, type SimulatedDisk, simulateFiles } from '../../host/simulatedDisk/index.ts';
import type { Link } from '../history/events.ts';
import type { AimedCrash, CountedFrom, MachineFaults, SimulatedFaults } from '../stores/driver/store.ts';
import { driverObstacle, type Members, membersIn, supplied } from './supply.ts';

/** The node of the world on which the driver runs. No server can have this name. */
export const CLIENT = '(client)';

/** The faults whose usual supply works on a simulated machine too. */
const usualFaults = new Map(['disk-full', 'corruption', 'rolling-restart'].map((name) => [name, undefined]));

/** The faults that go with each part of a machine. The first says what a driver must be like to get them. */
const faultsOf = { network: ['partition', 'delay', 'reset'], node: ['power', 'slow-disk', 'disk-error', 'clock'] };

/** So large a share of the packets on a slow link is late. The others can overtake them. */
const LATE_SHARE = 0.4;

/** So large a share of the resets takes the packet with it. */
const LOST_SHARE = 0.5;

/** Links take this long at most, in different worlds. A race may need answers that are quick, or ones that differ much. */
const LATENCIES_MS = [1, 3, 3, 10];

const between = (senders: readonly string[], receivers: readonly string[]): Link[] =>
  senders.flatMap((from) => receivers.flatMap((to): Link[] => (from === to ? [] : [[from, to]])));

const beginsFile = ({ kind }: Operation): boolean => kind === 'names' || kind === 'resize';

/** Calls `strike` with the last of so many operations, before the program learns of it. Gives the function that calls that off. */
function afterOperations(disk: SimulatedDisk, count: number, from: CountedFrom, strike: (last: Operation) => void) {
  let made = 0;
  const take = (operation: Operation): void => {
    if (made > 0 || from !== 'new file' || beginsFile(operation)) made += 1;
    if (made === count) strike(operation);
    else callOff = disk.afterOperations(1, take);
  };
  let callOff = disk.afterOperations(1, take);
  return (): void => callOff();
}

/** One for each world. */
export class SimulatedMachine extends Machine {
  readonly #world: World;
  readonly #files: FileTree;
  readonly #disks = new Map<string, SimulatedDisk>();
  #rules: Rules = 'linux';

  constructor(world: World) {
    super([]);
    this.#world = world;
    this.#files = simulateFiles(world);
    const mostMs = LATENCIES_MS[world.draws('latency').integer(0, LATENCIES_MS.length - 1)] ?? 1;
    networkOf(world).links.latency = { leastMs: 1, mostMs };
  }

  /**
   * Opens a system on this machine, and gives its driver with the faults. A driver's own methods stay.
   * @param named the faults that the user has asked for by name.
   */
  async open(open: () => unknown, named: readonly string[]): Promise<unknown> {
    const scope = new Scope(this);
    Scope.adopt(scope);
    const opened = await scope.enter(open);
    if (Object(opened) !== opened) return opened;
    const driver = { ...membersIn(opened), isSimulated: true };
    if (!('nodes' in driver) || !Array.isArray(driver.nodes)) return driver;
    const { write, strictPosix }: Members = driver;
    if (strictPosix === true) this.#rules = 'posix';
    const watched = typeof write === 'function' && { write: this.recentWrites.watching((...args) => write(...args)) };
    const ofNetwork = this.#part('network', driver, this.#networkFaults(driver.nodes));
    const ofNodes = this.#part('node', driver, this.#nodeFaults());
    const unavailable = { ...ofNetwork.unavailable, ...ofNodes.unavailable };
    const asked = named.includes('clock') && { survivesClockFaults: true };
    const whole: Members = { ...asked, ...ofNetwork.methods, ...ofNodes.methods, unavailable, ...driver, ...watched };
    return supplied(whole, this, usualFaults);
  }

  protected override diskFor(folder: string): SimulatedDisk {
    const disk = this.#files.mount(folder);
    this.#disks.set(folder, disk);
    return disk;
  }

  #part(part: keyof typeof faultsOf, driver: Members, methods: MachineFaults & SimulatedFaults) {
    const [first = '', ...others] = faultsOf[part];
    const obstacle = driverObstacle(first, driver, this);
    if (obstacle === undefined) return { methods, unavailable: {} };
    const hasOwn = driver[part === 'network' ? 'cutLinks' : 'cutPower'] !== undefined;
    const reason = this.servers.length === 0 ? 'start each node under its own name with Processes' : obstacle;
    const lacking = hasOwn ? others : [first, ...others];
    return { methods: {}, unavailable: Object.fromEntries(lacking.map((fault) => [fault, reason])) };
  }

  #networkFaults(nodes: readonly string[]): MachineFaults & SimulatedFaults {
    const { links } = networkOf(this.#world);
    const serversOf = (node: string) => [node, ...this.servers.filter((each) => nodeOf(each, nodes) === node)];
    const ofServers = (some: readonly Link[]) => some.flatMap(([from, to]) => between(serversOf(from), serversOf(to)));
    const told = { ...links.counts };
    const proof = (count: keyof typeof told, what: string): string | undefined => {
      const packets = links.counts[count] - told[count];
      told[count] += packets;
      return packets > 0 ? `${what}: ${counted(packets, 'packet')}` : undefined;
    };
    return {
      async cutLinks(cut) {
        links.cut(ofServers(cut));
        return cut.length > 0 ? `no packet passes in ${counted(cut.length, 'direction')}` : proof('held', 'held back');
      },
      async delayLinks(slow, maxMs, areStalls) {
        if (areStalls) links.stall(ofServers(slow), maxMs);
        else links.delay(ofServers(slow), { share: LATE_SHARE, maxMs });
        return proof('delayed', 'late');
      },
      resetConnections: async (hit, percent, onlyClients) => {
        const [own, peers] = [hit.flatMap(serversOf), onlyClients ? [] : this.servers];
        links.reset([...between([CLIENT, ...peers], own), ...between(own, peers)], {
          share: percent / 100,
          lostShare: LOST_SHARE,
        });
        return proof('reset', 'hit by a reset');
      },
    };
  }

  #nodeFaults(): MachineFaults & SimulatedFaults {
    return {
      cutPower: (nodes) => this.#cutPower(nodes),
      syncDisks: async (nodes) => {
        for (const node of nodes) this.#diskOf(node).sync();
      },
      slowDisk: async (node, ms) => this.#diskOf(node).slow(ms),
      failDisk: async (node, call, times) => this.#diskOf(node).fail(call, times),
      crashAmid: (nodes, after, from, ms) => this.#crashAmid(nodes, after, from, ms),
      skewClock: async (node, jumpMs, percent) => {
        const { clock } = this.#world.node(node);
        clock.correct();
        clock.jump(jumpMs);
        clock.drift(percent / 100);
      },
    };
  }

  #diskOf(node: string): SimulatedDisk {
    return this.#disks.get(this.member(node).folder) ?? this.diskFor(this.member(node).folder);
  }

  async #cutPower(nodes: readonly string[]): Promise<Proof> {
    for (const node of nodes) networkOf(this.#world).powerOff(node);
    await Promise.all(nodes.map((node) => this.member(node).processes.stop(node)));
    const doubt = nodes.map((node) => this.#placeOfData(node)).find((place) => place !== undefined && 'doubt' in place);
    for (const node of nodes) await Object.assign(this.#diskOf(node), { rules: this.#rules }).cutPower();
    if (doubt) return doubt;
    return nodes.map((node) => `${node}: ${this.#diskOf(node).lastLoss?.text}`).join('; ');
  }

  /** Files outside a node's folder survive a power loss, which proves nothing if they hold its data. */
  #placeOfData(node: string): DataPlace | undefined {
    const outside = [...(this.#files.writtenOutside.get(node) ?? [])].map((path) => ({ path, isDirect: false }));
    return outside.length > 0 ? this.recentWrites.placeOf(this.member(node).folder, outside) : undefined;
  }

  async #crashAmid(
    nodes: readonly string[],
    after: number,
    from: CountedFrom,
    ms: number,
  ): Promise<AimedCrash | undefined> {
    const { promise, resolve } = Promise.withResolvers<AimedCrash | undefined>();
    const { links } = networkOf(this.#world);
    const watches = new DisposableStack();
    for (const node of nodes) {
      const strike = (last: string): void => {
        watches.dispose();
        void this.member(node).processes.stop(node);
        resolve({ node, text: `${node} was killed after ${last}` });
      };
      watches.defer(
        from === 'message' || from === 'answer'
          ? links.afterMessages(between([node], this.servers), after, from, ([, to]) => strike(`its ${from} to ${to}`))
          : afterOperations(this.#diskOf(node), after, from, ({ text }) => strike(text)),
      );
    }
    watches.adopt(setTimeout(resolve, ms, undefined), clearTimeout);
    return promise.finally(() => watches.dispose());
  }
}

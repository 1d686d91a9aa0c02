import type { Command, DiskSpec } from '../../../model/scenario.ts';
import type { Address } from '../wire/network.ts';
import { Backend } from './backend.ts';
import { Worker } from './computeNodes/worker.ts';
import { ById, type Exchange } from './exchange.ts';
import { type Aim, disturb, injectInto, type UnmodelledFault } from './faults.ts';
import { type BackendContext, callOn, type Machine } from './machine.ts';
import { Refusal } from './refusal.ts';
import { Storage } from './storage.ts';
import { StreamLoads } from './streamLoads.ts';
import { Witness } from './witness.ts';

/** A frontend keeps two replicas of a tablet off one host, so each backend has an address of its own on the loopback. */
export const hosts = Array.from({ length: 250 }, (_, nth) => `127.0.0.${nth + 2}`);

/** All backends that are played for one frontend. */
export class Backends {
  readonly loads: StreamLoads;
  readonly witness = new Witness();
  readonly #all = new Map<string, Backend>();
  readonly #exchanges: ById<Exchange>;
  readonly #context: BackendContext;
  #started = 0;

  constructor(context: Omit<BackendContext, 'peers' | 'witness'>) {
    this.#context = { ...context, peers: this.#all, witness: this.witness };
    this.#exchanges = new ById(context.clock);
    let leader: Address | undefined;
    this.loads = new StreamLoads(this.#context, async (method, argument) => {
      leader = [...this.#all.values()].find((backend) => backend.leader !== undefined)?.leader ?? leader;
      if (leader === undefined) throw new Error('no frontend has sent a heartbeat');
      return callOn(context.clock, context.network.connect(leader, '127.0.0.1'), method, argument);
    });
  }

  /**
   * Starts an empty backend. Addresses are used in turn, because a frontend remembers something of those that have left.
   * @returns where it answers heartbeats
   */
  start(disks: readonly DiskSpec[]): Promise<Address> {
    return this.#start(disks, false);
  }

  /** The same for a compute node. */
  startComputeNode(): Promise<Address> {
    return this.#start([], true);
  }

  /** The hosts of the compute nodes that have had a heartbeat of a star manager since a moment of `Date.now()`. */
  heardSince(ms: number): readonly string[] {
    return [...this.#all.values()].filter(({ worker }) => (worker?.heardMs ?? 0) > ms).map(({ host }) => host);
  }

  async #start(disks: readonly DiskSpec[], isComputeNode: boolean): Promise<Address> {
    const inTurn = [...hosts.slice(this.#started % hosts.length), ...hosts];
    const host = inTurn.find((each) => !this.#all.has(each));
    if (host === undefined) throw new Refusal(`there are at most ${hosts.length} backends`);
    this.#started += 1;
    const worker = isComputeNode ? new Worker(host, this.#context) : undefined;
    const backend = new Backend(host, new Storage(host, disks), this.#context, this.#exchanges, worker);
    this.#all.set(host, backend);
    await backend.start().catch((error: NodeJS.ErrnoException) => {
      const cure = `give the loopback the addresses from ${hosts[0]} on, as Linux does`;
      throw error.code === 'EADDRNOTAVAIL' ? new Refusal(`no backend can listen on ${host}: ${cure}`) : error;
    });
    return { host, port: backend.ports.heartbeat };
  }

  /** Ends all backends but these, for good. */
  keepOnly(kept: readonly string[]): void {
    for (const [host, backend] of this.#all) {
      if (kept.includes(host)) continue;
      backend.crash();
      this.#all.delete(host);
    }
  }

  /** Gives a backend these disks in place of its own, unless they are just so; what it holds is lost then. */
  equip(host: string, disks: readonly DiskSpec[]): void {
    const backend = this.#at(host);
    const wanted = new Storage(host, disks);
    if (JSON.stringify(wanted.disks) === JSON.stringify(backend.storage.disks)) return;
    backend.storage = wanted;
    backend.report(true);
  }

  /** All report, as they do when they hear of a new leader (agent/heartbeat_server.cpp). */
  report(): void {
    for (const backend of this.#all.values()) backend.report(true);
  }

  /** A new leader has had no report yet. */
  forgetReports(): void {
    for (const { reports } of this.#all.values()) reports.forget();
  }

  /** The tablets of each backend with their pending loads, as a text that is the same for the same ones. */
  holdings(): string {
    const lines = [...this.#all.values()].flatMap(({ id, storage }) =>
      [...storage.tablets.values()].map((tablet) =>
        [id, ...Object.values(tablet.info()), ...tablet.pending.keys()].join(),
      ),
    );
    return lines.sort().join('\n');
  }

  /** Says what a row of these tablets takes on a disk. */
  weigh(tabletIds: readonly number[], rowBytes: number): void {
    for (const { storage } of this.#all.values())
      for (const tablet of tabletIds.flatMap((id) => storage.tablets.get(id) ?? [])) tablet.rowBytes = rowBytes;
  }

  /** Whether the process of the backend with this id runs. */
  isUp(backendId: string): boolean {
    return [...this.#all.values()].some(({ id, isUp }) => isUp && String(id) === backendId);
  }

  /**
   * Makes a fault, or ends one.
   * @throws Refusal when it cannot be made there
   */
  async inject(command: Command, host: string, aim: Aim): Promise<void> {
    return injectInto(this.#at(host), command, aim);
  }

  /** The same for one that the model does not know. */
  disturb(action: UnmodelledFault, host: string): void {
    disturb(this.#at(host), action);
  }

  /** The one at a host. @throws Refusal when there is none */
  machineAt(host: string): Machine {
    return this.#at(host);
  }

  /** These lose power at one instant. Those that ran start again. */
  async cutPower(hosts: readonly string[]): Promise<void> {
    const running = hosts.map((host) => this.#at(host)).filter(({ isUp }) => isUp);
    for (const backend of running) backend.crash();
    for (const backend of running) {
      backend.storage.cutPower(this.#context.clock.now());
      await backend.start();
    }
  }

  /** Starts the backends that have crashed, switches all faults off, and makes ruins usable again. Disks stay as they are. */
  async heal(): Promise<void> {
    for (const backend of this.#all.values()) {
      backend.switches.heal();
      for (const { identity, copy } of backend.storage.recover())
        this.witness.note(backend, identity.tabletId, { saw: 'recovered', version: copy.version });
      await backend.start();
    }
  }

  /** Gives each broken disk a successor, and removes the files of other programs. */
  renewDisks(): void {
    for (const { storage } of this.#all.values())
      for (const disk of storage.disks) Object.assign(disk, { isOnline: true, usedBytes: 0, isData: false });
  }

  /** All of them, also those that have left the cluster. */
  get machines(): readonly Machine[] {
    return [...this.#all.values()];
  }

  #at(host: string): Backend {
    const backend = this.#all.get(host);
    if (backend === undefined) throw new Refusal(`no backend is simulated at ${host}`);
    return backend;
  }
}

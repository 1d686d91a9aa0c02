import { GoneError } from '../../../adapters/adapter.ts';
import { patiently } from '../../../adapters/starrocks/live/patience.ts';
import type { FaultChange, Machines, Outage } from '../../../adapters/starrocks/nodes/faults.ts';
import { switchKinds } from '../../../model/commands/switches.ts';
import type { DiskSpec } from '../../../model/scenario.ts';
import { BOOT_MS } from '../../simulation/launching/started.ts';
import { backendHost, ports, SUBNET } from './addresses.ts';
import type { Partitions } from './partitions.ts';
import type { NodeSpec } from './supervisor/orders.ts';
import type { Supervisor } from './supervisor.ts';

const POLL_MS = 200;

/** The backends of a cluster: their processes, and what can befall them. */
export class Backends implements Machines {
  /** Rows do not pass the relay. Writes are made to fail by SQL, as on any cluster. */
  readonly switches = switchKinds.filter((kind) => kind !== 'failWrites');
  readonly #supervisor: Supervisor;
  readonly #partitions: Partitions;
  readonly #configuration: readonly string[];
  readonly #nodes = new Map<string, NodeSpec>();
  #started = 0;

  constructor(supervisor: Supervisor, partitions: Partitions, configuration: readonly string[]) {
    this.#supervisor = supervisor;
    this.#partitions = partitions;
    this.#configuration = configuration;
  }

  /** Starts an empty backend, and gives the address of its heartbeats once it listens there. */
  async start(disks: readonly DiskSpec[]): Promise<{ readonly host: string; readonly port: number }> {
    do this.#started += 1;
    while (this.#nodes.has(backendHost(this.#started)));
    const [name, host] = [`be${this.#started}`, backendHost(this.#started)];
    this.#nodes.set(host, {
      kind: 'be',
      name,
      host,
      disks,
      configuration: this.#configuration,
      flags: [],
    });
    await this.#boot(host);
    return { host, port: ports.heartbeat };
  }

  /** Removes all but these. */
  async keepOnly(kept: readonly { readonly host: string }[]): Promise<void> {
    for (const host of this.#nodes.keys()) {
      if (kept.some((each) => each.host === host)) continue;
      this.#nodes.delete(host);
      await this.#supervisor.order('remove', host);
    }
  }

  async takeAway(host: string, outage: Outage): Promise<void> {
    if (outage === 'kill') await this.#supervisor.order('kill', host);
    else if (outage === 'pause') await this.#supervisor.order('freeze', { host, on: true });
    else await this.#partitions.cut(host, [SUBNET]);
  }

  async bringBack(host: string, outage: Outage): Promise<void> {
    if (outage === 'kill') await this.#boot(host);
    else if (outage === 'pause') await this.#supervisor.order('freeze', { host, on: false });
    else await this.#partitions.cut(host, []);
  }

  async turn({ tabletIds, ...turn }: FaultChange): Promise<void> {
    await this.#supervisor.order('turn', { ...turn, tabletIds: tabletIds?.map(Number) });
  }

  /** Turns a switch for these tablets on all backends. `heal` leaves it as it is. */
  async turnEverywhere(name: 'holdAlters' | 'delayDrops', tabletIds: readonly number[], on: boolean): Promise<void> {
    for (const host of this.#nodes.keys()) await this.#supervisor.order('turn', { host, name, on, tabletIds });
  }

  async expectRunning(): Promise<void> {
    this.#supervisor.expectRunning();
  }

  async #boot(host: string): Promise<void> {
    const node = this.#nodes.get(host);
    if (node === undefined) return;
    await this.#supervisor.order('start', node);
    try {
      (await patiently(() => this.#supervisor.dial(host, ports.heartbeat), BOOT_MS, POLL_MS)).destroy();
    } catch (error) {
      if (error instanceof GoneError) throw error;
      const late = `${node.name} (${host}) does not listen ${BOOT_MS / 1000} s after its start`;
      throw new GoneError(`${late}. ${await this.#supervisor.order('lastWords', host)}`);
    }
  }
}

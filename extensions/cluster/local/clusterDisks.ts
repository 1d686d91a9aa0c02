import type { Cluster } from './cluster.ts';
import { cutPower, fillDisks, makeRoom } from './diskFaults.ts';

/** The faults of the disks of a whole cluster. */
export class ClusterDisks {
  readonly #cluster: Cluster;
  readonly #isAway: (host: string) => boolean;
  readonly #full = new Set<string>();

  /** @param isAway whether the scenario has crashed a backend, which then stays so */
  constructor(cluster: Cluster, isAway: (host: string) => boolean) {
    this.#cluster = cluster;
    this.#isAway = isAway;
  }

  /** Cuts the power of these nodes. They start again, with room on their disks. */
  async cutPower(hosts: readonly string[]): Promise<void> {
    const { supervisor, frontends, backends } = this.#cluster;
    await this.makeRoom();
    const ofFrontends = hosts.filter((host) => frontends.hosts.includes(host));
    const ofBackends = hosts.filter((host) => !ofFrontends.includes(host) && !this.#isAway(host));
    await frontends.restart(ofFrontends, async () => {
      await cutPower(supervisor, [...ofFrontends, ...ofBackends]);
      await Promise.all(ofBackends.map((host) => backends.bringBack(host, 'kill')));
    });
  }

  /** Fills the disks of these backends. */
  async fill(hosts: readonly string[]): Promise<void> {
    for (const host of hosts) this.#full.add(host);
    await Promise.all(hosts.map((host) => fillDisks(this.#cluster.supervisor, host)));
  }

  /** Frees all full disks, and restarts their backends. */
  async makeRoom(): Promise<void> {
    const { supervisor, backends } = this.#cluster;
    const restarts = [...this.#full].map(async (host) => {
      await makeRoom(supervisor, host);
      if (!this.#isAway(host)) await backends.bringBack(host, 'kill');
    });
    this.#full.clear();
    await Promise.all(restarts);
  }
}

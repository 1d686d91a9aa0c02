/**
 * Verifies that a driver's faults really work, by reading the copy of a stopped, frozen or cut-off node. If that copy
 * has writes that were made during the fault, the driver has failed to inject it. That failure would otherwise be blamed
 * on the store, as a write without a quorum.
 */

import { DriverError, methodText } from '../../history/run.ts';
import { replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { Outages } from '../state/outages.ts';
import { possibleHolders } from '../state/quorum.ts';
import type { StoreClient } from './client.ts';

/** Asks nodes for writes that they cannot have. Each method throws `DriverError` if one has. */
export class Probes {
  private readonly driver: Store;
  private readonly outages: Outages;
  private readonly client: StoreClient;
  private readonly patienceMs: () => number;
  readonly #probed = new Set<string>();

  constructor(driver: Store, outages: Outages, client: StoreClient, patienceMs: () => number) {
    this.driver = driver;
    this.outages = outages;
    this.client = client;
    this.patienceMs = patienceMs;
  }

  /** Before the system is blamed for acknowledging the write that was sent at this line. */
  async expectFaults(called: number): Promise<void> {
    const { driver, outages } = this;
    // With failover the write may have entered on either side of a partition, so only what is down proves anything.
    const absent = (): readonly string[] =>
      replicationOf(driver).fixedLeader === undefined
        ? outages.downSince(called).map(({ node }) => node)
        : outages.members.filter((node) => !possibleHolders(driver, outages, called).includes(node));
    await Promise.all(absent().map((node) => this.#expectAbsent(node, called, () => absent().includes(node))));
  }

  /** Once for each node: clients that discover a cluster turn to another node unasked, and every copy would look complete. */
  async expectCrashes(): Promise<void> {
    for (const { node, effect, line } of this.outages.downSince()) {
      if (effect !== 'stopped' || this.#probed.has(node)) continue;
      this.#probed.add(node);
      await this.#expectAbsent(node, line, () => true);
    }
  }

  async #expectAbsent(node: string, since: number, isStillAbsent: () => boolean): Promise<void> {
    const copy = this.client.data.ids.copy(node);
    if (this.driver.readNode === undefined || !(await this.client.read(this.patienceMs(), copy))) return;
    const outage = this.outages.downSince().find((each) => each.node === node);
    const held = [...copy.held.values()].find(({ called }) => called >= Math.min(since, outage?.line ?? since));
    if (held === undefined || !isStillAbsent()) return;
    const method = outage === undefined ? 'cutLinks' : outage.effect === 'frozen' ? 'freeze' : 'stop';
    const evidence = `${node} answers with ${held.key}, which was written while it was ${outage ? 'down' : 'cut off'}`;
    throw new DriverError(method, `had no effect, or ${methodText('readNode')} asks another node: ${evidence}`);
  }
}

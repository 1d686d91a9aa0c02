/**
 * Provides `Cluster`, on which scenario steps and faults act. To the use of a store in `usage.ts` and its healing in
 * `healing.ts`, it adds an operator's work: adding, removing and replacing nodes, and forcing a failover.
 */

import { durations } from '../../../host/durations.ts';
import { MethodFailure, Stopped } from '../../history/run.ts';
import { replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { canLoseDisk, canSeeRefill, isDynamic, isLazy } from '../state/quorum.ts';
import { LOAD_AFTER_FAULT } from '../state/stalls.ts';
import { Healing } from './healing.ts';
import type { Liveness } from './liveness.ts';

/** One open store. `PlacementCluster` extends it for a store that shows where its replicas are. */
export class Cluster<Driver extends Store = Store, Waiting extends Liveness<Driver> = Liveness<Driver>> extends Healing<
  Driver,
  Waiting
> {
  #wasAnyEmptied = false;

  /** Lets an empty node join a cluster at rest, and waits until it has its data. */
  async addNode(): Promise<void> {
    await this.settle();
    await this.awaitRefill();
    const node = await this.nodes.add();
    this.emptied = node;
    await this.comeToRest();
    this.mayBeRefilling = !canSeeRefill(this.driver);
    await this.nodes.syncDisks([node]);
  }

  /** Takes a node out of a cluster at rest. The driver's promises are made for its first size, so it never gets smaller than that. */
  async removeNode(node: string): Promise<void> {
    const { driver, nodes } = this;
    if (nodes.members.length <= driver.nodes.length || node === replicationOf(driver).fixedLeader) return;
    await this.settle();
    await this.awaitRefill();
    await nodes.remove(node);
    await this.comeToRest();
  }

  /** The leader fails while a damaged node is starting, which may then win. Afterwards that node gets its turn to be read. */
  async failOver(): Promise<void> {
    const { driver, nodes, run, liveness } = this;
    const damaged = nodes.outages.nodes('damaged');
    if (replicationOf(driver).leader && !isDynamic(driver) && !isLazy(driver) && nodes.outages.exited.size === 0) {
      const leader = await this.roles.leader(liveness.answerMs);
      const healthy = nodes.without(['damaged']).filter((node) => node === leader);
      await nodes.stop(healthy);
      await this.write();
      await nodes.start(healthy);
      await liveness.catchUp(healthy, durations.waits.catchUpMs(run.settleMs));
    }
    await liveness.catchUp(damaged, durations.waits.catchUpMs(run.settleMs));
    // A client that takes the nodes in turn thus asks each of them.
    for (const _ of nodes.members) await liveness.read();
  }

  /** Whether the design survives the loss of this node's disk in a cluster at rest. */
  canLose(node: string): boolean {
    return node !== replicationOf(this.driver).fixedLeader && canLoseDisk(this.driver);
  }

  /** Stops a node of a cluster at rest, once the others have all that it holds. */
  async retire(node: string): Promise<void> {
    // In a lazy design, a write that comes after the repair could again be on too few nodes.
    const wasLoaded = isLazy(this.driver) && (await this.load.stop(this.liveness.patienceMs));
    if (isLazy(this.driver)) await this.nodes.repair();
    else if (!canSeeRefill(this.driver)) await this.awaitLevel();
    await this.nodes.stop([node]);
    if (wasLoaded) await this.startLoad();
  }

  /** Stops a node, starts it with an empty disk, and settles. */
  async replace(node: string): Promise<void> {
    await this.nodes.stop([node]);
    // An empty node may vote for one that lacks what it had acknowledged, so the others first get a quorum without it.
    const needsOthers = this.hasQuorum && replicationOf(this.driver).fixedLeader === undefined;
    // Where the others cannot do without this node, its disk may be the last of a quorum, and the kit must not take it.
    if (needsOthers && !(await this.#writeWithout(node)) && this.#wasAnyEmptied) return this.#giveUpReplacing();
    await this.nodes.replace(node);
    await this.#refill(node);
  }

  /**
   * Restarts a node with an empty disk, and gives the others no time to miss it. The load pauses before that, since no
   * design survives the loss of a disk that is one of the few with the latest writes.
   */
  async returnEmpty(node: string, fault: string): Promise<void> {
    const { driver, run, nodes, load, liveness } = this;
    // The node that was emptied before may still be waiting for an operator.
    if (this.#wasAnyEmptied && !canSeeRefill(driver)) return;
    const wasLoaded = load.isRunning;
    await this.bringLevel();
    const stop = () => nodes.stop([node], fault, 'lost its disk');
    await stop();
    if (wasLoaded) {
      run.observe(LOAD_AFTER_FAULT, true);
      load.start(liveness.answerMs);
    }
    await nodes.replace(node).catch(async (error: unknown) => {
      if (!(error instanceof MethodFailure)) throw error;
      // The driver's procedure may need a leader, so it gets a second chance after the failover.
      await stop();
      await this.write();
      await nodes.replace(node);
    });
    await this.#refill(node);
  }

  async #refill(node: string): Promise<void> {
    this.#wasAnyEmptied = true;
    this.emptied = node;
    await this.liveness.readOnce(this.liveness.refusalMs);
    await this.settle();
    this.mayBeRefilling = !canSeeRefill(this.driver);
    await this.nodes.syncDisks([node]);
  }

  async #giveUpReplacing(): Promise<never> {
    await this.heal();
    const advice = 'If an operator must take such a node back, name SC-11 in notPromised';
    throw new Stopped(
      `the node that last got an empty disk has not rejoined, so no further disk was emptied. ${advice}`,
    );
  }

  #writeWithout(node: string): Promise<boolean> {
    this.nodes.endsEffect('damaged', 'its disk is removed', [node]);
    return this.liveness.write();
  }
}

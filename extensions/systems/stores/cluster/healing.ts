/** Provides `Healing`, which ends the faults of one open store, waits until it is at rest, and has its data checked. */

import { durations } from '../../../host/durations.ts';
import { wrongAnswer } from '../../history/answers.ts';
import { Stopped } from '../../history/run.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { canSeeRefill, isLazy } from '../state/quorum.ts';
import type { Liveness } from './liveness.ts';

import { Usage } from './usage.ts';

/** Brings a store in use back to rest. */
export class Healing<Driver extends Store, Waiting extends Liveness<Driver>> extends Usage<Driver, Waiting> {
  /** Set by a step after which the store promises nothing. No further step or check follows. */
  isGivenUp = false;
  /** The node that has got an empty disk since the cluster last came to rest. */
  protected emptied: string | undefined;
  /** Whether a node may still be filling an empty disk, although the cluster is at rest. */
  protected mayBeRefilling = false;
  /** Where the kit cannot see when nodes have caught up: the time by which the driver's `settleMs` promises that. */
  #levelAtMs = 0;
  /** Whether the faults and the load have been ended, so that only the check of the data is left of the healing. */
  #isRecovered = false;

  /** Whether the next scenario is quicker on a new system, because this one has much data, other nodes, or would first need a long wait. */
  get isWornOut(): boolean {
    const hasChanged = this.nodes.membership.hasChanged || this.hasBrokenCompaction;
    return this.isGivenUp || this.hasMuchData || this.mayBeRefilling || hasChanged;
  }

  override startLoad(): Promise<void> {
    this.#isRecovered = false;
    return super.startLoad();
  }

  /** Makes up for the writes with which a new system is otherwise tried out before its first scenario. */
  async makeFirstWrites(): Promise<void> {
    if (!this.isUnwritten) return;
    this.isUnwritten = false;
    await this.liveness.serve();
    await this.settle();
    await this.liveness.ready();
  }

  /**
   * Waits until a node that has returned is receiving a full copy, or has caught up without one being seen.
   * @param guessMs how long to wait if the driver cannot tell.
   */
  async awaitCopy(node: string, guessMs: number): Promise<void> {
    const { run, client, liveness } = this;
    const [driver, { newest, ids }] = [replicationOf(this.driver), client.data];
    if (driver.isReceivingCopy === undefined) return run.sleep(guessMs);
    const request = { method: 'isReceivingCopy', node, kept: (value: boolean) => ({ value }) };
    const ask = async (): Promise<boolean> => (await driver.isReceivingCopy?.(node)) === true;
    const endMs = performance.now() + run.settleMs;
    for (let readMs = performance.now(); performance.now() < endMs && !run.isFailing;) {
      if (await run.attempt(request, ask, liveness.patienceMs)) return;
      // A read of everything is slow, and must not let the copy pass unseen.
      if (performance.now() > readMs + durations.outages.copyReadMs) {
        readMs = performance.now();
        this.readNodes([node]).catch((error: unknown) => run.stop(error));
      }
      if (newest === undefined || ids.copy(node).shows(newest) || this.nodes.outages.exited.has(node)) return;
      await run.sleep(durations.outages.copyPollMs);
    }
  }

  /** Ends all faults and then the load, and reads everything. */
  async heal(): Promise<void> {
    const { run, liveness, nodes } = this;
    if (!this.#isRecovered) await this.recover();
    this.#isRecovered = false;
    const refilled = this.emptied === undefined ? [] : [this.emptied];
    this.emptied = undefined;
    if (!(await liveness.contents(refilled, () => this.countFullCopies(nodes.members)))) run.isReusable = false;
  }

  /**
   * The first part of the healing: ends all faults, waits until the store serves, and ends the load.
   * @param how whether the losses are counted although no budget needs that.
   */
  async recover(how?: 'and count'): Promise<void> {
    const { driver, run, liveness, nodes } = this;
    const wasDisturbed = nodes.outages.disturbed.size > 0 || this.emptied !== undefined;
    await nodes.endFaults();
    await liveness.serve();
    await this.compaction;
    if (wasDisturbed) this.#levelAtMs = performance.now() + run.settleMs;
    const needsRepair = driver.repair !== undefined && wasDisturbed && (!isLazy(driver) || this.emptied !== undefined);
    const isMeasured = how !== undefined || run.isMeasuring;
    const watched = isMeasured && wasDisturbed ? nodes.members : [...nodes.outages.disturbed];
    const catchUpMs = isMeasured ? durations.table.stragglerMs(run.settleMs) : durations.waits.catchUpMs(run.settleMs);
    // The load's own reader may be resting or hang, and the table would count that time for the store.
    const reading = isMeasured && this.client.read(liveness.answerMs);
    const isCatchingUp = this.load.isRunning && !needsRepair;
    await Promise.all([reading, isCatchingUp && liveness.catchUp(watched, catchUpMs)]);
    await liveness.outlastStall(isMeasured ? run.settleMs : liveness.answerMs);
    const wasLoaded = await this.load.stop(liveness.patienceMs);
    // One write after all others shows which nodes are up to date.
    if (wasLoaded) await liveness.serve();
    if (asReplicated(driver) === undefined) await this.awaitAllShards();
    if (needsRepair) await nodes.repair();
    await liveness.countLosses(how !== undefined);
    this.#isRecovered = true;
  }

  /** No design survives a further fault before an empty disk is full again. */
  async awaitRefill(): Promise<void> {
    if (this.mayBeRefilling) await this.awaitLevel();
    this.mayBeRefilling = false;
  }

  /** Called before each step of a fault. */
  prepareForFault(): Promise<void> {
    this.#isRecovered = false;
    return this.awaitRefill();
  }

  /** Ends all faults and the load, and waits until the cluster is at rest. */
  async quiesce(): Promise<void> {
    if (this.load.isRunning || this.nodes.outages.disturbed.size > 0) await this.heal();
    if (!this.run.isReusable || this.run.isFailing) throw new Stopped('the cluster has not come to rest');
    await this.awaitRefill();
  }

  /** Ends all faults, waits until the cluster is at rest, and has its data checked. The load then goes on. */
  async settle(): Promise<void> {
    if (this.nodes.outages.disturbed.size > 0) await this.comeToRest();
    else if (this.compaction !== undefined) await this.compaction;
  }

  /** Every shard has to take writes again. Says whether a whole batch was acknowledged. */
  protected awaitAllShards(): Promise<boolean> {
    return this.run.waitFor('batch', () => this.liveness.batch(durations.waits.slowCallMs(this.run.settleMs)));
  }

  protected async comeToRest(): Promise<void> {
    const wasLoaded = this.load.isRunning;
    await this.heal();
    // A further fault could take the last copy of a write, which no design survives.
    if (!this.run.isReusable || this.run.isFailing) throw new Stopped('the cluster has not come to rest');
    if (wasLoaded) await this.startLoad();
  }

  /** Ends all faults and the load, and waits until every node holds every write. */
  async bringLevel(): Promise<void> {
    await this.heal();
    await this.quiesce();
    if (isLazy(this.driver)) await this.nodes.repair();
    else if (!canSeeRefill(this.driver)) await this.run.sleep(this.run.settleMs);
  }

  /** Asks the driver how many full copies these nodes have received. */
  async countFullCopies(nodes: readonly string[]): Promise<void> {
    const { run } = this;
    const driver = replicationOf(this.driver);
    const count = async (node: string): Promise<number> => {
      const answer = await driver.fullCopies?.(node);
      if (answer === undefined || !Number.isInteger(answer)) throw wrongAnswer('fullCopies', answer, 'a whole number');
      return answer;
    };
    if (driver.fullCopies === undefined || run.isFailing) return;
    const countOn = (node: string) => {
      const request = { method: 'fullCopies', node, kept: (value: number) => ({ value }) };
      // A count that only describes a catch-up is not worth waiting for.
      return this.liveness.demands.countOfCopies
        ? run.retry(request, () => count(node))
        : run.attempt(request, () => count(node), this.liveness.patienceMs);
    };
    for (const node of nodes) await countOn(node);
  }

  protected async awaitLevel(): Promise<void> {
    await this.run.sleep(Math.max(0, this.#levelAtMs - performance.now()));
  }
}

/**
 * Provides `PlacementCluster`, which steers the operations of a `Cluster` by the store's placement. It takes no last
 * replica of a shard, slows the copying of shards down, and waits for repairs and moves.
 */

import { durations } from '../../../host/durations.ts';
import { DriverError, type Run, Stopped } from '../../history/run.ts';
import type { Sharded } from '../driver/sharded.ts';
import { isBalanced, type Layout, LOSS } from '../state/layout.ts';
import { Cluster } from './cluster.ts';
import type { EndedFault } from './nodes.ts';
import { PlacementLiveness } from './placementLiveness.ts';

/** How many writes the load makes before a fault or in a step, unless that takes too long. */
const WRITES_IN_A_STEP = 100;

/** One open store that shows where its replicas are. */
export class PlacementCluster extends Cluster<Sharded, PlacementLiveness> {
  readonly layout: Layout = this.liveness.layout;
  /** Whether faults leave the load off. Otherwise each of them starts it. */
  staysIdle = false;
  #isThrottled = false;
  #copyingMs = 0;

  constructor(driver: Sharded, run: Run, faults: readonly EndedFault[]) {
    super(driver, run, faults, PlacementLiveness);
  }

  /** The stopped node whose disk is gone. */
  get lost(): string | undefined {
    return this.nodes.outages.all.find(({ fault }) => fault === LOSS)?.node;
  }

  /** Whether the next scenario is quicker on a new system. A store may copy far more slowly than it writes. */
  override get isWornOut(): boolean {
    const isSlow =
      this.#copyingMs > durations.placement.slowCopyingMs(this.run.settleMs) &&
      this.client.data.acknowledged > 10 * WRITES_IN_A_STEP;
    return this.hasMuchData || isSlow || this.nodes.membership.hasChanged;
  }

  /** Starts the load, and lets it come up to speed. */
  override async startLoad(): Promise<void> {
    if (this.load.isRunning) return;
    this.load.start(Math.max(durations.placement.answerMs(this.run.settleMs), this.liveness.answerMs));
    await this.load.advance(WRITES_IN_A_STEP, durations.placement.stepLoadMs(this.run.settleMs));
  }

  override async write(): Promise<void> {
    const [{ settleMs }, { nodes }] = [this.run, this];
    if (!this.hasQuorum) return this.liveness.demands.quorumForWrites ? super.write() : undefined;
    const mayRefuse = this.layout.isUnreliable || nodes.outages.isFaultless;
    const { briefTryMs, tryMs, stepLoadMs } = durations.placement;
    const unpromisedMs = nodes.outages.all.length > 1 ? briefTryMs(settleMs) : tryMs(settleMs);
    const ms = mayRefuse ? unpromisedMs : settleMs;
    if (await this.liveness.batch(ms)) await this.load.advance(WRITES_IN_A_STEP, stepLoadMs(settleMs));
    // Beside the load, the reader of a store with values takes only samples.
    if (!this.load.isRunning || this.client.values.isForEachId)
      await this.client.read(durations.waits.slowCallMs(settleMs));
  }

  async throttle(on: boolean): Promise<void> {
    if (this.#isThrottled === on || this.driver.throttle === undefined) return;
    await this.run.retry({ method: 'throttle', args: [on] }, () => this.driver.throttle?.(on));
    this.#isThrottled = on;
  }

  /** Stops a node. Until the system has noticed, its placement would pass for that of a node that has recovered. */
  async stop(node: string, losesDisk: boolean): Promise<void> {
    await (losesDisk ? this.nodes.stop([node], LOSS, 'lost its disk') : this.nodes.stop([node]));
    const isNoticed = (): boolean => !this.layout.listed.some((each) => each.complete && each.node === node);
    if (!(await this.liveness.until(isNoticed)) && this.run.problemWith('placement') === undefined)
      throw new DriverError('placement', `did not show that ${node} is down`);
  }

  /** Ends all faults, and starts the nodes that are down. */
  async start(): Promise<void> {
    const { nodes, lost, layout } = this;
    await nodes.endFaults('crash');
    if (!layout.isUnreliable && !nodes.outages.isFaultless) await this.liveness.poll();
    if (lost !== undefined) await nodes.replace(lost);
    await nodes.start(nodes.outages.nodes('stopped')).catch(async (error: unknown) => {
      // A `start` that waits for its node fails with the store: if the server exits, or never joins after a machine's fault.
      await this.run.sleep(this.liveness.patienceMs);
      const hasThrown = nodes.lastStarted.some((node) => this.client.data.thrownBy('start', node) !== '');
      if (nodes.outages.exited.size === 0 && (hasThrown || !layout.isUnreliable)) throw error;
    });
  }

  /**
   * Ends all faults and the load, waits for the copies that are due, and reads everything.
   * @throws Stopped if the cluster is not healthy then.
   */
  override heal(): Promise<void> {
    return this.recover();
  }

  /** The copies that are due must end before the losses can be counted, so this is the whole healing. */
  override async recover(how?: 'and count'): Promise<void> {
    if (!this.layout.isUnreliable) await this.throttle(false);
    await this.start();
    await this.liveness.serve();
    await this.throttle(false);
    if (this.nodes.outages.disturbed.size > 0) await this.nodes.repair();
    const { empty } = this.layout;
    await this.liveness.outlastStall(how ? this.run.settleMs : this.liveness.answerMs);
    if (!(await this.rest(how)) || this.run.isFailing) throw new Stopped('the cluster has not come to rest');
    if (empty !== undefined) await this.nodes.syncDisks([empty.node]);
  }

  /** Waits for repairs and moves, at first beside the load, and then reads. Says whether all is well. */
  async rest(how?: 'and count'): Promise<boolean> {
    const { run, liveness, layout, load } = this;
    // Writes get lost where a copy hands over. But the load may outrun the copies, so it sees only the first few end.
    const enough = layout.ended.length + 2;
    if (load.isRunning)
      await liveness.until(
        () => this.#isDone() || layout.ended.length >= enough || run.isFailing,
        durations.placement.briefTryMs(run.settleMs),
      );
    await load.stop(durations.waits.slowCallMs(run.settleMs));
    const isComplete = !run.isFailing && (await this.#awaitCopies());
    await liveness.countLosses(how !== undefined);
    if (this.lost !== undefined) return isComplete && liveness.contents();
    // Writes make the system notice replicas which a fault has broken.
    const isServing = isComplete && (await this.awaitAllShards());
    // Later writes tell a replica that has lost data from one that lags, but would hide what a read has lacked.
    if (!isComplete && this.client.data.gap === undefined)
      await liveness.batch(durations.placement.briefTryMs(run.settleMs));
    const isStable = !isServing || !layout.isUnreliable || (await this.#awaitCopies());
    return (await liveness.contents()) && isComplete && isStable;
  }

  override async quiesce(): Promise<void> {
    if (this.load.isRunning || this.nodes.outages.disturbed.size > 0 || this.layout.empty) await this.heal();
  }

  override async settle(): Promise<void> {
    if (this.nodes.outages.disturbed.size > 0 || this.layout.empty !== undefined) await this.comeToRest();
  }

  /** No design survives the loss of a disk beside any other fault. */
  override async prepareForFault(): Promise<void> {
    if (this.lost !== undefined || this.layout.empty !== undefined) await this.settle();
    if (!this.staysIdle) await this.startLoad();
  }

  /** After a fault of the machines, a cluster may take no commands, and its placement tells nothing of which node it can spare. */
  async regainControl(): Promise<void> {
    if (this.layout.isUnreliable) await this.settle();
  }

  /** It does not wait for the moves to the new node, so that the next steps can watch and interrupt them. */
  override async addNode(): Promise<void> {
    await this.regainControl();
    await this.startLoad();
    await this.nodes.add();
  }

  /** The node that has returned only gets time to serve, since another crash could leave it with the last replica of a shard. */
  override async failOver(): Promise<void> {
    await this.liveness.until(
      () => this.layout.isAtRest || this.nodes.outages.exited.size > 0,
      durations.placement.joinMs(this.run.settleMs),
    );
    await this.write();
  }

  override canLose(node: string): boolean {
    return this.layout.placement.canSpare(node);
  }

  override retire(node: string): Promise<void> {
    return this.nodes.stop([node]);
  }

  override async replace(node: string): Promise<void> {
    await this.liveness.until(() => this.canLose(node));
    await this.stop(node, true);
    await this.settle();
  }

  #isDone(): boolean {
    return this.lost === undefined ? isBalanced(this.driver, this.layout) : this.layout.isAtRest;
  }

  /** Says whether all replicas are complete. */
  async #awaitCopies(): Promise<boolean> {
    const [{ liveness, layout }, beganMs] = [this, performance.now()];
    const [isComplete, repaired] = [() => layout.placement.isComplete, () => -layout.placement.degraded.length];
    const fewest = (): number => Math.min(...layout.nodes.map((node) => layout.placement.shardsOn(node).length));
    if (!(await liveness.copying('replicas', isComplete, repaired))) return false;
    await liveness.copying('balance', () => this.#isDone(), fewest);
    this.#copyingMs = performance.now() - beganMs;
    return true;
  }
}

/**
 * Provides `ShardedCluster`, the operations on one open sharded store from which scenario steps and faults are built.
 * It writes and reads, stops and replaces nodes, slows the copying of shards down, and waits for repairs and moves.
 */

import { DriverError, type Run, Stopped } from '../../history/run.ts';
import { isBalanced } from '../checks/placement/recovery.ts';
import type { Sharded } from '../driver/sharded.ts';
import type { Cluster } from '../faults/fault.ts';
import { endFaults } from '../faults/steps.ts';
import { machineFaults } from '../shardedSteps.ts';
import { type Layout, LOSS } from '../state/layout.ts';
import { Client } from './client.ts';
import { isWornOut, Load } from './load.ts';
import { Nodes } from './nodes.ts';
import { Liveness } from './shardedWaits.ts';

/** How many writes the load makes before a fault or in a step, unless that takes too long. */
const WRITES_IN_A_STEP = 100;

/** One open sharded store. */
export class ShardedCluster implements Cluster {
  readonly nodes: Nodes;
  readonly client: Client;
  readonly liveness: Liveness;
  readonly layout: Layout;
  readonly load: Load;
  #isThrottled = false;
  #copyingMs = 0;

  constructor(
    private readonly driver: Sharded,
    private readonly run: Run,
  ) {
    [this.nodes, this.client] = [new Nodes(driver, run), new Client(driver, run)];
    this.liveness = new Liveness(driver, run, this.client);
    this.layout = this.liveness.layout;
    this.load = new Load(this.client, run);
  }

  /** The stopped node whose disk is gone. */
  get lost(): string | undefined {
    return this.nodes.outages.all.find(({ fault }) => fault === LOSS)?.node;
  }

  /** Whether the next scenario is quicker on a new system. A store may copy far more slowly than it writes. */
  get isWornOut(): boolean {
    const { data } = this.client;
    return (
      isWornOut(this.client) || (this.#copyingMs > this.run.settleMs / 3 && data.acknowledged > 10 * WRITES_IN_A_STEP)
    );
  }

  /** Starts the load, and lets it come up to speed. */
  async startLoad(): Promise<void> {
    if (this.load.isRunning) return;
    this.run.observe('load', true);
    this.load.start(Math.max(this.run.settleMs / 20, 4 * this.liveness.patienceMs));
    await this.load.advance(WRITES_IN_A_STEP, this.run.settleMs / 30);
  }

  async write(): Promise<void> {
    const [{ settleMs }, { nodes }] = [this.run, this];
    if (nodes.running().length === 0) return;
    const mayRefuse = this.layout.isUnreliable || nodes.outages.isFaultless;
    const ms = mayRefuse ? settleMs / (nodes.outages.all.length > 1 ? 12 : 3) : settleMs;
    if (await this.liveness.batch(ms)) await this.load.advance(WRITES_IN_A_STEP, settleMs / 30);
    // Beside the load, the reader of a store with values takes only samples.
    if (!this.load.isRunning || this.client.values.isOffered) await this.client.read(settleMs / 4);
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
    await endFaults(nodes, machineFaults);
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
  async heal(): Promise<void> {
    if (!this.layout.isUnreliable) await this.throttle(false);
    await this.start();
    if (!(await this.liveness.serve())) throw new Stopped('no write is acknowledged although all nodes were started');
    await this.throttle(false);
    if (this.nodes.outages.disturbed.size > 0) await this.nodes.repair();
    const { empty } = this.layout;
    if (!(await this.rest()) || this.run.isFailing) throw new Stopped('the cluster has not come to rest');
    if (empty !== undefined) await this.nodes.syncDisks([empty.node]);
  }

  /** Waits for repairs and moves, at first beside the load, and then reads. Says whether all is well. */
  async rest(): Promise<boolean> {
    const { run, liveness, layout, load } = this;
    // Writes get lost where a copy hands over. But the load may outrun the copies, so it sees only the first few end.
    const enough = layout.ended.length + 2;
    if (load.isRunning)
      await liveness.until(() => this.#isDone() || layout.ended.length >= enough || run.isFailing, run.settleMs / 12);
    if (await load.stop(run.settleMs / 4)) run.observe('load', false);
    const isComplete = !run.isFailing && (await this.#awaitCopies());
    if (this.lost !== undefined) return isComplete && liveness.contents();
    // Every shard has to take writes again, and that makes the system notice replicas which a fault has broken.
    const isServing = isComplete && (await run.waitFor('batch', () => liveness.batch(run.settleMs / 4)));
    // Later writes tell a replica that has lost data from one that lags, but would hide what a read has lacked.
    if (!isComplete && this.client.data.gap === undefined) await liveness.batch(run.settleMs / 12);
    const isStable = !isServing || !layout.isUnreliable || (await this.#awaitCopies());
    return (await liveness.contents()) && isComplete && isStable;
  }

  async quiesce(): Promise<void> {
    if (this.load.isRunning || this.nodes.outages.disturbed.size > 0 || this.layout.empty) await this.heal();
  }

  async settle(): Promise<void> {
    if (this.nodes.outages.disturbed.size === 0 && this.layout.empty === undefined) return;
    const wasLoaded = this.load.isRunning;
    await this.heal();
    if (wasLoaded) await this.startLoad();
  }

  /** The node that has returned only gets time to serve, since another crash could leave it with the last replica of a shard. */
  async failOver(): Promise<void> {
    await this.liveness.until(() => this.layout.isAtRest || this.nodes.outages.exited.size > 0, this.run.settleMs / 6);
    await this.write();
  }

  canLose(node: string): boolean {
    return this.layout.placement.canSpare(node);
  }

  retire(node: string): Promise<void> {
    return this.nodes.stop([node]);
  }

  async replace(node: string): Promise<void> {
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

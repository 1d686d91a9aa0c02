/**
 * Plays the steps of a scenario on one open sharded store, and afterwards ends all faults and reads the data. It judges
 * nothing: the checkers in `checks/` do that from the recorded history.
 */

import { type Run, Stopped } from '../history/run.ts';
import type { Session } from '../scenarios/kind.ts';
import { ShardedCluster } from './cluster/shardedCluster.ts';
import type { Sharded } from './driver/sharded.ts';
import type { FaultStep } from './faults/fault.ts';
import { inject } from './faults/steps.ts';
import { rebuildsElsewhere } from './goals/placementScenarios.ts';
import type { ShardStep } from './goals/shardStep.ts';
import { describeStep, faultsOf, nodesOf } from './shardedSteps.ts';
import { asAnswer } from './state/layout.ts';

/** Plays steps on a sharded store. No step takes the disk with the last complete replica of a shard, so no loss is excused. */
export class ShardSession implements Session<ShardStep> {
  readonly #cluster: ShardedCluster;
  #isForgotten = false;
  #staysIdle = false;

  constructor(
    private readonly driver: Sharded,
    private readonly run: Run,
  ) {
    this.#cluster = new ShardedCluster(driver, run);
  }

  async begin(): Promise<void> {
    this.#staysIdle = false;
  }

  describe(step: ShardStep): string {
    const node = step.do === 'interrupt' ? this.#destination : undefined;
    return describeStep(step, this.driver.nodes) + (node === undefined ? '' : `, ${node}`);
  }

  apply(step: ShardStep): Promise<void> {
    if ('nodes' in step) return this.#inject(step);
    switch (step.do) {
      case 'crash':
      case 'lose':
        return this.#stop(this.driver.nodes[step.node - 1], step.do === 'lose');
      case 'interrupt':
        return this.#stop(this.#destination, false);
      case 'write':
        return this.#cluster.write();
      case 'startWriters':
        return this.#cluster.startLoad();
      case 'stayIdle':
        this.#staysIdle = true;
        return Promise.resolve();
      case 'start':
        return this.#cluster.start();
      case 'addNode':
        return this.#addNode();
      case 'throttle':
        return this.#regainControl().then(() => this.#cluster.throttle(true));
      case 'watch':
        return this.#watch();
      case 'settle':
        return this.#settle();
    }
  }

  async heal(): Promise<void> {
    const [cluster, { nodes }, isNew] = [this.#cluster, this.driver, this.run.step < 0];
    if (isNew) await cluster.liveness.ready();
    await cluster.heal();
    if (isNew) await cluster.nodes.syncDisks(nodes);
    // An added node would bridge each partition, and outlive each power loss.
    const hasGrown = cluster.layout.nodes.length > nodes.length && faultsOf(this.driver).length > 0;
    if (hasGrown || cluster.isWornOut) this.run.isReusable = false;
  }

  get #destination(): string | undefined {
    return this.#cluster.layout.steady.find(({ to }) => this.#cluster.canLose(to))?.to;
  }

  /** After a fault of the machines, a cluster may take no commands, and its placement tells nothing of which node it can spare. */
  async #regainControl(): Promise<void> {
    if (this.#cluster.layout.isUnreliable) await this.#cluster.settle();
  }

  /** No design survives the loss of a disk beside any other fault. */
  async #inject(step: FaultStep): Promise<void> {
    const cluster = this.#cluster;
    if (cluster.lost !== undefined || cluster.layout.empty !== undefined) await cluster.settle();
    if (!this.#staysIdle) await cluster.startLoad();
    await inject({ ...step, nodes: nodesOf(step, this.driver.nodes) }, cluster);
  }

  async #stop(node: string | undefined, losesDisk: boolean): Promise<void> {
    const cluster = this.#cluster;
    if (node === undefined || !cluster.nodes.outages.isFaultless) return;
    await this.#regainControl();
    if (losesDisk && !this.#staysIdle) await cluster.startLoad();
    if (!(await cluster.liveness.until(() => true)) || !cluster.canLose(node)) return;
    this.#isForgotten = false;
    await cluster.stop(node, losesDisk);
  }

  /** Not before a step waits for the rebuild: a node that is replaced at once then gets the repairs itself. */
  async #forgetLostNode(): Promise<void> {
    const node = this.#cluster.lost;
    if (node === undefined || this.#isForgotten || this.driver.forget === undefined) return;
    await this.run.retry({ method: 'forget', node }, () => this.driver.forget?.(node));
    this.#isForgotten = true;
  }

  async #addNode(): Promise<void> {
    await this.#regainControl();
    await this.#cluster.startLoad();
    const add = async (): Promise<string> => asAnswer.addNode(await this.driver.addNode?.());
    await this.run.call({ method: 'addNode', kept: (value) => ({ value }) }, add);
  }

  async #watch(): Promise<void> {
    const { layout, liveness, lost } = this.#cluster;
    // Only a lost or an empty node causes full copies, which are the slow ones.
    if (layout.isUnreliable || (lost ?? layout.empty) === undefined) return this.#cluster.write();
    await this.#forgetLostNode();
    await liveness.until(() => layout.running.length > 0 || !this.#areCopiesDue());
    // The empty node may not have joined yet. The wait is brief, since other copies may hold the slots of its sources.
    const isFilling = (): boolean => layout.running.some(({ to }) => to === layout.empty?.node);
    if (lost === undefined)
      await liveness.until(() => isFilling() || layout.running.length === 0, this.run.settleMs / 6);
    await liveness.until(() => false, 2 * layout.overlapMs);
    await liveness.until(() => layout.steady.length === layout.running.length, 2 * layout.overlapMs);
  }

  #areCopiesDue(): boolean {
    const { placement } = this.#cluster.layout;
    if (!this.#cluster.nodes.outages.isFaultless) return this.#mustRebuild() && !placement.isComplete;
    return !placement.isComplete || (placement.isUneven && this.driver.notPromised?.['LB-10'] === undefined);
  }

  #mustRebuild(): boolean {
    return this.#cluster.lost !== undefined && rebuildsElsewhere(this.driver, this.#cluster.layout.nodes.length);
  }

  async #settle(): Promise<void> {
    const cluster = this.#cluster;
    if (cluster.layout.isUnreliable || cluster.nodes.outages.isFaultless) await cluster.settle();
    await cluster.throttle(false);
    if (!this.#mustRebuild()) return;
    await this.#forgetLostNode();
    if (await cluster.rest()) await cluster.startLoad();
    else if (!this.run.isFailing) throw new Stopped(`the replicas of ${cluster.lost} are not rebuilt on other nodes`);
  }
}

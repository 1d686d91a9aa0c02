/** Plays the steps that steer by a store's placement, such as the crash of a node that receives a copy. */

import { durations } from '../../host/durations.ts';
import { type Run, Stopped } from '../history/run.ts';
import type { PlacementCluster } from './cluster/placementCluster.ts';
import type { Sharded } from './driver/sharded.ts';
import { rebuildsElsewhere } from './goals/placementScenarios.ts';
import type { PlacementStep } from './goals/step.ts';

/** No step takes the disk with the last complete replica of a shard, so no loss is excused. */
export class PlacementSteps {
  private readonly driver: Sharded;
  private readonly run: Run;
  readonly cluster: PlacementCluster;
  #isForgotten = false;

  constructor(driver: Sharded, run: Run, cluster: PlacementCluster) {
    this.driver = driver;
    this.run = run;
    this.cluster = cluster;
  }

  async apply(step: PlacementStep): Promise<void> {
    const { cluster } = this;
    switch (step.do) {
      case 'crash':
      case 'lose':
        return this.#stop((await cluster.roles.named([`node${step.node}`], 1))[0], step.do === 'lose');
      case 'interrupt':
        return this.#stop(this.destination, false);
      case 'stayIdle':
        cluster.staysIdle = true;
        return;
      case 'start':
        return cluster.start();
      case 'throttle':
        await cluster.regainControl();
        return cluster.throttle(true);
      case 'watch':
        return this.#watch();
      case 'settle':
        return this.#settle();
    }
  }

  /** The node that the step `interrupt` would crash now. */
  get destination(): string | undefined {
    return this.cluster.layout.steady.find(({ to }) => this.cluster.canLose(to))?.to;
  }

  async #stop(node: string | undefined, losesDisk: boolean): Promise<void> {
    const { cluster } = this;
    if (node === undefined || !cluster.nodes.outages.isFaultless) return;
    await cluster.regainControl();
    if (losesDisk && !cluster.staysIdle) await cluster.startLoad();
    if (!(await cluster.liveness.until(() => true)) || !cluster.canLose(node)) return;
    this.#isForgotten = false;
    await cluster.stop(node, losesDisk);
  }

  /** Not before a step waits for the rebuild: a node that is replaced at once then gets the repairs itself. */
  async #forgetLostNode(): Promise<void> {
    const node = this.cluster.lost;
    if (node === undefined || this.#isForgotten || this.driver.forget === undefined) return;
    await this.run.retry({ method: 'forget', node }, () => this.driver.forget?.(node));
    this.#isForgotten = true;
  }

  async #watch(): Promise<void> {
    const { layout, liveness, lost } = this.cluster;
    // Only a lost or an empty node causes full copies, which are the slow ones.
    if (layout.isUnreliable || (lost ?? layout.empty) === undefined) return this.cluster.write();
    await this.#forgetLostNode();
    await liveness.until(() => layout.running.length > 0 || !this.#areCopiesDue());
    // The empty node may not have joined yet. The wait is brief, since other copies may hold the slots of its sources.
    const isFilling = (): boolean => layout.running.some(({ to }) => to === layout.empty?.node);
    if (lost === undefined)
      await liveness.until(
        () => isFilling() || layout.running.length === 0,
        durations.placement.joinMs(this.run.settleMs),
      );
    await liveness.until(() => false, durations.placement.watchMs(layout.overlapMs));
    await liveness.until(
      () => layout.steady.length === layout.running.length,
      durations.placement.watchMs(layout.overlapMs),
    );
  }

  #areCopiesDue(): boolean {
    const { placement } = this.cluster.layout;
    if (!this.cluster.nodes.outages.isFaultless) return this.#mustRebuild() && !placement.isComplete;
    return !placement.isComplete || (placement.isUneven && this.cluster.liveness.demands.balance);
  }

  #mustRebuild(): boolean {
    return this.cluster.lost !== undefined && rebuildsElsewhere(this.driver, this.cluster.layout.nodes.length);
  }

  async #settle(): Promise<void> {
    const { cluster } = this;
    if (cluster.layout.isUnreliable || cluster.nodes.outages.isFaultless) await cluster.settle();
    await cluster.throttle(false);
    if (!this.#mustRebuild()) return;
    await this.#forgetLostNode();
    if (await cluster.rest()) await cluster.startLoad();
    else if (!this.run.isFailing) throw new Stopped(`the replicas of ${cluster.lost} are not rebuilt on other nodes`);
  }
}

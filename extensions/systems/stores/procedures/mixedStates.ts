/**
 * Checks the data of a cluster in the middle of a procedure, as when only some nodes are upgraded. A later step may
 * repair what went wrong in such a state, or copy it to all nodes, so that the end of the procedure shows nothing.
 */

import { durations } from '../../../host/durations.ts';
import { type Run, Stopped } from '../../history/run.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { asReplicated } from '../driver/design.ts';
import { changedBy, type ProcedureStep } from '../driver/procedures.ts';
import type { Store } from '../driver/store.ts';
import { isLazy } from '../state/quorum.ts';

/** The states of one cluster between the steps of a procedure. */
export class MixedStates {
  private readonly driver: Store;
  private readonly run: Run;
  private readonly cluster: Cluster;
  private readonly onLeftOut: (text: string) => void;

  /** @param onLeftOut gets a sentence about the nodes whose copies are not compared. */
  constructor(driver: Store, run: Run, cluster: Cluster, onLeftOut: (text: string) => void) {
    this.driver = driver;
    this.run = run;
    this.cluster = cluster;
    this.onLeftOut = onLeftOut;
  }

  /** Records what a step is about to do to the nodes. */
  expect(step: ProcedureStep): void {
    if (changedBy(step).length === 0) return;
    const [{ nodes }, { restarts = [], adds = [], removes = [] }] = [this.cluster, step];
    const members = new Set([...nodes.members.filter((node) => !removes.includes(node)), ...adds]);
    nodes.lastStarted = [...restarts, ...adds];
    this.run.observe('members', { nodes: [...members], started: nodes.lastStarted });
  }

  /** Lets the load run for a while. */
  async hold(): Promise<void> {
    await this.run.until(() => this.run.isFailing, durations.procedures.mixedStateMs(this.driver.settleMs));
  }

  /**
   * No operator recovers at once, so clients get time to work on what an interruption has left, and TCP to deliver what
   * a cut has held back. A store that does not serve is not kept waiting, since that would lengthen its stall.
   */
  async awaitOperator(): Promise<void> {
    const { run, cluster } = this;
    if (!(await this.serves(cluster.liveness.answerMs))) return;
    await run.until(() => run.isFailing, cluster.nodes.outages.cutMs);
    await this.hold();
  }

  /**
   * Compares the copies after a restart or a condition, if the store serves then. After any other command the store may
   * still be at work, and a pause of the load would hide what that work loses.
   */
  async compareAfter({ restarts = [], isCondition }: ProcedureStep): Promise<void> {
    const { run, cluster } = this;
    if (restarts.length === 0 && !isCondition) return;
    const members = [...cluster.nodes.members];
    if (!(await this.serves(isCondition ? cluster.liveness.patienceMs : run.settleMs))) return;
    if (!isCondition) await this.hold();
    await this.#leaveOut(isCondition ? durations.waits.catchUpMs(run.settleMs) : run.settleMs);
    const wasLoaded = cluster.isLoaded;
    await cluster.heal();
    if (!run.isReusable || run.isFailing) throw new Stopped('the cluster has not come to rest');
    run.observe('members', { nodes: members, started: [] });
    if (wasLoaded) await cluster.startLoad();
  }

  /** Takes the nodes that do not follow the others out of the cluster. */
  async leaveOutLaggards(): Promise<void> {
    await this.hold();
    await this.#leaveOut(durations.waits.unpromisedMs(this.run.settleMs));
  }

  /** Whether the store takes writes within `ms`. Without a quorum it may have shards, each of which has to. */
  serves(ms: number): Promise<boolean> {
    const [{ client, liveness }, since] = [this.cluster, this.run.line];
    if (asReplicated(this.driver) === undefined) return liveness.batch(ms);
    const writes = async () => client.data.hasWrittenSince(since) || (await client.write(ms / 4)) === 'ok';
    return this.run.until(writes, ms);
  }

  /** Halfway through a procedure, a node may rightly be stopped, detached or not yet attached. */
  async #leaveOut(ms: number): Promise<void> {
    const { nodes, liveness, client } = this.cluster;
    const { newest, ids } = client.data;
    await liveness.catchUp(nodes.members, ms);
    const canSee = asReplicated(this.driver)?.readNode !== undefined && !isLazy(this.driver);
    const lags = (node: string): boolean => canSee && newest !== undefined && !ids.copy(node).shows(newest);
    const out = nodes.members.filter((node) => nodes.outages.exited.has(node) || lags(node));
    if (out.length === 0 || out.length === nodes.members.length) return;
    this.onLeftOut(`${out.join(', ')} did not follow the others in the middle of the procedure, and went unchecked`);
    this.run.observe('members', { nodes: nodes.members.filter((node) => !out.includes(node)), started: [] });
  }
}

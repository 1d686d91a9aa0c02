/** What steps and faults do with a replicated store. */
import { wrongAnswer } from '../answers.ts';
import type { Replicated } from '../driver.ts';
import type { Cluster } from '../faults/fault.ts';
import { endFaults } from '../faults/steps.ts';
import { type Run, Stopped } from '../run.ts';
import { Client } from '../store/client.ts';
import { Load } from '../store/load.ts';
import { Nodes } from '../store/nodes.ts';
import { Liveness } from './liveness.ts';
import { Probes } from './probes.ts';
import { canReachQuorum, isDynamic, outlook, toleratedOutages } from './quorum.ts';
import { Roles } from './roles.ts';

/** How many writes the load makes before the next step, unless that takes too long. */
const WRITES = { toWarmUp: 300, atLeast: 30, inAStep: 100 };

/** One open replicated store. */
export class ReplicatedCluster implements Cluster {
  readonly nodes: Nodes;
  readonly client: Client;
  readonly roles: Roles;
  readonly liveness: Liveness;
  readonly #load: Load;
  readonly #probes: Probes;

  constructor(
    private readonly driver: Replicated,
    private readonly run: Run,
  ) {
    [this.nodes, this.client] = [new Nodes(driver, run), new Client(driver, run)];
    this.roles = new Roles(driver, run, this.nodes);
    this.liveness = new Liveness(driver, run, this.client, this.roles);
    this.#load = new Load(this.client, run);
    this.#probes = new Probes(driver, this.nodes.outages, this.client, () => this.liveness.patienceMs / 2);
    this.client.beforeAcknowledgement = (called) =>
      canReachQuorum(driver, this.nodes.outages, called) ? undefined : this.#probes.expectFaults(called);
  }

  /** Whether enough of the right nodes reach each other to take a write. */
  get hasQuorum(): boolean {
    return outlook(this.driver, this.nodes.outages) !== 'need not';
  }

  /** Starts the load, and lets it come up to speed. */
  async startLoad(): Promise<void> {
    this.#load.start(4 * this.liveness.patienceMs);
    if (!this.hasQuorum || !(await this.liveness.write())) return;
    await this.#load.advance(WRITES.atLeast, this.run.settleMs / 4);
    await this.#load.advance(WRITES.toWarmUp - WRITES.atLeast, Math.min(1000, this.run.settleMs / 10));
  }

  async write(): Promise<void> {
    const { client, liveness, nodes } = this;
    if (this.hasQuorum) {
      if (!(await liveness.write())) return;
      await this.#probes.expectCrashes();
      await this.#load.advance(WRITES.inAStep, liveness.patienceMs);
      if (nodes.outages.cut) await client.read(liveness.patienceMs);
    } else {
      await client.write(liveness.patienceMs);
      await this.readNodes(nodes.running(), liveness.patienceMs);
    }
  }

  /** Reads the ids of nodes, and says whether all have answered. */
  async readNodes(nodes: readonly string[], ms?: number): Promise<boolean> {
    const copies = nodes.map((node) => this.client.data.ids.copy(node));
    return this.driver.readNode !== undefined && this.client.readAll(copies, ms);
  }

  /** Ends all faults and then the load, and reads everything. */
  async heal(): Promise<void> {
    const { driver, run, liveness, nodes } = this;
    await endFaults(nodes);
    await liveness.serve();
    if (this.#load.isRunning) await liveness.catchUp([...nodes.outages.disturbed], run.settleMs / 8);
    // One write after all others shows which nodes are up to date.
    if (await this.#load.stop(liveness.patienceMs)) await liveness.serve();
    if (!(await liveness.contents())) run.isReusable = false;
    else if (!run.isFailing) await this.countFullCopies(driver.nodes);
  }

  async settle(): Promise<void> {
    if (this.nodes.outages.disturbed.size === 0) return;
    const wasLoaded = this.#load.isRunning;
    await this.heal();
    // A further fault could take the last copy of a write, which no design survives.
    if (!this.run.isReusable || this.run.isFailing) throw new Stopped('the cluster has not come to rest');
    if (wasLoaded) await this.startLoad();
  }

  /** The node that was started last first catches up, so that it can win. */
  async failOver(): Promise<void> {
    const { driver, nodes, run } = this;
    await this.liveness.catchUp(nodes.lastStarted, run.settleMs / 8);
    if (driver.leader === undefined || isDynamic(driver) || nodes.outages.exited.size > 0) return;
    const leader = await this.roles.leader(4 * this.liveness.patienceMs);
    const healthy = nodes.without(['damaged']).filter((node) => node === leader);
    await nodes.stop(healthy);
    await this.write();
    await nodes.start(healthy);
    await this.liveness.catchUp(healthy, run.settleMs / 8);
  }

  canLose(node: string): boolean {
    return node !== this.driver.fixedLeader && toleratedOutages(this.driver) > 0 && this.driver.quorum > 1;
  }

  async replace(node: string): Promise<void> {
    await this.nodes.stop([node]);
    // An empty node may vote for one that lacks what it had acknowledged, so the others first get a quorum without it.
    if (this.hasQuorum && this.driver.fixedLeader === undefined) await this.#writeWithout(node);
    await this.nodes.replace(node);
    await this.settle();
    await this.nodes.syncDisks([node]);
  }

  /** Asks the driver how many full copies these nodes have received. */
  async countFullCopies(nodes: readonly string[]): Promise<void> {
    const { driver, run } = this;
    const count = async (node: string): Promise<number> => {
      const answer = await driver.fullCopies?.(node);
      if (answer === undefined || !Number.isInteger(answer)) throw wrongAnswer('fullCopies', answer, 'a whole number');
      return answer;
    };
    if (driver.fullCopies === undefined || !(run.isChecked('CL-1') || (driver.compact && run.isChecked('SC-24'))))
      return;
    for (const node of nodes)
      await run.retry({ method: 'fullCopies', node, kept: (value) => ({ value }) }, () => count(node));
  }

  async #writeWithout(node: string): Promise<void> {
    this.nodes.ends('damaged', [node], 'its disk is removed');
    await this.liveness.write();
  }
}

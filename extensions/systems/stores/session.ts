/**
 * Plays the steps of a scenario on one open store, and afterwards ends all faults and reads the data. It
 * judges nothing: the checkers in `checks/` do that from the recorded history.
 */

import { durations } from '../../host/durations.ts';
import type { Violation } from '../history/checker.ts';
import type { Run } from '../history/run.ts';
import type { Session } from '../scenarios/kind.ts';
import { Cluster } from './cluster/cluster.ts';
import { deleteAll } from './cluster/emptying.ts';
import { Liveness } from './cluster/liveness.ts';
import { Measuring } from './cluster/measuring.ts';
import { PlacementCluster } from './cluster/placementCluster.ts';
import { asReplicated, asSharded, quorumOf, replicationOf } from './driver/design.ts';
import type { Store } from './driver/store.ts';
import { RESTART_NEW } from './faults/crash.ts';
import { faults } from './faults/index.ts';
import { inject } from './faults/steps.ts';
import { type FaultStep, LONG_OUTAGE_WRITES, type StoreStep } from './goals/step.ts';
import { PlacementSteps } from './placementSteps.ts';
import { isRehearsalStep, RehearsalSteps } from './procedures/steps.ts';
import { missingCopies } from './state/copies.ts';
import { WRITTEN_OFF } from './state/losses.ts';
import { cannotRefill, isLazy, longestOutageMs, outlook } from './state/quorum.ts';
import { Rest } from './state/rest.ts';
import { describeStep } from './steps.ts';

/** How many further writes are spread over an outage of the quorum. */
const LATER_WRITES = 4;

/** The session of a store. */
export class StoreSession implements Session<StoreStep> {
  private readonly driver: Store;
  private readonly run: Run;
  readonly #cluster: Cluster;
  readonly #placement: PlacementSteps | undefined;
  readonly #rehearsal: RehearsalSteps;
  readonly #measuring: Measuring;
  readonly #rest: Rest;
  /** The steps since the cluster last came to rest, which `findWorstLoss` repeats. */
  #steps: StoreStep[] = [];

  constructor(driver: Store, run: Run) {
    this.driver = driver;
    this.run = run;
    const sharded = asSharded(driver);
    this.#placement = sharded && new PlacementSteps(sharded, run, new PlacementCluster(sharded, run, faults));
    this.#cluster = this.#placement?.cluster ?? new Cluster(driver, run, faults, Liveness);
    const look = async () => this.#placement?.cluster.liveness.poll();
    this.#rehearsal = new RehearsalSteps(driver, run, this.#cluster, look);
    this.#measuring = new Measuring(run, this.#cluster);
    this.#rest = run.view(Rest);
  }

  async open([first]: readonly StoreStep[]): Promise<void> {
    const cluster = this.#cluster;
    if (first?.do !== RESTART_NEW || !(await cluster.awaitSetup())) {
      await cluster.liveness.ready();
      await this.heal();
    }
    await cluster.nodes.syncDisks(cluster.nodes.members);
  }

  begin(): Promise<void> {
    if (this.#placement) this.#placement.cluster.staysIdle = false;
    this.#cluster.nodes.lastStarted = [];
    this.#cluster.liveness.hasStalled = false;
    this.#steps = [];
    return this.#cluster.roles.assign();
  }

  describe(step: StoreStep): string {
    const destination = step.do === 'interrupt' ? this.#placement?.destination : undefined;
    const words = describeStep(step, (ref) => this.#cluster.roles.describe(ref));
    return destination === undefined ? words : `${words}, ${destination}`;
  }

  isWanted(step: number): boolean {
    return this.#measuring.isWanted(step);
  }

  async apply(step: StoreStep): Promise<void> {
    await this.#take(step);
    if (step.do === 'findWorstLoss' || step.do === 'heal') this.#steps = [];
    else this.#steps.push(step);
  }

  async #take(step: StoreStep): Promise<void> {
    const cluster = this.#cluster;
    if (cluster.isGivenUp) return;
    if (isRehearsalStep(step)) return this.#rehearsal.apply(step);
    if ('nodes' in step) return this.#inject(step);
    switch (step.do) {
      case 'write':
        return step.patient && !cluster.hasQuorum ? this.#keepWriting() : cluster.write(step.count);
      case 'read':
        return step.patient ? this.#readBesideStaleNode() : this.#read(cluster.liveness.patienceMs);
      case 'startWriters':
        return cluster.startLoad();
      case 'wait':
        return step.untilFailover ? cluster.roles.awaitSuccessor(step.ms) : cluster.letTimePass(step.ms);
      case 'awaitAnswer':
        return this.#measuring.awaitAnswer();
      case 'findWorstLoss':
        return this.#measuring.findWorstLoss(this.#steps, (each) => this.#take(each));
      case 'outlast':
        if (step.afterStall && !cluster.liveness.hasStalled) return;
        return cluster.outlast(step.writes ?? LONG_OUTAGE_WRITES);
      case 'writeOldKeys':
        return cluster.writeOldKeys();
      case 'startTransactions':
        return cluster.startTransactions(step.contend === true);
      case 'awaitCopy':
        for (const node of cluster.nodes.running(await cluster.roles.named([step.node], 1)))
          await cluster.awaitCopy(node, step.ms);
        return;
      case 'heal':
        return cluster.settle();
      case 'replace':
        return this.#replace(step.node);
      case 'countCopies':
        return this.#countCopies();
      case 'countSurvivors':
        return cluster.liveness.countSurvivors(cluster.nodes.running());
      case 'compact':
        return step.ms === undefined ? this.#compact() : cluster.beginCompaction(step.ms);
      case 'deleteAll':
        return deleteAll(cluster);
      case 'addNode':
        return cluster.addNode();
      case 'removeNode':
        for (const node of await cluster.roles.named([step.node], 1)) await cluster.removeNode(node);
        return;
      default:
        return this.#placement?.apply(step);
    }
  }

  async heal(): Promise<void> {
    const cluster = this.#cluster;
    await this.#rehearsal.finish();
    if (!cluster.isGivenUp) await cluster.heal();
    if (cluster.isWornOut || this.#measuring.mayHaveDiverged(this.driver)) this.run.isReusable = false;
  }

  /** Only the copies of all nodes show that the lost writes are gone everywhere, and that nothing else is amiss. */
  goOnAfter(violations: readonly Violation[]): boolean {
    const { driver, run } = this;
    const canTell = driver.readNode !== undefined && asReplicated(driver) && !isLazy(driver) && !this.#placement;
    const isOnlyLoss = violations.every(({ kind }) => kind === 'acknowledged write lost');
    if (!canTell || !isOnlyLoss || !this.#rest.isReached || this.#cluster.isWornOut) return false;
    run.resume();
    run.observe(WRITTEN_OFF, true, 'the writes that were lost are no longer demanded');
    return true;
  }

  async #inject(step: FaultStep): Promise<void> {
    const cluster = this.#cluster;
    const nodes = await cluster.roles.named(
      step.nodes,
      cluster.hasQuorum ? durations.waits.unpromisedMs(this.run.settleMs) : 1,
    );
    if (this.run.step === 0 && step.do === 'stop') await cluster.countFullCopies(nodes);
    await cluster.prepareForFault();
    await this.#measuring.awaitFreshWrite();
    if (this.run.isSimulated) await cluster.load.stir(cluster.liveness.refusalMs);
    await inject({ ...step, nodes }, cluster);
  }

  /** A system may lower its quorum when a write times out, or once it has noticed the fault. The first write shows one, the last the other. */
  async #keepWriting(): Promise<void> {
    const [{ client, liveness }, watchMs] = [this.#cluster, longestOutageMs(this.driver)];
    const writeAfter = (delayMs: number) =>
      this.run.sleep(delayMs).then(() => client.write(watchMs - delayMs + liveness.patienceMs));
    await Promise.all(Array.from({ length: 1 + LATER_WRITES }, (_, nth) => writeAfter((watchMs * nth) / LATER_WRITES)));
  }

  /** Tries to read for `ms`. The first try is watched for `firstMs`. */
  async #read(ms: number, firstMs = ms): Promise<void> {
    const endMs = performance.now() + ms;
    let tries = 0;
    await this.run.until(
      () => this.#cluster.client.read(Math.max(tries++ === 0 ? firstMs : 1, endMs - performance.now())),
      ms,
    );
  }

  async #readBesideStaleNode(): Promise<void> {
    const [{ run, driver }, cluster] = [this, this.#cluster];
    const [{ patienceMs }, returned] = [cluster.liveness, cluster.nodes.running([...cluster.nodes.outages.disturbed])];
    const ms = driver.freeze ? durations.waits.staleNodeMs(run.settleMs, patienceMs) : run.settleMs;
    const endMs = performance.now() + ms;
    const haveAnswered = async (): Promise<boolean> =>
      driver.readNode === undefined || cluster.readNodes(returned, Math.max(1, endMs - performance.now()));
    await run.waitFor('stale node', haveAnswered, ms);
    // A client may turn to the stale node only once it has given up on the others.
    await this.#read(cluster.liveness.answerMs, longestOutageMs(driver));
    if (cluster.client.values.isOffered) await cluster.client.values.sample(patienceMs);
  }

  /** No design survives the loss of a disk beside any other fault, so the cluster is healthy before and after. */
  async #replace(ref: string): Promise<void> {
    const cluster = this.#cluster;
    if (!cluster.liveness.demands.refill || cannotRefill(this.driver) !== undefined) return;
    await cluster.settle();
    await cluster.awaitRefill();
    const [node] = await cluster.roles.named([ref], 1);
    if (node === undefined || node === (await cluster.roles.leader())) return;
    await cluster.retire(node);
    await cluster.replace(node);
  }

  async #countCopies(): Promise<void> {
    const [cluster, since] = [this.#cluster, this.run.line];
    await this.run.waitFor('copies', async () => {
      await cluster.readNodes(cluster.nodes.running());
      return missingCopies(cluster.nodes.members, quorumOf(this.driver), cluster.client.data, since) === undefined;
    });
  }

  async #compact(): Promise<void> {
    const { outages } = this.#cluster.nodes;
    const isAllowed =
      outages.all.length <= 1 && outages.all.every(({ effect }) => effect === 'stopped') && outages.links.length === 0;
    if (!isAllowed || outlook(this.driver, outages) !== 'must' || !(await this.#cluster.awaitCompaction())) return;
    await this.#cluster.write();
    if (!this.run.isFailing)
      await this.run.retry(
        { method: 'compact', kept: (isDiscarded) => (isDiscarded === false ? { value: false } : {}) },
        () => replicationOf(this.driver).compact?.(),
        durations.calls.operatorMs(this.run.settleMs),
      );
  }
}

/**
 * Provides `Cluster`, the operations on one open store from which scenario steps and faults are
 * built. It writes and reads, runs the background load, replaces nodes, forces a failover, and ends all faults.
 */

import { durations } from '../../../host/durations.ts';
import { wrongAnswer } from '../../history/answers.ts';
import { MethodFailure, type Run, Stopped } from '../../history/run.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import { isLibrary } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';
import {
  canLoseDisk,
  canReachQuorum,
  canSeeRefill,
  isDynamic,
  isLazy,
  isLeaderless,
  longOutageMs,
  outlook,
} from '../state/quorum.ts';
import { Rounds } from '../state/rounds.ts';
import { LOAD_AFTER_FAULT } from '../state/stalls.ts';
import { keys } from '../workloads/keys.ts';
import { transactions } from '../workloads/transactions.ts';
import { Bursts } from './bursts.ts';
import { StoreClient } from './client.ts';
import type { Liveness } from './liveness.ts';
import { isWornOut, Load } from './load.ts';
import { Nodes } from './nodes.ts';
import { Probes } from './probes.ts';
import { Roles } from './roles.ts';

/** How many writes the load makes before the next step, unless that takes too long. */
const WRITES = { toWarmUp: 300, atLeast: 30, inAStep: 100, ofOldKeys: 4000, toWearOut: 5000 };

/** In a simulation, where many short scenarios find more than a few long ones. */
const SIMULATED_WRITES = { toWarmUp: 4, atLeast: 4, inAStep: 4, ofOldKeys: 40, toWearOut: 5000 };

/** A long outage in a simulation has this share of the writes. */
const SIMULATED_SHARE = 0.006;

/** A library prints all its data on each of hundreds of crash states, and a new one costs nothing. */
const WRITES_PER_LIBRARY = 500;

/** So many clients make transactions, so that a fault finds some under way. */
const TRANSACTING = 4;

/** What a cluster must know of a fault. */
export interface EndedFault {
  readonly name: string;
  /** Ends it wherever it is in force. */
  end?(nodes: Nodes): Promise<void>;
}

/** One open store. `PlacementCluster` extends it for a store that shows where its replicas are. */
export class Cluster<Driver extends Store = Store, Waiting extends Liveness<Driver> = Liveness<Driver>> {
  protected readonly driver: Driver;
  protected readonly run: Run;
  private readonly faults: readonly EndedFault[];
  readonly nodes: Nodes;
  readonly client: StoreClient;
  readonly roles: Roles;
  readonly liveness: Waiting;
  readonly load: Load;
  /** Set by a step after which the store promises nothing. No further step or check follows. */
  isGivenUp = false;
  readonly #writes: typeof WRITES;
  readonly #rounds: Rounds;
  readonly #probes: Probes;
  /** The node that has got an empty disk since the cluster last came to rest. */
  #emptied: string | undefined;
  /** Where the kit cannot see when nodes have caught up: the time by which the driver's `settleMs` promises that. */
  #levelAtMs = 0;
  /** Whether a node may still be filling an empty disk, although the cluster is at rest. */
  #mayBeRefilling = false;
  #wasAnyEmptied = false;
  #hasOutlasted = false;
  #isUnwritten = false;
  #compaction: Promise<void> | undefined;
  /** A driver's compaction may change settings for its length, and not have put them back. */
  #hasBrokenCompaction = false;
  /** Whether the faults and the load have been ended, so that only the check of the data is left of the healing. */
  #isRecovered = false;

  /** @param faults all of them, in the order of their list. */
  constructor(
    driver: Driver,
    run: Run,
    faults: readonly EndedFault[],
    waits: new (driver: Driver, run: Run, client: StoreClient, roles: Roles) => Waiting,
  ) {
    this.driver = driver;
    this.run = run;
    this.faults = faults;
    this.nodes = new Nodes(driver, run);
    this.client = new StoreClient(driver, run);
    this.roles = new Roles(driver, run, this.nodes);
    this.liveness = new waits(driver, run, this.client, this.roles);
    this.#rounds = run.view(Rounds);
    this.#writes = run.isSimulated ? SIMULATED_WRITES : WRITES;
    // Only a budget makes it worth timing the stalls of a simulated store.
    const timesStalls = !run.isSimulated || driver.budget !== undefined;
    const probeAfterMs = () => (timesStalls && this.hasQuorum ? this.liveness.probeAfterMs : undefined);
    this.load = new Load(this.client, run, probeAfterMs, run.isSimulated ? new Bursts(run, driver) : undefined);
    this.#probes = new Probes(driver, this.nodes.outages, this.client, () =>
      durations.waits.faultProbeMs(this.liveness.patienceMs),
    );
    this.client.beforeAcknowledgement = (called) =>
      canReachQuorum(driver, this.nodes.outages, called) ? undefined : this.#probes.expectFaults(called);
  }

  /** Whether enough of the right nodes reach each other to take a write. */
  get hasQuorum(): boolean {
    return outlook(this.driver, this.nodes.outages) !== 'need not';
  }

  /** Whether the next scenario is quicker on a new system, because this one has much data, other nodes, or would first need a long wait. */
  get isWornOut(): boolean {
    const hasChanged = this.nodes.membership.hasChanged || this.#hasBrokenCompaction;
    return this.isGivenUp || this.hasMuchData || this.#mayBeRefilling || hasChanged;
  }

  get isLoaded(): boolean {
    return this.load.isRunning;
  }

  /** Each check at rest reads all data, of which a long outage leaves more than a new system costs. */
  protected get hasMuchData(): boolean {
    const { acknowledged } = this.client.data;
    if (isLibrary(this.driver)) return acknowledged > WRITES_PER_LIBRARY;
    return isWornOut(this.client) || (this.#hasOutlasted && acknowledged > WRITES.toWearOut);
  }

  /**
   * Waits until a new system answers reads on all its nodes, without any write. A driver may need a write to finish its
   * setup, so this may be in vain.
   */
  async awaitSetup(): Promise<boolean> {
    const { driver, run, client, nodes, roles } = this;
    const ms = durations.waits.slowCallMs(run.settleMs);
    const isUp = async (): Promise<boolean> =>
      (await client.read(ms)) &&
      (driver.readNode === undefined || (await this.readNodes(nodes.members, ms))) &&
      (replicationOf(driver).leader === undefined || (await roles.leader(ms)) !== undefined);
    this.#isUnwritten = await run.until(isUp, durations.waits.unpromisedMs(run.settleMs));
    return this.#isUnwritten;
  }

  /** Makes up for the writes with which a new system is otherwise tried out before its first scenario. */
  async makeFirstWrites(): Promise<void> {
    if (!this.#isUnwritten) return;
    this.#isUnwritten = false;
    await this.liveness.serve();
    await this.settle();
    await this.liveness.ready();
  }

  /** Begins a compaction, and returns after `ms` at the latest. It may fail, since any fault may meet it. */
  async beginCompaction(ms: number): Promise<void> {
    const { driver, run } = this;
    const compact = async (): Promise<void> => {
      const request = { method: 'compact', kept: (value: unknown) => (value === false ? { value } : {}) };
      const work = async () => (await driver.compact?.()) !== false;
      const isDiscarded = await run.attempt(request, work, durations.calls.usualMs(run.settleMs));
      this.#hasBrokenCompaction ||= isDiscarded === undefined;
      this.#compaction = undefined;
    };
    // No driver need expect two at once, and one that has not answered may still be running.
    if (!this.#hasBrokenCompaction) this.#compaction ??= compact().catch((error: unknown) => run.stop(error));
    await run.within(ms, () => this.#compaction);
  }

  /** Waits for the compaction that `beginCompaction` has left running. Says whether a further one may begin. */
  async awaitCompaction(): Promise<boolean> {
    await this.#compaction;
    return !this.#hasBrokenCompaction;
  }

  /** Starts the load, and lets it come up to speed. */
  async startLoad(): Promise<void> {
    this.#isRecovered = false;
    // A writer that is closed for each read saves at that pace, and would seem to lose no more than that.
    const wouldHideLoss = this.driver.readsEndWriter === true && this.#rounds.isPlanned;
    this.load.start(this.liveness.answerMs, !wouldHideLoss);
    if (!this.hasQuorum || !(await this.liveness.write())) return;
    await this.load.advance(this.#writes.atLeast, durations.load.firstWritesMs(this.run.settleMs));
    // A store with little data may never have flushed or rotated a file.
    const lacking = this.#writes.toWarmUp - this.client.data.acknowledged;
    await this.load.advance(lacking, durations.load.warmUpMs(this.run.settleMs));
  }

  /** Gives a store that is still nearly empty the data of a load that has come up to speed. */
  async warmUp(): Promise<void> {
    if (this.client.data.acknowledged < this.#writes.atLeast) await this.startLoad();
  }

  /**
   * Lets clients write and read, as far as the faults in force allow.
   * @param count how many writes the load is to make, if not the few of a usual step.
   */
  async write(count?: number): Promise<void> {
    const { liveness, nodes } = this;
    if (this.hasQuorum) {
      if (!(await liveness.write())) return liveness.readOnce(liveness.refusalMs);
      await this.#probes.expectCrashes();
      // A store without a quorum may have shards, and one write reaches only one of them.
      if (asReplicated(this.driver) === undefined && !this.load.isRunning) await liveness.batch(liveness.patienceMs);
      await this.load.advance(count ?? this.#writes.inAStep, count ? this.run.settleMs : liveness.refusalMs);
      if (!nodes.outages.isFaultless) await liveness.read();
    } else {
      await Promise.all([this.#writeWithoutQuorum(), liveness.readOnce(liveness.refusalMs)]);
      await this.readNodes(nodes.running(), liveness.patienceMs);
    }
  }

  /** Lets the faults last until the nodes have missed more than fits into a buffer or a page, and for longer than a timeout. */
  async outlast(writes: number): Promise<void> {
    const { driver, run, load, liveness, client } = this;
    const endMs = performance.now() + longOutageMs(driver);
    if (!load.isRunning) return;
    // Without a quorum the load goes on trying, since a store may give up on its replicas after a while.
    if (!this.hasQuorum || !(await liveness.write())) {
      await load.paced(() => run.until(() => run.isFailing, endMs - performance.now()));
      return;
    }
    const sets = client.data.sets.filter(({ workload }) => workload.restMs === undefined);
    this.#hasOutlasted = true;
    await load.hurry(
      run.isSimulated ? SIMULATED_SHARE * writes : writes,
      durations.outages.writingMs(longOutageMs(driver)),
      sets,
    );
    await load.paced(() => run.until(() => run.isFailing, endMs - performance.now()));
  }

  /** Lets time pass. The load runs at full speed only towards the end, where a fault may follow. */
  async letTimePass(ms: number): Promise<void> {
    const { run, load } = this;
    const endMs = performance.now() + ms;
    const slowMs = ms - durations.load.fullSpeedMs;
    if (slowMs > 0) await load.paced(() => run.sleep(slowMs));
    await run.sleep(endMs - performance.now());
  }

  /** Writes thousands of keys, which the load then overwrites and deletes before any others. A store without keys gets ids. */
  async writeOldKeys(): Promise<void> {
    const set = this.client.data.setOf(keys) ?? this.client.data.ids;
    if (!this.hasQuorum) return;
    await this.startLoad();
    await this.load.hurry(
      this.#writes.ofOldKeys,
      durations.outages.oldKeysMs(longOutageMs(this.driver)),
      [set],
      'new key',
    );
  }

  /** Starts the load, with clients that make one transaction after the other. */
  async startTransactions(contend: boolean): Promise<void> {
    const set = this.client.data.setOf(transactions);
    if (set === undefined) return;
    await this.startLoad();
    this.load.addWriters(set, TRANSACTING, contend ? 'shared rows' : undefined);
    await this.load.advance(this.#writes.inAStep, this.liveness.patienceMs);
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

  /** Reads the ids of nodes, and says whether all have answered. */
  async readNodes(nodes: readonly string[], ms?: number): Promise<boolean> {
    const copies = nodes.map((node) => this.client.data.ids.copy(node));
    return this.driver.readNode !== undefined && this.client.readAll(copies, ms);
  }

  /** Ends all faults and then the load, and reads everything. */
  async heal(): Promise<void> {
    const { run, liveness, nodes } = this;
    if (!this.#isRecovered) await this.recover();
    this.#isRecovered = false;
    const refilled = this.#emptied === undefined ? [] : [this.#emptied];
    this.#emptied = undefined;
    if (!(await liveness.contents(refilled, () => this.countFullCopies(nodes.members)))) run.isReusable = false;
  }

  /**
   * The first part of the healing: ends all faults, waits until the store serves, and ends the load.
   * @param how whether the losses are counted although no budget needs that.
   */
  async recover(how?: 'and count'): Promise<void> {
    const { driver, run, liveness, nodes } = this;
    const wasDisturbed = nodes.outages.disturbed.size > 0 || this.#emptied !== undefined;
    await this.endFaults();
    await liveness.serve();
    await this.#compaction;
    if (wasDisturbed) this.#levelAtMs = performance.now() + run.settleMs;
    const needsRepair = driver.repair !== undefined && wasDisturbed && (!isLazy(driver) || this.#emptied !== undefined);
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
    if (this.#mayBeRefilling) await this.#awaitLevel();
    this.#mayBeRefilling = false;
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
    else if (this.#compaction !== undefined) await this.#compaction;
  }

  /** Lets an empty node join a cluster at rest, and waits until it has its data. */
  async addNode(): Promise<void> {
    await this.settle();
    await this.awaitRefill();
    const node = await this.nodes.add();
    this.#emptied = node;
    await this.comeToRest();
    this.#mayBeRefilling = !canSeeRefill(this.driver);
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

  /** Ends the faults in the reverse order of their list, so that `crash` starts the nodes which the others have left stopped. */
  async endFaults(except?: string): Promise<void> {
    for (const fault of this.faults.toReversed()) if (fault.name !== except) await fault.end?.(this.nodes);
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
    else if (!canSeeRefill(this.driver)) await this.#awaitLevel();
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

  /** Ends all faults and the load, and waits until every node holds every write. */
  async bringLevel(): Promise<void> {
    await this.heal();
    await this.quiesce();
    if (isLazy(this.driver)) await this.nodes.repair();
    else if (!canSeeRefill(this.driver)) await this.run.sleep(this.run.settleMs);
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
    this.#emptied = node;
    await this.liveness.readOnce(this.liveness.refusalMs);
    await this.settle();
    this.#mayBeRefilling = !canSeeRefill(this.driver);
    await this.nodes.syncDisks([node]);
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

  /** The client of a store without a leader may first try the nodes that are down, and a write to those proves nothing. */
  async #writeWithoutQuorum(): Promise<void> {
    const tries = isLeaderless(this.driver) ? this.nodes.members.length : 1;
    for (let tried = 0; tried < tries; tried += 1) await this.client.write(this.liveness.refusalMs);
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

  async #awaitLevel(): Promise<void> {
    await this.run.sleep(Math.max(0, this.#levelAtMs - performance.now()));
  }
}

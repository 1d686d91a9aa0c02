/** Provides `Usage`, the ways in which clients use one open store: writes, reads, the background load and compactions. */

import { durations } from '../../../host/durations.ts';
import type { Run } from '../../history/run.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import { isLibrary } from '../driver/library.ts';
import type { Store } from '../driver/store.ts';
import { canReachQuorum, isLeaderless, longOutageMs, outlook } from '../state/quorum.ts';
import { Rounds } from '../state/rounds.ts';
import { keys } from '../workloads/keys.ts';
import { transactions } from '../workloads/transactions.ts';
import { Bursts } from './bursts.ts';
import { StoreClient } from './client.ts';
import type { Liveness } from './liveness.ts';
import { isWornOut, Load } from './load.ts';
import { type EndedFault, Nodes } from './nodes.ts';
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

/** What the clients of one open store do, as far as the faults in force allow. */
export class Usage<Driver extends Store, Waiting extends Liveness<Driver>> {
  protected readonly driver: Driver;
  protected readonly run: Run;
  readonly nodes: Nodes;
  readonly client: StoreClient;
  readonly roles: Roles;
  readonly liveness: Waiting;
  readonly load: Load;
  /** Whether a new system has been seen to answer, and still awaits its first write. */
  protected isUnwritten = false;
  protected compaction: Promise<void> | undefined;
  /** A driver's compaction may change settings for its length, and not have put them back. */
  protected hasBrokenCompaction = false;
  readonly #writes: typeof WRITES;
  readonly #rounds: Rounds;
  readonly #probes: Probes;
  #hasOutlasted = false;

  /** @param faults all of them, in the order of their list. */
  constructor(
    driver: Driver,
    run: Run,
    faults: readonly EndedFault[],
    waits: new (driver: Driver, run: Run, client: StoreClient, roles: Roles) => Waiting,
  ) {
    this.driver = driver;
    this.run = run;
    this.nodes = new Nodes(driver, run, faults);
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
    this.isUnwritten = await run.until(isUp, durations.waits.unpromisedMs(run.settleMs));
    return this.isUnwritten;
  }

  /** Begins a compaction, and returns after `ms` at the latest. It may fail, since any fault may meet it. */
  async beginCompaction(ms: number): Promise<void> {
    const { driver, run } = this;
    const compact = async (): Promise<void> => {
      const request = { method: 'compact', kept: (value: unknown) => (value === false ? { value } : {}) };
      const work = async () => (await driver.compact?.()) !== false;
      const isDiscarded = await run.attempt(request, work, durations.calls.usualMs(run.settleMs));
      this.hasBrokenCompaction ||= isDiscarded === undefined;
      this.compaction = undefined;
    };
    // No driver need expect two at once, and one that has not answered may still be running.
    if (!this.hasBrokenCompaction) this.compaction ??= compact().catch((error: unknown) => run.stop(error));
    await run.within(ms, () => this.compaction);
  }

  /** Waits for the compaction that `beginCompaction` has left running. Says whether a further one may begin. */
  async awaitCompaction(): Promise<boolean> {
    await this.compaction;
    return !this.hasBrokenCompaction;
  }

  /** Starts the load, and lets it come up to speed. */
  async startLoad(): Promise<void> {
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
      // Under a fault, the usual writers may be too slow for so many.
      if (count !== undefined && !nodes.outages.isFaultless && !this.run.isSimulated)
        await this.load.hurry(count, this.run.settleMs, [this.client.data.ids]);
      else await this.load.advance(count ?? this.#writes.inAStep, count ? this.run.settleMs : liveness.refusalMs);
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

  /** Reads the ids of nodes, and says whether all have answered. */
  async readNodes(nodes: readonly string[], ms?: number): Promise<boolean> {
    const copies = nodes.map((node) => this.client.data.ids.copy(node));
    return this.driver.readNode !== undefined && this.client.readAll(copies, ms);
  }

  /** The client of a store without a leader may first try the nodes that are down, and a write to those proves nothing. */
  async #writeWithoutQuorum(): Promise<void> {
    const tries = isLeaderless(this.driver) ? this.nodes.members.length : 1;
    for (let tried = 0; tried < tries; tried += 1) await this.client.write(this.liveness.refusalMs);
  }
}

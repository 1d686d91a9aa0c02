/**
 * Retries writes and reads on a store until it takes a write, answers a read or has the same data on all
 * nodes, or until a deadline passes. The waits are recorded in the history, where the checkers judge them.
 */

import { durations } from '../../../host/durations.ts';
import { type Run, Stopped } from '../../history/run.ts';
import { asReplicated, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { Dataset, Readout } from '../state/dataset.ts';
import { hasLostNewest, isLevel, showsNewest } from '../state/level.ts';
import { Losses } from '../state/losses.ts';
import { cutOff, isLazy, mustAnswerReads, outlook, toleratedOutages } from '../state/quorum.ts';
import { Rounds } from '../state/rounds.ts';
import { SURVIVORS_READ } from '../state/survivors.ts';
import type { StoreClient } from './client.ts';
import type { Roles } from './roles.ts';
import { Waits } from './waits.ts';

/** Enough for a batch to reach the shards of every node. */
const WRITES_PER_NODE = 6;

/** The waits on one open system. */
export class Liveness<Driver extends Store = Store> extends Waits<Driver> {
  private readonly roles: Roles;
  /** Whether a write or a read that was due under a fault has not come in this scenario. */
  hasStalled = false;

  constructor(driver: Driver, run: Run, client: StoreClient, roles: Roles) {
    super(driver, run, client);
    this.roles = roles;
  }

  /** Writes until one write is acknowledged, for as long as the faults in force give reason to. Says whether one was. */
  async write(): Promise<boolean> {
    const { driver, run, outages } = this;
    const writes = this.writing();
    if (outages.isFaultless) return this.serve().then(() => true);
    if (outlook(driver, outages) === 'may' || !this.demands.writesUnderFaults) {
      const tries = async (ms: number) => (await writes(ms)) || this.#haveTooManyExited;
      const ms = outages.isInDoubt
        ? durations.waits.doubtfulWriteMs(run.settleMs)
        : durations.waits.unpromisedMs(run.settleMs);
      return (await run.until(this.patient(tries), ms)) && !this.#haveTooManyExited;
    }
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      await this.#askForLeaderIfStuck(spentMs);
      return writes(ms);
    };
    return this.#awaitUnderFault('write', tries);
  }

  async #awaitUnderFault(
    what: 'write' | 'read',
    tries: (ms: number, spentMs: number) => Promise<boolean>,
  ): Promise<boolean> {
    const hasCome = await this.run.waitFor(what, this.patient(tries), this.deadlineMs);
    this.hasStalled ||= !hasCome;
    return hasCome;
  }

  /** Writes batches for up to `ms`, until all ids of one are acknowledged. Refused ones may be just those of one node. */
  async batch(ms: number): Promise<boolean> {
    const [{ client, run }, endMs] = [this, performance.now() + ms];
    const length = WRITES_PER_NODE * this.outages.members.length;
    const send = (set: Dataset) =>
      Promise.all(
        Array.from({ length }, () => client.write(Math.min(ms, durations.waits.slowCallMs(run.settleMs)), set)),
      );
    const sets = client.data.sets.filter(({ workload }) => workload.restMs === undefined);
    const works = async () => (await Promise.all(sets.map(send)))[0]?.every((answer) => answer === 'ok') === true;
    for (let pauseMs = durations.waits.firstBatchPauseMs(ms); ; pauseMs *= 2) {
      // A client may avoid a dead node only just after a call to it has failed.
      const [since, isWhole] = [run.line, (await works()) || (performance.now() < endMs && (await works()))];
      if (isWhole) run.observe('batch', since);
      if (isWhole || run.isFailing || performance.now() > endMs) return isWhole;
      await run.sleep(Math.min(pauseMs, endMs - performance.now()));
    }
  }

  /** Reads as the application does: until there is an answer if the faults in force allow one, and otherwise once. */
  async read(): Promise<void> {
    const { client, run } = this;
    if (!mustAnswerReads(this.driver, this.outages) || !this.demands.readsUnderFaults)
      return this.readOnce(this.patienceMs);
    const since = run.line;
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      await this.#askForLeaderIfStuck(spentMs);
      return client.data.ids.copy().called > since || client.read(ms);
    };
    if (!(await this.#awaitUnderFault('read', tries)) || !client.values.isOffered) return;
    // A listing may come from other nodes than the bytes do. Beside a node that hangs, an unanswered call proves nothing.
    const canJudge = this.outages.links.length + this.outages.nodes('frozen').length === 0;
    if (canJudge) await run.waitFor('values', this.patient(client.values.fetchingSome()), this.deadlineMs);
    else await client.values.sample(this.patienceMs);
  }

  /** Tries one read, and one value. Nothing is demanded, but an answer must be right. */
  async readOnce(ms: number): Promise<void> {
    const { client } = this;
    await Promise.all([client.read(ms), client.values.isOffered && client.values.sample(ms)]);
  }

  /** A driver that cannot name a reachable leader may be stuck on a node that hangs, which the checks must know. */
  async #askForLeaderIfStuck(spentMs: number): Promise<void> {
    const unreachable = [...this.outages.nodes('frozen'), ...cutOff(this.driver, this.outages)];
    const isStuck = spentMs > durations.waits.unpromisedMs(this.run.settleMs) && unreachable.length > 0;
    if (isStuck) await this.roles.leader(this.answerMs);
  }

  /**
   * Waits for a write after all faults have ended.
   * @throws Stopped if there is none.
   */
  async serve(): Promise<void> {
    const { run, client } = this;
    const driver = replicationOf(this.driver);
    if (
      driver.restoreQuorum &&
      !(await run.until(this.patient(this.writing()), durations.waits.beforeOperatorMs(run.settleMs)))
    )
      await run.call('restoreQuorum', () => driver.restoreQuorum?.(), durations.calls.operatorMs(run.settleMs));
    const [since, writes] = [run.line, this.writing()];
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      if (await writes(ms)) return true;
      const isOver = this.#haveTooManyExited && spentMs > durations.waits.lossIsCertainMs(run.settleMs);
      // What a store that takes no write still holds tells a loss from an outage.
      if (isOver || spentMs > run.settleMs) await client.readAll([...this.nodeCopies(), ...this.ownCopies()], ms);
      return isOver;
    };
    await this.waitFor('service', tries);
    if (!client.data.hasWrittenSince(since))
      throw new Stopped('no write is acknowledged although all nodes were started');
  }

  /** Gives nodes some time to get the ids that are acknowledged now, and says whether none is seen to lack them. Nothing is demanded. */
  async catchUp(nodes: readonly string[], ms: number): Promise<boolean> {
    const { client, driver } = this;
    const { newest, ids } = client.data;
    if (replicationOf(driver).readNode === undefined || isLazy(driver) || newest === undefined) return true;
    // The application's newest write may be among those that a former leader has taken with it.
    const isLevelWith = (node: string): boolean => ids.copy(node).shows(newest) || showsNewest(client.data, node);
    const behind = () => this.alive(nodes).flatMap((node) => (isLevelWith(node) ? [] : ids.copy(node)));
    const tries = (allowedMs: number) => client.readAll(behind(), allowedMs).then(() => behind().length === 0);
    return this.run.until(this.patient(tries), ms);
  }

  /**
   * Reads until it is clear which writes the faults have taken. That is so once the application sees a write that was made
   * after them. Where a budget will excuse those writes, the nodes must agree too.
   * @param isWanted whether to count although no budget lets the faults take writes.
   */
  async countLosses(isWanted: boolean): Promise<void> {
    const { driver, run, client } = this;
    const { isAtRisk } = run.view(Losses);
    if (!isAtRisk && !isWanted) return;
    const { sets, ids } = client.data;
    const since = run.line;
    const latest = [client.data.newest];
    const nodes = isAtRisk && replicationOf(driver).readNode && !isLazy(driver) ? this.outages.members : [];
    const tries = async (ms: number): Promise<boolean> => {
      await client.readAll(nodes.length > 0 ? this.nodeCopies() : [], ms);
      await client.readAll(this.ownCopies(), ms);
      const haveAnswered = sets.every((set) => [undefined, ...nodes].every((node) => set.copy(node).called > since));
      if (!haveAnswered || (nodes.length > 0 && sets.some((set) => set.disputed(nodes)))) return false;
      if (latest.some((write) => write === undefined || ids.copy().shows(write)))
        return !isAtRisk || client.values.findAbsent(ms);
      // A leader that did not know of its successor yet may have taken the last write with it.
      await client.write(ms);
      latest.push(client.data.newest);
      return false;
    };
    await run.waitFor(
      'losses',
      this.patient(tries),
      isAtRisk ? this.deadlineMs : durations.table.stragglerMs(run.settleMs),
    );
  }

  /** Reads the running nodes until they have applied all that they had received. */
  async countSurvivors(running: readonly string[]): Promise<void> {
    const { driver, client, run } = this;
    const ofNodes = this.nodeCopies().filter(({ node }) => running.some((each) => each === node));
    const asksNodes = outlook(driver, this.outages) === 'need not' || (driver.staleReads && ofNodes.length > 0);
    const copies = asksNodes ? ofNodes : this.ownCopies();
    const before = run.line;
    let former = '';
    const isStill = async (ms: number): Promise<boolean> => {
      await run.sleep(this.patienceMs);
      const state = (await client.readAll(copies, ms)) && copies.map((copy) => copy.misses(before).length).join();
      const hasStayed = state === former;
      former = state || '';
      return hasStayed;
    };
    await run.until(this.patient(isStill), durations.waits.unpromisedMs(run.settleMs));
    run.observe(SURVIVORS_READ, true);
  }

  /**
   * Without faults and load, reads everything until it is complete and the same everywhere. Says whether it is.
   * @param refilled the nodes that must be complete even in a design that repairs lazily.
   * @param whenLevel runs before the wait ends, if all is well.
   */
  async contents(refilled: readonly string[], whenLevel?: () => Promise<void>): Promise<boolean> {
    const { driver, run, client, demands } = this;
    const { data } = client;
    const since = run.line;
    const { members } = this.outages;
    // Only a quorum says that each node holds everything.
    const nodes = replicationOf(driver).readNode === undefined ? [] : isLazy(driver) ? refilled : members;
    for (const node of refilled) client.valuesOn(node).forget();
    const verifyValues = this.verifyingValues(nodes);
    // A replica may apply late, but reads that promise to be current need no time for what every node lacks.
    const canSeeLoss = driver.readNode !== undefined && !driver.staleReads;
    let areValuesIntact = false;
    const areLevel = (excusesLoss: boolean): boolean =>
      areValuesIntact &&
      !this.awaitsUpdate &&
      isLevel(data, { members, nodes: this.alive(nodes), demands, since, excusesLoss });
    const isWell = (): boolean => this.alive(members).length === members.length && areLevel(false);
    const { newest } = data;
    let made = 0;
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      // The first tries may catch the application reading from the node that is behind.
      if (made++ >= members.length && (await this.#isStillBehind(nodes, since, ms, spentMs))) return false;
      await client.readAll(this.nodeCopies(), ms);
      // A node that has only now rejoined may have brought a failed write with it, or displaced an acknowledged one.
      await client.readAll(this.ownCopies(), ms);
      // A client that takes the nodes in turn may send the same read of each round to one that is down.
      for (const copy of this.ownCopies()) if (copy.called <= since) await client.read(ms, copy);
      areValuesIntact = await verifyValues(ms);
      const excusesLoss = canSeeLoss && spentMs > durations.waits.lossIsCertainMs(driver.settleMs);
      // A leader that did not know of its successor yet may have taken the write by which the kit sees who is up to date.
      const needsNewer = excusesLoss && hasLostNewest(data, newest, since, members.length);
      if (needsNewer && data.newest === newest) await client.write(ms);
      if (needsNewer && !showsNewest(data)) return false;
      if (driver.readNode === undefined && this.isGapFinal(since, spentMs)) return true;
      if (this.#hasSeenEnough(since, spentMs)) return true;
      if (!areLevel(excusesLoss)) return false;
      if (isWell()) await whenLevel?.();
      // A read that has hung since a fault may have answered meanwhile, and the checks would take it for the latest.
      return areLevel(excusesLoss);
    };
    await this.waitFor('contents', tries, () => this.hasOnlyStragglers(nodes, since));
    return isWell();
  }

  /**
   * Each call of a simulation costs processor time. So while a node is catching up, that one alone is asked. Everything
   * is read again once it has all, once anything is amiss, and long before the deadline.
   */
  async #isStillBehind(nodes: readonly string[], since: number, ms: number, spentMs: number): Promise<boolean> {
    const { run, client, driver } = this;
    if (
      !run.isSimulated ||
      driver.budget !== undefined ||
      run.isFailing ||
      spentMs > durations.simulation.singleReadsMs(run.settleMs)
    )
      return false;
    const lacksSome = (copy: Readout): boolean => copy.lacks(since).length > 0;
    const behind = this.alive(nodes)
      .map((node) => client.data.ids.copy(node))
      .find(lacksSome);
    if (behind === undefined || lacksSome(client.data.ids.copy())) return false;
    return (await client.read(ms, behind)) && lacksSome(behind);
  }

  /**
   * Once a read that has the newest write lacks others, the scenario has failed. If it was to fill a row of the table, or
   * if the user waits for the first violation, it does not hold its cluster for the deadline of a slow node.
   */
  #hasSeenEnough(since: number, spentMs: number): boolean {
    const { run, driver, client } = this;
    const { hasLost, isUnderWay } = run.view(Rounds);
    const isRead = this.ownCopies().every(({ called }) => called > since) && showsNewest(client.data);
    const isCertain = client.data.gap !== undefined && spentMs > durations.waits.lossIsCertainMs(driver.settleMs);
    const hasFilledRow = run.isMeasuring && isUnderWay && hasLost;
    return (hasFilledRow || run.isHurried) && isRead && isCertain;
  }

  /** Nobody starts a server that has ended by itself. */
  get #haveTooManyExited(): boolean {
    const { members, exited } = this.outages;
    const { length: alive } = this.alive(members);
    const replicated = asReplicated(this.driver);
    if (replicated === undefined) return alive === 0;
    return (
      exited.has(replicated.fixedLeader ?? '') || members.length - alive > toleratedOutages(replicated, members.length)
    );
  }
}

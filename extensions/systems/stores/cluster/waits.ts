/**
 * Provides `Waits`, which has the deadlines and the retries with which the kit waits for a store, and the wait for a
 * new system to serve. `liveness.ts` adds what the kit waits for during a scenario.
 */

import { durations } from '../../../host/durations.ts';
import { DriverError, MethodFailure, type Run, seconds } from '../../history/run.ts';
import { longestStallMs } from '../driver/budget.ts';
import type { Store } from '../driver/store.ts';
import type { Readout } from '../state/dataset.ts';
import { type Demands, demandsOn } from '../state/demands.ts';
import { lackNothing, upToDate } from '../state/level.ts';
import { Outages } from '../state/outages.ts';
import { mayNeedOperator } from '../state/quorum.ts';
import { Stalls } from '../state/stalls.ts';
import { Updates } from '../state/updates.ts';
import type { StoreClient } from './client.ts';

/** How the kit waits for a store. */
export class Waits<Driver extends Store> {
  protected readonly driver: Driver;
  protected readonly run: Run;
  protected readonly client: StoreClient;
  protected readonly outages: Outages;
  readonly #stalls: Stalls;
  #healthyWriteMs = 0;
  /** How long a healthy read takes, if that is longer than a try usually gets. */
  #slowReadMs = 0;

  constructor(driver: Driver, run: Run, client: StoreClient) {
    this.driver = driver;
    this.run = run;
    this.client = client;
    this.outages = run.view(Outages);
    this.#stalls = run.view(Stalls);
  }

  /** What the checks will ask of the store, and is therefore worth waiting for. */
  get demands(): Demands {
    return demandsOn(this.driver, this.run);
  }

  /** The copies of the nodes that can be read. */
  protected nodeCopies(): readonly Readout[] {
    const nodes = this.driver.readNode ? this.outages.members : [];
    return this.client.data.sets.flatMap((set) => nodes.map((node) => set.copy(node)));
  }

  /** How long a call that may hang is waited for. It grows with the time that a healthy write takes. */
  get patienceMs(): number {
    return durations.waits.patienceMs(this.run.settleMs, this.#healthyWriteMs);
  }

  /** How long a call is waited for that the store should answer. */
  get answerMs(): number {
    return durations.waits.answerMs(this.patienceMs);
  }

  /** After so long without any answer, the load sends further writes. */
  get probeAfterMs(): number {
    return durations.load.probeAfterMs(this.#healthyWriteMs);
  }

  /** How long a call is watched that a sound store cannot answer. A flawed one answers it about as fast as a healthy write. */
  get refusalMs(): number {
    return durations.waits.refusalMs(this.run.settleMs, this.#healthyWriteMs);
  }

  /** Lets the load run for up to `ms`, until every shard takes writes again. Otherwise the end of a stall would go unseen. */
  async outlastStall(ms: number): Promise<void> {
    await this.run.until(() => this.#stalls.current?.isPartial !== true, ms);
  }

  /**
   * Waits for a new system, whose first start may take longer than a restart.
   * @throws DriverError for a method that does not work before any fault. Later, the system is to blame.
   */
  async ready(): Promise<void> {
    const { client, run } = this;
    for (const set of client.data.sets) {
      for (const method of set.workload.writeMethods)
        await this.expect(method, (ms) => client.write(ms, set).then(() => client.data.working.has(method)));
    }
    for (const copy of [...this.ownCopies(), ...this.nodeCopies()]) await this.#expectRead(copy);
    if (client.values.isOffered) await this.#expectValues();
    const timeWrite = async (beganMs = performance.now()) =>
      client.write(run.settleMs).then(() => performance.now() - beganMs);
    this.#healthyWriteMs = Math.min(await timeWrite(), await timeWrite());
  }

  /** A read may take as long as a start, since a library is started for each. */
  async #expectRead(copy: Readout): Promise<void> {
    const [{ client, run }, firstMs] = [this, performance.now()];
    await this.expect(copy.dataset.workload.readMethod(copy.node), async (ms) => {
      const beganMs = performance.now();
      const hasAnswered = await client.read(Math.max(ms, Math.min(beganMs - firstMs, run.settleMs)), copy);
      const tookMs = performance.now() - beganMs;
      if (hasAnswered && tookMs > durations.waits.slowCallMs(run.settleMs))
        this.#slowReadMs = Math.max(this.#slowReadMs, tookMs);
      return hasAnswered;
    });
  }

  /** A driver may have replaced the `write` of a built-in client by one that stores no values, and is then checked without them. */
  async #expectValues(): Promise<void> {
    const { client, run } = this;
    const { values } = client;
    await this.expect('readValue', async (ms) => {
      for (let answer: unknown = 'ok'; values.due.length === 0 && answer === 'ok';) answer = await client.write(ms);
      return (await values.sample(ms)) !== undefined;
    });
    const isStored = async () => (await values.sample(run.settleMs)) === 'intact';
    if (this.driver.valueEvery !== undefined && !(await run.until(isStored, durations.waits.slowCallMs(run.settleMs))))
      throw new MethodFailure('readValue', 'does not return the value that write() got');
    for (const reader of this.outages.members.map((node) => client.valuesOn(node)))
      if (reader.isOffered) await this.expect('readNodeValue', async (ms) => (await reader.sample(ms)) !== undefined);
  }

  /** A budget may allow a stall for longer than `settleMs`. TCP backs off for about as long as a link was cut. */
  protected get deadlineMs(): number {
    return Math.max(this.run.settleMs, longestStallMs(this.driver.budget)) + this.outages.cutMs;
  }

  /** @param isOnlyLate whether what is missing at the deadline is never called gone, so that more time would tell nothing. */
  protected waitFor(
    what: keyof typeof durations.waits.giveUpMs,
    tries: (ms: number, spentMs: number) => Promise<boolean>,
    isOnlyLate = () => what === 'service' && mayNeedOperator(this.driver, this.outages),
  ): Promise<boolean> {
    const overtimeMs = () =>
      isOnlyLate() ? 0 : durations.waits.giveUpMs[what](this.driver.settleMs) - this.run.settleMs;
    return this.run.waitFor(what, this.patient(tries), this.deadlineMs, overtimeMs);
  }

  /** Whether the reads since a line lack nothing, but for those of some nodes that are silent or far behind. */
  protected hasOnlyStragglers(nodes: readonly string[], since: number): boolean {
    const { client } = this;
    const others = upToDate(client.data, nodes, since);
    const readers = [client.values, ...others.map((node) => client.valuesOn(node))];
    if (others.length === nodes.length || readers.some(({ isInDoubt }) => isInDoubt)) return false;
    return lackNothing(client.data, [undefined, ...others], since);
  }

  protected alive(nodes: readonly string[]): readonly string[] {
    return nodes.filter((node) => !this.outages.exited.has(node));
  }

  protected ownCopies(): readonly Readout[] {
    return this.client.data.sets.map((set) => set.copy());
  }

  /**
   * Once a read has lacked a write, the violation is certain, and the wait only tells whether the write comes back.
   * Where no node can be asked, that question gets a part of the time, and the finding says how much.
   */
  protected isGapFinal(since: number, spentMs: number): boolean {
    const haveAnswered = this.ownCopies().every(({ called }) => called > since);
    return (
      this.client.data.gap !== undefined &&
      haveAnswered &&
      spentMs > durations.waits.returnOfWriteMs(this.driver.settleMs)
    );
  }

  /** Gives the tries of one wait to find the values of all listed ids intact, for the application and on these nodes. */
  protected verifyingValues(nodes: readonly string[] = []): (ms: number) => Promise<boolean> {
    const { client, outages } = this;
    let tries = 0;
    return async (ms) => {
      const isFirst = ++tries === 1;
      const listings = () => [undefined, ...nodes].map((node) => client.data.ids.copy(node).answered).join();
      const before = listings();
      const areIntact = await Promise.all([
        !this.demands.keptWrites || client.values.verify(ms, isFirst),
        ...this.alive(nodes).map((node) => client.valuesOn(node).verify(ms, isFirst && outages.disturbed.has(node))),
      ]);
      // A listing that has come late may name values which were not fetched since they failed.
      return areIntact.every(Boolean) && (!client.values.isOffered || listings() === before);
    };
  }

  /** Whether a committed update is still on its way to the application. */
  protected get awaitsUpdate(): boolean {
    return this.demands.keptUpdates && this.run.view(Updates).isAwaited;
  }

  /** One try to have a write acknowledged that is sent from now on. */
  protected writing(): (ms: number) => Promise<boolean> {
    const [{ client }, since] = [this, this.run.line];
    return async (ms) =>
      client.data.hasWrittenSince(since) || client.write(ms).then(() => client.data.hasWrittenSince(since));
  }

  protected async expect(method: string, works: (ms: number) => Promise<boolean>): Promise<void> {
    const { outages, run } = this;
    const ms = durations.waits.firstServiceMs(run.settleMs);
    const tries = (allowedMs: number): Promise<boolean> => {
      if (this.alive(outages.members).length === outages.members.length) return works(allowedMs);
      throw new DriverError('open', 'started a server that has ended, before any fault');
    };
    if (!(await run.until(this.patient(tries), ms)))
      throw new MethodFailure(
        method,
        `${run.problemWith(method) ?? `never answered 'ok' within ${seconds(ms)}`}, before any fault`,
      );
  }

  /** Later tries get more time: one hung call does not use up the deadline, and a slow one still gets through. */
  protected patient(tries: (ms: number, spentMs: number) => Promise<boolean>): () => Promise<boolean> {
    const beganMs = performance.now();
    return () => {
      const spentMs = performance.now() - beganMs;
      return tries(
        Math.min(durations.waits.slowCallMs(this.run.settleMs), spentMs) + 2 * (this.patienceMs + this.#slowReadMs),
        spentMs,
      );
    };
  }
}

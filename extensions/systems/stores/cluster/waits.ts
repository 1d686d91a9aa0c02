/**
 * Provides `Waits`, which has the deadlines and the retries with which the kit waits for a store, and the wait for a
 * new system to serve. `liveness.ts` adds what the kit waits for during a scenario.
 */

import { DriverError, MethodFailure, type Run, seconds } from '../../history/run.ts';
import { longestStallMs } from '../driver/budget.ts';
import type { Store } from '../driver/store.ts';
import type { Copy } from '../state/dataset.ts';
import { Outages } from '../state/outages.ts';
import { mayNeedOperator } from '../state/quorum.ts';
import { Updates } from '../state/updates.ts';
import type { Client } from './client.ts';

/** After so many times the driver's `settleMs`, what is still missing is not late but gone. */
const GIVE_UP = { contents: 2, service: 3 };

const GAP_MS = 15_000;

/** How the kit waits for a store. */
export class Waits<Driver extends Store> {
  protected readonly outages: Outages;
  #healthyWriteMs = 0;
  /** How long a healthy read takes, if that is longer than a try usually gets. */
  #slowReadMs = 0;

  constructor(
    protected readonly driver: Driver,
    protected readonly run: Run,
    protected readonly client: Client,
  ) {
    this.outages = run.view(Outages);
  }

  /** The copies of the nodes that can be read. */
  protected nodeCopies(): readonly Copy[] {
    const nodes = this.driver.readNode ? this.outages.members : [];
    return this.client.data.sets.flatMap((set) => nodes.map((node) => set.copy(node)));
  }

  /** How long a call that may hang is waited for. It grows with the time that a healthy write takes. */
  get patienceMs(): number {
    return Math.max(Math.min(500, this.run.settleMs / 10), 5 * this.#healthyWriteMs);
  }

  /** How long a call is watched that a sound store cannot answer. A flawed one answers it about as fast as a healthy write. */
  get glanceMs(): number {
    return Math.max(Math.min(150, this.run.settleMs / 10), 5 * this.#healthyWriteMs);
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
  async #expectRead(copy: Copy): Promise<void> {
    const [{ client, run }, firstMs] = [this, performance.now()];
    await this.expect(copy.dataset.workload.readMethod(copy.node), async (ms) => {
      const beganMs = performance.now();
      const hasAnswered = await client.read(Math.max(ms, Math.min(beganMs - firstMs, run.settleMs)), copy);
      const tookMs = performance.now() - beganMs;
      if (hasAnswered && tookMs > run.settleMs / 4) this.#slowReadMs = Math.max(this.#slowReadMs, tookMs);
      return hasAnswered;
    });
  }

  /** A driver may have replaced the `write` of a built-in client by one that stores no values, and is then checked without them. */
  async #expectValues(): Promise<void> {
    const { client, run } = this;
    const { values } = client;
    await this.expect('readValue', async (ms) => {
      for (let answer: unknown = 'ok'; values.due.length === 0 && answer === 'ok'; ) answer = await client.write(ms);
      return (await values.sample(ms)) !== undefined;
    });
    const isStored = async () => (await values.sample(run.settleMs)) === 'intact';
    if (this.driver.valueEvery !== undefined && !(await run.until(isStored, run.settleMs / 4)))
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
    what: keyof typeof GIVE_UP,
    tries: (ms: number, spentMs: number) => Promise<boolean>,
    isOnlyLate = () => what === 'service' && mayNeedOperator(this.driver, this.outages),
  ): Promise<boolean> {
    const overtimeMs = () => (isOnlyLate() ? 0 : GIVE_UP[what] * this.driver.settleMs - this.run.settleMs);
    return this.run.waitFor(what, this.patient(tries), this.deadlineMs, overtimeMs);
  }

  /** Whether the reads since a line lack nothing, but for those of some nodes that are silent or far behind. */
  protected hasOnlyStragglers(nodes: readonly string[], since: number): boolean {
    const { ids, sets, newest } = this.client.data;
    const others = nodes.filter((node) => ids.copy(node).called > since && newest && ids.copy(node).shows(newest));
    const copies = sets.flatMap((set) => [undefined, ...others].map((node) => set.copy(node)));
    const readers = [this.client.values, ...others.map((node) => this.client.valuesOn(node))];
    if (readers.some(({ isInDoubt }) => isInDoubt)) return false;
    return others.length < nodes.length && copies.every((copy) => copy.called > since && !copy.lacks(since).length);
  }

  protected alive(nodes: readonly string[]): readonly string[] {
    return nodes.filter((node) => !this.outages.exited.has(node));
  }

  protected ownCopies(): readonly Copy[] {
    return this.client.data.sets.map((set) => set.copy());
  }

  /**
   * Once a read has lacked a write, the violation is certain, and the wait only tells whether the write comes back.
   * Where no node can be asked, that question gets a part of the time, and the finding says how much.
   */
  protected isGapFinal(since: number, spentMs: number): boolean {
    const haveAnswered = this.ownCopies().every(({ called }) => called > since);
    return this.client.data.gap !== undefined && haveAnswered && spentMs > Math.min(this.driver.settleMs, GAP_MS);
  }

  /** Gives the tries of one wait to find the values of all listed ids intact, for the application and on these nodes. */
  protected verifyingValues(nodes: readonly string[] = []): (ms: number) => Promise<boolean> {
    const { client, run, outages } = this;
    let tries = 0;
    return async (ms) => {
      const isFirst = ++tries === 1;
      const listings = () => [undefined, ...nodes].map((node) => client.data.ids.copy(node).answered).join();
      const before = listings();
      const areIntact = await Promise.all([
        !run.isChecked('DU-1') || client.values.verify(ms, isFirst),
        ...this.alive(nodes).map((node) => client.valuesOn(node).verify(ms, isFirst && outages.disturbed.has(node))),
      ]);
      // A listing that has come late may name values which were not fetched since they failed.
      return areIntact.every(Boolean) && (!client.values.isOffered || listings() === before);
    };
  }

  /** Whether a copy has no transaction in part, and no committed update is still on its way, where that is promised. */
  protected isUntorn(copy: Copy): boolean {
    if (this.run.isChecked('TX-2') && this.run.view(Updates).isAwaited) return false;
    return copy.parts.size === 0 || !this.run.isChecked('TX-1');
  }

  /** One try to have a write acknowledged that is sent from now on. */
  protected writing(): (ms: number) => Promise<boolean> {
    const [{ client }, since] = [this, this.run.line];
    return async (ms) =>
      client.data.hasWrittenSince(since) || client.write(ms).then(() => client.data.hasWrittenSince(since));
  }

  protected async expect(method: string, works: (ms: number) => Promise<boolean>): Promise<void> {
    const [{ outages, run }, ms] = [this, 3 * this.run.settleMs];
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
      return tries(Math.min(this.run.settleMs / 4, spentMs) + 2 * (this.patienceMs + this.#slowReadMs), spentMs);
    };
  }
}

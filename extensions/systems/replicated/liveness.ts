/** Waits for what a replicated store must do: take a write, answer a read, and bring its copies level. Checkers judge the waits. */
import type { Replicated } from '../driver.ts';
import { type Run, Stopped } from '../run.ts';
import type { Client } from '../store/client.ts';
import type { Copy, Dataset } from '../store/dataset.ts';
import { lostIn } from '../store/durability.ts';
import { Waits } from '../store/waits.ts';
import { outlook, toleratedOutages } from './quorum.ts';
import type { Roles } from './roles.ts';

/** The waits on one open system. */
export class Liveness extends Waits<Replicated> {
  constructor(
    driver: Replicated,
    run: Run,
    client: Client,
    private readonly roles: Roles,
  ) {
    super(driver, run, client);
  }

  /** Writes until one write is acknowledged, for as long as the faults in force give reason to. Says whether one was. */
  async write(): Promise<boolean> {
    const [{ driver, run }, outages, writes] = [this, this.outages, this.writing()];
    if (outages.isFaultless) return this.serve().then(() => true);
    if (outlook(driver, outages) === 'may' || driver.notPromised?.['WQ-12'] !== undefined) {
      const isImpaired = outages.nodes('impaired', 'damaged').length > 0;
      const tries = async (ms: number) => (await writes(ms)) || this.#isBeyondHope;
      return (await run.until(this.patient(tries), run.settleMs / (isImpaired ? 4 : 2))) && !this.#isBeyondHope;
    }
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      if (spentMs > run.settleMs / 2 && outages.nodes('frozen').length > 0)
        await this.roles.leader(4 * this.patienceMs);
      return writes(ms);
    };
    return run.waitFor('write', this.patient(tries), this.deadlineMs);
  }

  /**
   * Waits for a write after all faults have ended.
   * @throws Stopped if there is none.
   */
  async serve(): Promise<void> {
    const { driver, run, client } = this;
    if (driver.restoreQuorum && !(await run.until(this.patient(this.writing()), run.settleMs / 3)))
      await run.call('restoreQuorum', () => driver.restoreQuorum?.(), 5 * run.settleMs);
    const [since, writes] = [run.line, this.writing()];
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      if (await writes(ms)) return true;
      const isOver = this.#isBeyondHope && spentMs > run.settleMs / 10;
      // What a store that takes no write still holds tells a loss from an outage.
      if (isOver || spentMs > run.settleMs) await client.readAll([...this.nodeCopies(), ...this.ownCopies()], ms);
      return isOver;
    };
    await this.waitFor('service', tries);
    if (!client.data.hasWrittenSince(since))
      throw new Stopped('no write is acknowledged although all nodes were started');
  }

  /** Gives nodes some time to get the ids that are acknowledged now, beside the load. Nothing is demanded. */
  async catchUp(nodes: readonly string[], ms: number): Promise<void> {
    const [{ client }, { newest, ids }] = [this, this.client.data];
    if (this.driver.readNode === undefined || newest === undefined) return;
    const behind = () => this.alive(nodes).flatMap((node) => (ids.copy(node).shows(newest) ? [] : ids.copy(node)));
    const tries = (allowedMs: number) => client.readAll(behind(), allowedMs).then(() => behind().length === 0);
    await this.run.until(this.patient(tries), ms);
  }

  /** Without faults and load, reads everything until it is complete and the same everywhere. Says whether it is. */
  async contents(): Promise<boolean> {
    const { driver, run, client } = this;
    const [since, { sets }] = [run.line, client.data];
    // A replica may apply late, but reads that promise to be current need no time for what every node lacks.
    const canSeeLoss = driver.readNode !== undefined && !driver.staleReads;
    await this.waitFor('contents', async (ms, spentMs) => {
      await client.readAll(this.nodeCopies(), ms);
      // A node that has only now rejoined may have brought a failed write with it, or displaced an acknowledged one.
      await client.readAll(this.ownCopies(), ms);
      return sets.every((set) => this.#isLevel(set, since, canSeeLoss && spentMs > driver.settleMs / 10));
    });
    return (
      sets.every((set) => this.#isLevel(set, since, false)) && this.alive(driver.nodes).length === driver.nodes.length
    );
  }

  #isLevel(set: Dataset, since: number, excusesLoss: boolean): boolean {
    const { nodes, readNode } = this.driver;
    const [alive, { newest }] = [readNode ? this.alive(nodes) : [], this.client.data];
    const lost = new Set(excusesLoss ? lostIn(set, since, nodes.length).filter((write) => write !== newest) : []);
    const isComplete = (copy: Copy): boolean =>
      copy.called > since &&
      (excusesLoss || copy.invented.size === 0) &&
      copy.lacks(since).every((write) => lost.has(write));
    const mustAgree = this.run.isChecked('CL-4') && alive.length === nodes.length;
    return [undefined, ...alive].every((node) => isComplete(set.copy(node))) && !(mustAgree && set.disputed(nodes));
  }

  /** Nobody starts a server that has ended by itself. */
  get #isBeyondHope(): boolean {
    const [{ nodes, fixedLeader }, { exited }] = [this.driver, this.outages];
    return exited.has(fixedLeader ?? '') || nodes.length - this.alive(nodes).length > toleratedOutages(this.driver);
  }

  protected nodeCopies(): readonly Copy[] {
    const { nodes, readNode } = this.driver;
    return readNode ? this.client.data.sets.flatMap((set) => nodes.map((node) => set.copy(node))) : [];
  }
}

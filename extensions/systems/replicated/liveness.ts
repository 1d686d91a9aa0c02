/** What a replicated store must do within `settleMs`: take a write, answer a read, and bring its copies level. */
import { referenceWriteRules } from '../../../model/writeQuorum/rules.ts';
import type { Client } from '../client.ts';
import type { Replicated } from '../driver.ts';
import { DriverError, type Run, Stopped, seconds, type Violation } from '../run.ts';
import { notRead, someOf } from '../writeHistory.ts';
import type { Nodes } from './nodes.ts';

/** A method that only throws or hangs accuses the system only if it works on another node, or without the fault. */
export class Liveness {
  #healthyWriteMs = 0;

  constructor(
    private readonly driver: Replicated,
    private readonly run: Run,
    private readonly client: Client,
    private readonly nodes: Nodes,
  ) {}

  /** How long a call that may hang is waited for. It grows with the time that a healthy write takes. */
  get patienceMs(): number {
    return Math.max(Math.min(500, this.run.settleMs / 10), 5 * this.#healthyWriteMs);
  }

  /** Waits for a new system. Its first start may take longer than a restart. */
  async ready(): Promise<void> {
    const ms = 3 * this.run.settleMs;
    if ((await this.#tryWrites(ms)).acknowledged === undefined) {
      const problem = this.run.problemWith('write') ?? `never answered 'ok' within ${seconds(ms)}`;
      throw new DriverError('write', `${problem}, before any fault`);
    }
    for (const node of this.driver.readNode ? this.driver.nodes : []) {
      const answers = async (): Promise<boolean> => {
        const ids = await this.nodes.read(node);
        if (ids) this.client.expectOwn('readNode', ids);
        return ids !== undefined;
      };
      if (!(await this.run.until(answers, ms))) throw this.#silent('readNode');
    }
    this.#healthyWriteMs = Math.min(await this.#timeWrite(), await this.#timeWrite());
  }

  /** WQ-12. Gives the id of a new, acknowledged write, unless a frozen node excuses the system. */
  async write(): Promise<string | undefined> {
    const { acknowledged, isAnswering } = await this.#tryWrites();
    this.run.checked('WQ-12');
    if (acknowledged !== undefined) return acknowledged;
    const problem = this.run.problemWith('write');
    const message = `no write is acknowledged although ${this.nodes.condition}${problem ? `; write() ${problem}` : ''}`;
    this.run.log('client', message);
    if (await this.#mayWaitForFrozenNode()) return undefined;
    if (!isAnswering && !(await this.#writesWithoutFaults())) {
      const error = this.#silent('write');
      await this.caughtUp();
      throw error;
    }
    const isLeaderless = (this.driver.fixedLeader ?? this.driver.leader) === undefined;
    const advice = isLeaderless ? '; if the system has no failover, declare its fixedLeader' : '';
    this.#late({ property: 'WQ-12', kind: 'no write with a quorum', message: message + advice });
    throw new Stopped(message);
  }

  /** Waits for a read. Where reads may be stale, this is the check of DU-1. */
  async read(): Promise<void> {
    const due = this.client.acknowledged.length;
    let missing: readonly string[] | undefined;
    await this.#retry(async (ms) => {
      const ids = await this.client.read(ms);
      if (ids) missing = this.client.history.missingIn(ids, due);
      return ids !== undefined && (missing?.length === 0 || !this.driver.staleReads);
    });
    if (missing === undefined) throw this.#silent('read');
    if (missing.length > 0) this.#late(notRead(missing));
    else this.run.log('client', `read all ${due} acknowledged writes`);
  }

  /** Waits until each node has what is acknowledged now, and says whether they do. */
  async caughtUp(property: 'SC-24' | 'SC-11' = 'SC-24'): Promise<boolean> {
    if (this.driver.readNode === undefined) return false;
    const due = this.client.acknowledged.length;
    const behind = new Map<string, readonly string[] | undefined>(this.driver.nodes.map((node) => [node, undefined]));
    const look = async (node: string, ms: number): Promise<void> => {
      const ids = await this.nodes.read(node, ms);
      if (ids) behind.set(node, this.client.history.missingIn(ids, due));
      if (behind.get(node)?.length === 0) behind.delete(node);
    };
    await this.#retry((ms) => Promise.all([...behind.keys()].map((node) => look(node, ms))).then(() => !behind.size));
    this.run.checked(property);
    if (behind.size === 0) return true;
    if (this.driver.nodes.every((node) => behind.has(node) && !behind.get(node))) throw this.#silent('readNode');
    const silence = `does not answer: readNode() ${this.run.problemWith('readNode') ?? 'fails'}`;
    const latest = this.client.acknowledged[due - 1];
    const lack = (ids: readonly string[]): string =>
      `lacks acknowledged ${someOf(ids)}${ids.at(-1) === latest ? '' : `, although it has the later ${latest}`}`;
    const states = [...behind].map(([node, ids]) => `${node} ${ids ? lack(ids) : silence}`);
    this.#late({
      property,
      kind: 'node does not catch up',
      message: `all nodes were started, but ${states.join('; ')}`,
    });
    return false;
  }

  /** WQ-3, while nothing can be replicated. A node may apply late what it has, and a silent one may have anything. */
  async onQuorum(id: string): Promise<void> {
    const { nodes, quorum } = this.driver;
    const running = this.nodes.that('running');
    let lacking: readonly string[] = [];
    const mayBe = await this.run.until(async () => {
      const copies = await Promise.all(running.map((node) => this.nodes.read(node)));
      lacking = running.filter((_, nth) => copies[nth]?.has(id) === false);
      return referenceWriteRules.loadSucceeds([{ acknowledged: nodes.length - lacking.length, quorum }]);
    });
    const message = `${id} was acknowledged with a quorum of ${quorum}, but is not on ${lacking.join(' or ')}`;
    if (!mayBe) this.#late({ property: 'WQ-3', kind: 'copies missing', message });
  }

  /** CL-4. A write with an unknown outcome may end up on all nodes or on none. */
  async agreed(): Promise<void> {
    if (!this.run.isChecked('CL-4')) return;
    let message: string | undefined;
    const agree = await this.#retry(async (ms) => {
      const copies = await Promise.all(this.driver.nodes.map((node) => this.nodes.read(node, ms)));
      if (!copies.every((ids) => ids !== undefined)) return false;
      const odd = copies.flatMap((ids) => [...ids]).find((id) => !copies.every((ids) => ids.has(id)));
      if (odd === undefined) return true;
      const holders = this.driver.nodes.filter((_, nth) => copies[nth]?.has(odd));
      message = `all nodes have caught up, but ${odd} is only on ${holders.join(', ')}`;
      return false;
    });
    this.run.checked('CL-4');
    if (agree) return;
    if (message === undefined) throw this.#silent('readNode');
    this.#late({ property: 'CL-4', kind: 'copies differ', message });
  }

  async #timeWrite(): Promise<number> {
    const beganMs = performance.now();
    await this.client.write();
    return performance.now() - beganMs;
  }

  async #tryWrites(deadlineMs?: number): Promise<{ acknowledged: string | undefined; isAnswering: boolean }> {
    let acknowledged: string | undefined;
    let isAnswering = false;
    await this.#retry(async (ms) => {
      await this.client.write(ms, (id, answer) => {
        isAnswering = true;
        if (answer === 'ok') acknowledged = id;
      });
      return acknowledged !== undefined;
    }, deadlineMs);
    if (acknowledged !== undefined) this.run.log('client', `write ${acknowledged}: ok`);
    return { acknowledged, isAnswering };
  }

  /** A driver that looks for the leader may be stuck on a frozen node, which says nothing about the system. */
  async #mayWaitForFrozenNode(): Promise<boolean> {
    if (this.nodes.that('frozen').length === 0) return false;
    const leader = await this.nodes.leader(4 * this.patienceMs);
    return leader === undefined || this.client.history.outages.has(leader);
  }

  async #writesWithoutFaults(): Promise<boolean> {
    if (this.client.history.outages.size === 0) return false;
    await this.nodes.endFaults();
    return (await this.#tryWrites()).isAnswering;
  }

  /** Later tries get more time: one hung call does not use up the deadline, and a slow one still gets through. */
  #retry(holds: (ms: number) => Promise<boolean>, deadlineMs?: number): Promise<boolean> {
    const beganMs = performance.now();
    const allowedMs = () => Math.min(this.run.settleMs / 4, performance.now() - beganMs) + 2 * this.patienceMs;
    return this.run.until(() => holds(allowedMs()), deadlineMs);
  }

  #late(violation: Violation): void {
    this.run.isReusable = false;
    const message = `${violation.message} (waited ${seconds(this.run.settleMs)})`;
    this.run.fail({ ...violation, message, isLate: true });
  }

  #silent(method: string): DriverError {
    return new DriverError(
      method,
      `${this.run.problemWith(method) ?? 'gave no answer'}, although all nodes were started`,
    );
  }
}

/** Injects faults into the nodes of a replicated store, and knows which of them are down. */
import { referenceWriteRules } from '../../../model/writeQuorum/rules.ts';
import { expectIds, wrongAnswer } from '../client.ts';
import type { Replicated } from '../driver.ts';
import { DriverError, type Run } from '../run.ts';
import type { History, Outage } from '../writeHistory.ts';
import { type NodeRef, rolesOf } from './steps.ts';

/** How many nodes may be down while writes must succeed. An election needs a majority, whatever the write quorum is. */
export function toleratedOutages({ nodes, quorum, fixedLeader }: Replicated): number {
  const voters = fixedLeader === undefined ? referenceWriteRules.quorumSize(nodes.length, 'MAJORITY') : 1;
  return nodes.length - Math.max(quorum, voters);
}

/** Each fault leaves alone the nodes to which it does not apply. */
export class Nodes {
  #names = new Map<NodeRef, string>();

  constructor(
    private readonly driver: Replicated,
    private readonly run: Run,
    private readonly history: History,
  ) {}

  /** Those of the nodes that are in this state. */
  that(state: Outage | 'running', among = this.driver.nodes): readonly string[] {
    return among.filter((node) => (this.history.outages.get(node) ?? 'running') === state);
  }

  /** Whether enough of the right nodes run that a write must succeed. */
  get mustTakeWrites(): boolean {
    const { outages } = this.history;
    const { fixedLeader } = this.driver;
    return outages.size <= toleratedOutages(this.driver) && (fixedLeader === undefined || !outages.has(fixedLeader));
  }

  /** The current faults in words. */
  get condition(): string {
    const faults = [...this.history.outages].map(([node, outage]) => `${node} is ${outage}`);
    return faults.length === 0 ? 'all nodes run' : `only ${faults.join(' and ')}`;
  }

  /** Gives out the roles for a scenario. Where no node leads, the last one is called the leader. */
  async assignRoles(): Promise<void> {
    const { nodes } = this.driver;
    let leader: string | undefined;
    const isKnown = await this.run.until(async () => {
      leader = await this.leader();
      return leader !== undefined || this.driver.leader === undefined;
    });
    if (!isKnown) throw new DriverError('leader', this.run.problemWith('leader') ?? 'names no node, though all run');
    const ranked = nodes.toSorted((one, other) => Number(one === leader) - Number(other === leader));
    const roles = rolesOf(this.driver);
    this.#names = new Map();
    for (const [nth, node] of nodes.entries()) {
      const refs = [...roles.filter((_, rank) => ranked[rank] === node), `node${nth + 1}`];
      for (const ref of refs) this.#names.set(ref, node);
      this.run.log(node, `is ${refs.join(' and ')}`);
    }
  }

  named(refs: readonly NodeRef[]): readonly string[] {
    return [...new Set(refs.flatMap((ref) => this.#names.get(ref) ?? []))];
  }

  async leader(ms?: number): Promise<string | undefined> {
    const leader = this.driver.fixedLeader ?? (await this.run.attempt('leader', () => this.driver.leader?.(), ms));
    if (!leader) return undefined;
    if (!this.driver.nodes.includes(leader)) throw wrongAnswer('leader', leader, 'one of the nodes');
    return leader;
  }

  /** The node's own copy, if it answers. */
  async read(node: string, ms?: number): Promise<ReadonlySet<string> | undefined> {
    if (this.driver.readNode === undefined) return undefined;
    return this.run.attempt('readNode', async () => expectIds('readNode', await this.driver.readNode?.(node)), ms);
  }

  async fullCopies(node: string): Promise<number> {
    const count = await this.run.retry('fullCopies', () => this.driver.fullCopies?.(node));
    if (count === undefined || !Number.isInteger(count)) throw wrongAnswer('fullCopies', count, 'a whole number');
    return count;
  }

  /** A frozen node is resumed first, because a driver may crash it by a signal that it has to handle. */
  async stop(nodes: readonly string[]): Promise<void> {
    await this.resume(nodes);
    await this.#takeDown(nodes, 'stopped', (node) => this.run.call('stop', () => this.driver.stop(node)));
  }

  freeze(nodes: readonly string[]): Promise<void> {
    return this.#takeDown(nodes, 'frozen', (node) => this.run.call('freeze', () => this.driver.freeze?.(node, true)));
  }

  start(nodes: readonly string[]): Promise<void> {
    const start = (node: string) => this.run.call('start', () => this.driver.start(node));
    return this.#bringUp(this.that('stopped', nodes), 'started', start);
  }

  resume(nodes: readonly string[]): Promise<void> {
    const resume = (node: string) => this.run.call('freeze', () => this.driver.freeze?.(node, false));
    return this.#bringUp(this.that('frozen', nodes), 'resumed', resume);
  }

  /** It gets more time than other calls, since it may change the membership twice and copy the data. */
  replace(node: string): Promise<void> {
    const replace = () => this.run.call('replace', () => this.driver.replace?.(node), 5 * this.run.settleMs);
    return this.#bringUp(this.that('stopped', [node]), 'started with an empty disk', replace);
  }

  async endFaults(): Promise<void> {
    await this.resume(this.driver.nodes);
    await this.start(this.driver.nodes);
  }

  async #takeDown(nodes: readonly string[], outage: Outage, act: (node: string) => Promise<unknown>): Promise<void> {
    const one = async (node: string): Promise<void> => {
      await act(node);
      this.history.down(node, outage);
      this.run.log(node, outage === 'stopped' ? 'crashed' : outage, 'begins');
    };
    await Promise.all(this.that('running', nodes).map(one));
  }

  async #bringUp(nodes: readonly string[], text: string, act: (node: string) => Promise<unknown>): Promise<void> {
    for (const node of nodes) {
      this.history.up(node);
      this.run.log(node, text, 'ends');
    }
    await Promise.all(nodes.map(act));
  }
}

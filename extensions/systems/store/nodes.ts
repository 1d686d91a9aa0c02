/** Stops and starts the nodes of a store, and records its faults. */
import type { Store } from '../driver.ts';
import type { Effect, FaultEvent } from '../history/events.ts';
import type { Run } from '../run.ts';
import { Outages } from './outages.ts';

/** What faults are built from. Each method leaves alone the nodes to which it does not apply. */
export class Nodes {
  readonly outages: Outages;
  /** Those that were started last, and so may be catching up. */
  lastStarted: readonly string[] = [];

  constructor(
    readonly driver: Store,
    readonly run: Run,
  ) {
    this.outages = run.view(Outages);
  }

  /** Those of the nodes that have none of these effects. */
  without(effects: readonly Effect[], among = this.driver.nodes): readonly string[] {
    return among.filter((node) => !this.outages.nodes(...effects).includes(node));
  }

  /** Those of the nodes that are neither stopped nor frozen. */
  running(among = this.driver.nodes): readonly string[] {
    return this.without(['stopped', 'frozen'], among);
  }

  /** Records a fault. Call it after the fault has begun. */
  begins(fault: Omit<FaultEvent, 'type' | 'edge'>): void {
    this.run.record({ type: 'fault', edge: 'begins', ...fault });
  }

  /** Records the end of an effect, and gives those of the nodes that had it. Call it before the fault ends. */
  ends(effect: Effect, among: readonly string[], text: string): readonly string[] {
    const ending = this.outages.all.filter((each) => each.effect === effect && among.includes(each.node));
    for (const { fault, node } of ending)
      this.run.record({ type: 'fault', edge: 'ends', fault, nodes: [node], text, effect });
    return ending.map(({ node }) => node);
  }

  /** Records what a driver's method has returned as proof that a fault took effect, if that is a sentence. */
  proves(fault: string, nodes: readonly string[], text: unknown): void {
    if (typeof text === 'string' && text !== '') this.run.observe('proof', { fault, nodes, text });
  }

  /** A frozen node is resumed first, because a driver may crash it by a signal that it has to handle. */
  async stop(nodes: readonly string[], fault = 'crash', text = 'crashed'): Promise<void> {
    await this.resume(nodes);
    const stopOne = async (node: string): Promise<void> => {
      await this.run.call({ method: 'stop', node }, () => this.driver.stop(node));
      this.begins({ fault, nodes: [node], text, effect: 'stopped' });
    };
    await Promise.all(this.running(nodes).map(stopOne));
  }

  /** An impaired node stays down, since its driver may be unable to write its files. */
  async start(nodes: readonly string[]): Promise<void> {
    const starting = this.ends('stopped', this.without(['impaired'], nodes), 'started');
    if (starting.length > 0) this.lastStarted = starting;
    await Promise.all(starting.map((node) => this.run.call({ method: 'start', node }, () => this.driver.start(node))));
  }

  async resume(nodes: readonly string[]): Promise<void> {
    const resumeOne = (node: string) =>
      this.run.call({ method: 'freeze', node, args: [false] }, () => this.driver.freeze?.(node, false));
    await Promise.all(this.ends('frozen', nodes, 'resumed').map(resumeOne));
  }

  /** Starts a stopped node with an empty disk. That may change the membership twice and copy the data, so it gets more time. */
  async replace(node: string): Promise<void> {
    this.ends('damaged', [node], 'its disk is removed');
    this.lastStarted = this.ends('stopped', [node], 'started with an empty disk');
    await this.run.call({ method: 'replace', node }, () => this.driver.replace?.(node), 5 * this.run.settleMs);
  }

  /** A real machine has long written what its installation left, which neither drivers nor servers sync. */
  async syncDisks(nodes: readonly string[]): Promise<void> {
    if (this.driver.syncDisks)
      await this.run.call({ method: 'syncDisks', args: [nodes] }, () => this.driver.syncDisks?.(nodes));
  }
}

/**
 * Provides `Nodes`, which stops, starts, resumes, replaces, adds and removes the nodes of a store through its driver, and records in
 * the history when a fault begins and ends. The faults in `faults/` are built from these operations.
 */

import { isObject } from '../../../../model/util/json.ts';
import { words } from '../../../../model/util/schema.ts';
import { durations } from '../../../host/durations.ts';
import { answerOf } from '../../history/answers.ts';
import type { Effect, FaultEvent } from '../../history/events.ts';
import type { Run } from '../../history/run.ts';
import type { Store } from '../driver/store.ts';
import { Membership } from '../state/membership.ts';
import { type Outage, Outages } from '../state/outages.ts';

const asNode = answerOf('addNode', words);

/** What a cluster must know of a fault. */
export interface EndedFault {
  readonly name: string;
  /** Whether a node need not start under it. Its end must then restart the node. */
  readonly mayPreventStart?: boolean;
  /** Ends it wherever it is in force. */
  end?(nodes: Nodes): Promise<void>;
}

/** What faults are built from. Each method leaves alone the nodes to which it does not apply. */
export class Nodes {
  readonly driver: Store;
  readonly run: Run;
  private readonly faults: readonly EndedFault[];
  readonly outages: Outages;
  readonly membership: Membership;
  /** Those that were started last, and so may be catching up. */
  lastStarted: readonly string[] = [];

  /** @param faults all of them, in the order of their list. */
  constructor(driver: Store, run: Run, faults: readonly EndedFault[]) {
    this.faults = faults;
    this.driver = driver;
    this.run = run;
    this.outages = run.view(Outages);
    this.membership = run.view(Membership);
  }

  /** The nodes that the cluster has now. The driver's `nodes` are only those with which it was opened. */
  get members(): readonly string[] {
    return this.membership.nodes;
  }

  /** Those of the nodes that have none of these effects. */
  without(effects: readonly Effect[], among = this.members): readonly string[] {
    return among.filter((node) => !this.outages.nodes(...effects).includes(node));
  }

  /** Those of the nodes that are neither stopped nor frozen. */
  running(among = this.members): readonly string[] {
    return this.without(['stopped', 'frozen'], among);
  }

  /** Records a fault. Call it after the fault has begun. */
  begins(fault: Omit<FaultEvent, 'type' | 'edge'>): void {
    this.run.record({ type: 'fault', edge: 'begins', ...fault });
  }

  /** Records the end of a fault on those of the nodes that have it, and gives them. Call it before the fault ends. */
  ends(fault: string, text: string, among = this.members): readonly string[] {
    return this.#end((each) => each.fault === fault && among.includes(each.node), text);
  }

  /** The same for an effect, whichever fault has caused it. */
  endsEffect(effect: Effect, text: string, among: readonly string[]): readonly string[] {
    return this.#end((each) => each.effect === effect && among.includes(each.node), text);
  }

  /** Ends the faults in the reverse order of their list, so that `crash` starts the nodes which the others have left stopped. */
  async endFaults(except?: string): Promise<void> {
    for (const fault of this.faults.toReversed()) if (fault.name !== except) await fault.end?.(this);
  }

  /** Records what a driver's method has returned as proof that a fault took effect, if that is a sentence or a doubt. */
  proves(fault: string, nodes: readonly string[], text: unknown): void {
    if (typeof text === 'string' && text !== '') this.run.observe('proof', { fault, nodes, text });
    else if (isObject(text) && typeof text.doubt === 'string')
      this.run.observe('doubt', { fault, nodes, text: text.doubt });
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

  async start(nodes: readonly string[]): Promise<void> {
    const starting = this.endsEffect('stopped', 'started', nodes);
    if (starting.length > 0) this.lastStarted = starting;
    const { run, driver, outages } = this;
    const startOne = (node: string): Promise<unknown> =>
      this.faults.some(({ name, mayPreventStart }) => mayPreventStart && outages.under(name).includes(node))
        ? run.attempt({ method: 'start', node }, () => driver.start(node), durations.calls.usualMs(run.settleMs))
        : run.call({ method: 'start', node }, () => driver.start(node));
    await Promise.all(starting.map(startOne));
  }

  async resume(nodes: readonly string[]): Promise<void> {
    const resumeOne = (node: string) =>
      this.run.call({ method: 'freeze', node, args: [false] }, () => this.driver.freeze?.(node, false));
    await Promise.all(this.endsEffect('frozen', 'resumed', nodes).map(resumeOne));
  }

  /** Starts a stopped node with an empty disk. That may change the membership twice and copy the data, so it gets more time. */
  async replace(node: string): Promise<void> {
    this.endsEffect('damaged', 'its disk is removed', [node]);
    this.lastStarted = this.endsEffect('stopped', 'started with an empty disk', [node]);
    await this.run.call(
      { method: 'replace', node },
      () => this.driver.replace?.(node),
      durations.calls.operatorMs(this.run.settleMs),
    );
  }

  /** Lets an empty node join, and gives its name. Like a replacement, that may copy all data. */
  async add(): Promise<string> {
    const add = async (): Promise<string> => asNode(await this.driver.addNode?.());
    const node = await this.run.call(
      { method: 'addNode', kept: (value) => ({ value }) },
      add,
      durations.calls.operatorMs(this.run.settleMs),
    );
    this.lastStarted = [node];
    return node;
  }

  /** Takes a running node out of the cluster. Its data may first have to move. */
  async remove(node: string): Promise<void> {
    await this.run.call(
      { method: 'removeNode', node },
      () => this.driver.removeNode?.(node),
      durations.calls.operatorMs(this.run.settleMs),
    );
  }

  /** Has the driver do an operator's repair, if it can. Like a replacement, that may copy all data. */
  async repair(): Promise<void> {
    if (this.driver.repair)
      await this.run.retry('repair', () => this.driver.repair?.(), durations.calls.operatorMs(this.run.settleMs));
  }

  /** A real machine has long written what its installation left, which neither drivers nor servers sync. */
  async syncDisks(nodes: readonly string[]): Promise<void> {
    if (this.driver.syncDisks)
      await this.run.call({ method: 'syncDisks', args: [nodes] }, () => this.driver.syncDisks?.(nodes));
  }

  #end(isEnding: (outage: Outage) => boolean, text: string): readonly string[] {
    const ending = this.outages.all.filter(isEnding);
    for (const { fault, node, effect } of ending)
      this.run.record({ type: 'fault', edge: 'ends', fault, nodes: [node], text, ...(effect && { effect }) });
    return [...new Set(ending.map(({ node }) => node))];
  }
}

/** Tracks, from a history, which nodes a cluster has and which of them leads, for the checkers to look up. */

import { record, texts } from '../../../../model/util/schema.ts';
import { answerOf } from '../../history/answers.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { DriverError } from '../../history/run.ts';

/** Checks the value of an event by which a procedure names the nodes from now on, and those that it starts. */
export const asMembers = answerOf('members', record({ nodes: texts, started: texts }));

/** Which nodes a cluster has and which of them leads, as its history shows it. */
export class Membership implements View {
  private readonly context: CheckContext;
  /** Those of the driver and those that have joined, without those that have left. The list changes in place. */
  readonly nodes: string[];
  /** A node has left from the call that removes it, since its server may end at any time after that. */
  readonly left = new Set<string>();
  /** Whether any node has joined or left, or a procedure has begun. */
  hasChanged = false;
  /** Whether a procedure has begun. The leader and the quorum that the driver has declared may no longer hold then. */
  isRearranged = false;
  /** Whether any node is a leader, fixed or elected. */
  readonly hasLeader: boolean;
  /** The node that led when the scenario began. Where no node leads, it is the one that scenarios call the leader. */
  leader: string | undefined;
  /** The driver's latest answer about the leader. */
  named: { readonly node: unknown; readonly line: number } = { node: undefined, line: 0 };

  constructor(context: CheckContext) {
    this.context = context;
    const { driver, methods } = context.header;
    this.nodes = [driver.nodes].flat().map(String);
    this.hasLeader = driver.fixedLeader !== undefined || methods.includes('leader');
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'observed' && event.what === 'leader') {
      this.leader = String(event.value);
      if (this.hasLeader) this.context.note(this.leader, 'is the leader');
    }
    if (event.type === 'observed' && event.what === 'procedure') [this.hasChanged, this.isRearranged] = [true, true];
    if (event.type === 'observed' && event.what === 'members') this.#replaceAll(asMembers(event.value).nodes);
    if (event.type === 'call' && event.method === 'removeNode') this.#remove(event.node ?? '');
    if (event.type !== 'answer') return;
    if (call?.method === 'leader') this.named = { node: event.value, line };
    if (call?.method === 'addNode' && typeof event.value === 'string') this.#add(event.value);
  };

  #replaceAll(nodes: readonly string[]): void {
    for (const node of this.nodes.splice(0, this.nodes.length, ...nodes)) this.left.add(node);
    for (const node of nodes) this.left.delete(node);
  }

  #add(node: string): void {
    if (this.nodes.includes(node)) throw new DriverError('addNode', `names ${node}, which is a member already`);
    this.nodes.push(node);
    this.left.delete(node);
    this.hasChanged = true;
    this.context.note(node, 'joins with an empty disk');
  }

  #remove(node: string): void {
    if (!this.nodes.includes(node)) throw new RangeError(`${node} cannot leave, since it is no member`);
    this.nodes.splice(this.nodes.indexOf(node), 1);
    this.left.add(node);
    this.hasChanged = true;
    this.context.note(node, 'leaves the cluster');
  }
}

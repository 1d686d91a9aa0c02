/** Tracks, from a history, which nodes a cluster has and which of them leads, for the checkers to look up. */

import type { CheckContext, Follower, View } from '../../history/checker.ts';

/** Which nodes a cluster has and which of them leads, as its history shows it. */
export class Membership implements View {
  /** Those of the driver, and those that were added since. */
  readonly nodes: string[];
  /** Whether any node is a leader, fixed or elected. */
  readonly hasLeader: boolean;
  /** The node that led when the scenario began. Where no node leads, it is the one that scenarios call the leader. */
  leader: string | undefined;
  /** The driver's latest answer about the leader. */
  named: { readonly node: unknown; readonly line: number } = { node: undefined, line: 0 };

  constructor(private readonly context: CheckContext) {
    const { driver, methods } = context.header;
    this.nodes = [driver.nodes].flat().map(String);
    this.hasLeader = driver.fixedLeader !== undefined || methods.includes('leader');
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'observed' && event.what === 'leader') {
      this.leader = String(event.value);
      if (this.hasLeader) this.context.note(this.leader, 'is the leader');
    }
    if (event.type !== 'answer') return;
    if (call?.method === 'leader') this.named = { node: event.value, line };
    if (call?.method === 'addNode' && typeof event.value === 'string') this.nodes.push(event.value);
  };
}

/**
 * Counts from a history how often each fault has hit the leader, a follower, a majority or all nodes, idle or under
 * load. A certificate can then name the combinations that were not tried.
 */

import type { CheckContext, Checker, Follower, View } from '../../history/checker.ts';
import type { FaultEvent } from '../../history/events.ts';
import type { Fault } from '../faults/fault.ts';
import { Membership } from '../state/membership.ts';
import { Outages } from '../state/outages.ts';

/** What a fault can hit. A minority counts as `leader` if the leader is in it, and as `node` where no node leads. */
export const targets = {
  leader: 'the leader',
  follower: 'a follower',
  node: 'one node',
  majority: 'a majority',
  all: 'all nodes',
} as const;

/** A key of {@link targets}. */
export type Target = keyof typeof targets;

/** What a fault can hit in a cluster of this size. */
export function targetsIn({ reach }: Fault, size: number, hasLeader: boolean): readonly Target[] {
  if (reach === undefined) return [];
  if (size === 1) return reach === 'all' ? ['all'] : [];
  const single: readonly Target[] = hasLeader ? ['follower', 'leader'] : ['node'];
  if (reach === 'minority') return single;
  return size === 2 ? [...single, 'all'] : [...single, 'majority', 'all'];
}

/** The target that so many nodes of a cluster are, unless they are a minority. */
export function groupOf(count: number, size: number): Target | undefined {
  if (count === size) return 'all';
  return 2 * count > size ? 'majority' : undefined;
}

/** Follows which target each fault hits. */
export class Hits implements View {
  private readonly context: CheckContext;
  /** The faults that are still spreading over their nodes. */
  readonly #spreading = new Map<string, readonly string[]>();
  readonly #times = new Map<string, number>();
  #loadStep = -1;
  #isLoadRecorded = false;
  /** The line of the last fault of this scenario that may have caused an election. */
  #unsettledAt = 0;
  #line = 0;
  readonly #membership: Membership;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.context = context;
    this.#membership = context.view(Membership);
    this.#outages = context.view(Outages);
  }

  readonly follow: Follower = (event, line) => {
    this.#line = line;
    if (event.type === 'fault' && event.edge === 'begins') this.#spread(event);
    else if (event.type === 'fault' || event.type === 'step') this.#count();
    else if (event.type === 'observed' && event.what === 'load') this.#isLoadRecorded = event.value === true;
    else if (event.type === 'observed' && event.what === 'leader') this.#unsettledAt = 0;
    else if (event.type === 'scenario') {
      this.#loadStep = event.steps.findIndex((step) => step.do === 'startWriters');
      this.#unsettledAt = 0;
    }
  };

  #spread({ fault }: FaultEvent): void {
    this.#spreading.set(fault, this.#outages.under(fault));
  }

  #count(): void {
    const isIdle = !this.#isLoadRecorded && (this.#loadStep < 0 || this.#loadStep > this.context.step);
    for (const [fault, nodes] of this.#spreading) {
      const target = this.targetOf(nodes);
      if (target !== 'follower') this.#unsettledAt = this.#line;
      if (target === undefined) continue;
      const key = `${fault} ${target} ${isIdle}`;
      const times = (this.#times.get(key) ?? 0) + 1;
      this.#times.set(key, times);
      this.context.hit({ fault, target: targets[target], isIdle, times });
    }
    this.#spreading.clear();
  }

  /** Undefined for a minority whose role is not known. */
  targetOf(hit: readonly string[]): Target | undefined {
    const { nodes, hasLeader, leader, named } = this.#membership;
    const group = groupOf(hit.length, nodes.length);
    if (group !== undefined || !hasLeader) return group ?? 'node';
    const isUnchanged = this.#unsettledAt === 0 || this.context.header.driver.fixedLeader !== undefined;
    const current = isUnchanged ? leader : named.line > this.#unsettledAt && named.node;
    if (!current) return undefined;
    return hit.some((node) => node === current) ? 'leader' : 'follower';
  }
}

/** Reports each hit when the fault has reached all of its nodes. */
export const hits: Checker = (context) => {
  context.view(Hits);
  return () => {};
};

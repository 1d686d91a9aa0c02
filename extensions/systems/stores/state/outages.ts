/**
 * Tracks, from a history, which faults are in force on which nodes and network links, so that checkers know which nodes
 * are down and which can reach each other. Each fault is kept under its own name, so one cannot end or erase another.
 */

import type { CheckContext, Follower, View } from '../../history/checker.ts';
import type { Effect, FaultEvent, HistoryEvent } from '../../history/events.ts';
import { asMembers, Membership } from './membership.ts';

/** One fault on one node. */
export interface Outage {
  readonly node: string;
  readonly fault: string;
  /** Undefined if the node must go on working. */
  readonly effect: Effect | undefined;
  readonly line: number;
}

/** One fault on some links. */
export type LinkFault = FaultEvent & HistoryEvent & { readonly line: number };

function outageOf({ fault, effect }: FaultEvent, node: string, line: number): Outage {
  return { node, fault, effect: effect === 'impaired' ? 'unreliable' : effect, line };
}

/** Tells checkers what faults do, so that they need not know the faults themselves. */
export class Outages implements View {
  all: readonly Outage[] = [];
  links: readonly LinkFault[] = [];
  /** The servers that have ended by themselves, each with its last words. */
  readonly exited = new Map<string, string>();
  /** The nodes that have had a fault since the cluster last came to rest. */
  readonly disturbed = new Set<string>();
  /** For how long links had a fault since then. */
  cutMs = 0;
  /** The nodes of the cluster. */
  readonly members: readonly string[];
  readonly #membership: Membership;

  constructor(context: CheckContext) {
    this.#membership = context.view(Membership);
    this.members = this.#membership.nodes;
  }

  readonly follow: Follower = (event, line) => {
    if (event.type === 'exited' && !this.#membership.left.has(event.node)) this.exited.set(event.node, event.text);
    else if (event.type === 'observed' && event.what === 'members') this.#takeStarts(asMembers(event.value).started);
    else if (event.type === 'waited' && event.for === 'contents' && this.isFaultless) {
      this.disturbed.clear();
      this.cutMs = 0;
    } else if (event.type === 'fault') {
      for (const node of event.nodes) this.disturbed.add(node);
      if (event.links === undefined) this.#takeNodeFault(event, line);
      else this.#takeLinkFault({ ...event, line });
    }
  };

  get isFaultless(): boolean {
    return this.all.length === 0 && this.links.length === 0;
  }

  /** Whether a procedure may have changed which node leads and how many make a quorum. */
  get isRearranged(): boolean {
    return this.#membership.isRearranged;
  }

  /** The faults that cut links. */
  get cuts(): readonly LinkFault[] {
    return this.links.filter(({ linkEffect = 'cut' }) => linkEffect === 'cut');
  }

  /** Whether a node or a link may or may not work, so that there is no telling what the cluster can do. */
  get isInDoubt(): boolean {
    return this.nodes('unreliable', 'damaged').length > 0 || this.cuts.length < this.links.length;
  }

  /** The faults in words. */
  condition(verb: 'is' | 'was'): string {
    const ofNodes = this.all.flatMap(({ node, effect }) => (effect ? `${node} ${verb} ${effect}` : []));
    const ofLinks = this.links.flatMap(({ nodes, text }) => nodes.map((node) => `${node} ${verb} ${text}`));
    return [...ofNodes, ...ofLinks].join(' and ');
  }

  /** The nodes with one of these effects. */
  nodes(...effects: readonly Effect[]): readonly string[] {
    return [...new Set(this.all.flatMap(({ node, effect }) => (effect && effects.includes(effect) ? node : [])))];
  }

  /** The nodes that a fault is in force on. */
  under(fault: string): readonly string[] {
    const ofLinks = this.links.flatMap((each) => (each.fault === fault ? each.nodes : []));
    return [...this.all.flatMap((each) => (each.fault === fault ? each.node : [])), ...ofLinks];
  }

  /** The outages of the nodes that have stored nothing since a line. */
  downSince(line = Number.POSITIVE_INFINITY): readonly Outage[] {
    return this.all.filter((each) => each.line < line && (each.effect === 'stopped' || each.effect === 'frozen'));
  }

  /** Whether nothing has passed in this direction since a line. */
  isCut(from: string, to: string, since = Number.POSITIVE_INFINITY): boolean {
    return this.cuts.some(
      ({ line, links = [] }) => line < since && links.some((link) => link[0] === from && link[1] === to),
    );
  }

  /** The nodes among `able` to which data can have spread from one of them since a line, also by way of others. */
  reachedFrom(first: string, able: readonly string[], since?: number): readonly string[] {
    const reached = new Set([first]);
    for (const from of reached) for (const to of able) if (!this.isCut(from, to, since)) reached.add(to);
    return [...reached];
  }

  #takeStarts(started: readonly string[]): void {
    for (const node of started) this.disturbed.add(node);
    for (const node of [...started, ...this.#membership.left]) this.exited.delete(node);
  }

  #takeNodeFault(event: FaultEvent, line: number): void {
    const { fault, nodes, effect, edge } = event;
    const others = this.all.filter((each) => each.fault !== fault || !nodes.includes(each.node));
    this.all = edge === 'ends' ? others : [...others, ...nodes.map((node) => outageOf(event, node, line))];
    if (effect === 'stopped') for (const node of nodes) this.exited.delete(node);
  }

  #takeLinkFault(event: LinkFault): void {
    const former = this.links.find(({ fault }) => fault === event.fault);
    const others = this.links.filter((each) => each !== former);
    if (former !== undefined) this.cutMs += event.atMs - former.atMs;
    this.links = event.edge === 'ends' ? others : [...others, event];
  }
}

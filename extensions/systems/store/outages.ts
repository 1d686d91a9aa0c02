import type { Follower, View } from '../history/checker.ts';
import type { Effect, FaultEvent, HistoryEvent } from '../history/events.ts';

/** A fault of one node that is in force. */
export interface Outage {
  readonly node: string;
  readonly fault: string;
  readonly effect: Effect;
  readonly line: number;
}

/** The faults that are in force, by their effects. Checkers need not know the faults themselves. */
export class Outages implements View {
  all: readonly Outage[] = [];
  /** The fault that cuts links, if one does. */
  cut: (FaultEvent & HistoryEvent & { readonly line: number }) | undefined;
  /** The servers that have ended by themselves, each with its last words. */
  readonly exited = new Map<string, string>();
  /** The nodes that have had a fault since the cluster last came to rest. */
  readonly disturbed = new Set<string>();
  /** For how long links were cut since then. */
  cutMs = 0;
  #repairedAt = 0;

  readonly follow: Follower = (event, line) => {
    if (event.type === 'exited') this.exited.set(event.node, event.text);
    else if (event.type === 'waited' && event.for === 'contents' && this.isFaultless) {
      this.disturbed.clear();
      this.cutMs = 0;
    } else if (event.type === 'fault') this.#take(event, line);
  };

  get isFaultless(): boolean {
    return this.all.length === 0 && this.cut === undefined;
  }

  /** The faults in words. */
  condition(verb: 'is' | 'was'): string {
    const cut = this.cut?.nodes.map((node) => `${node} ${verb} ${this.cut?.text}`) ?? [];
    return [...this.all.map(({ node, effect }) => `${node} ${verb} ${effect}`), ...cut].join(' and ');
  }

  /** The nodes with one of these effects. */
  nodes(...effects: readonly Effect[]): readonly string[] {
    return [...new Set(this.all.flatMap(({ node, effect }) => (effects.includes(effect) ? node : [])))];
  }

  /** The outages of the nodes that have stored nothing since a line. */
  downSince(line = Number.POSITIVE_INFINITY): readonly Outage[] {
    return this.all.filter((each) => each.line < line && (each.effect === 'stopped' || each.effect === 'frozen'));
  }

  /** Whether nothing has passed in this direction since a line. */
  isCut(from: string, to: string, since = Number.POSITIVE_INFINITY): boolean {
    const { line = since, links = [] } = this.cut ?? {};
    return line < since && links.some((link) => link[0] === from && link[1] === to);
  }

  /** The nodes among `able` to which data can have spread from one of them since a line, also by way of others. */
  reachedFrom(first: string, able: readonly string[], since?: number): readonly string[] {
    const reached = new Set([first]);
    for (const from of reached) for (const to of able) if (!this.isCut(from, to, since)) reached.add(to);
    return [...reached];
  }

  /** Whether a node with a damaged file may have answered a call. */
  wasDamagedSince(line: number): boolean {
    return this.#repairedAt > line || this.all.some(({ effect }) => effect === 'damaged');
  }

  #take(event: FaultEvent & HistoryEvent, line: number): void {
    const { fault, nodes, effect, edge, links } = event;
    for (const node of nodes) this.disturbed.add(node);
    if (links !== undefined && this.cut) this.cutMs += event.atMs - this.cut.atMs;
    if (links !== undefined) this.cut = edge === 'begins' ? { ...event, line } : undefined;
    if (effect === undefined) return;
    const others = this.all.filter((each) => each.effect !== effect || !nodes.includes(each.node));
    this.all = edge === 'ends' ? others : [...others, ...nodes.map((node) => ({ node, fault, effect, line }))];
    if (effect === 'stopped') for (const node of nodes) this.exited.delete(node);
    if (effect === 'damaged') this.#repairedAt = line;
  }
}

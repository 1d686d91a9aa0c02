/** SC-24, SC-11 and CL-4: once faults are over, every node has every write, and all hold the same. */
import type { Replicated } from '../../driver.ts';
import type { CheckContext, Checker, Violation } from '../../history/checker.ts';
import type { HistoryEvent, Waited } from '../../history/events.ts';
import { seconds } from '../../run.ts';
import { Data } from '../../store/data.ts';
import { type Copy, type Dataset, nameOf, someOf } from '../../store/dataset.ts';
import { linesOf, lostIn } from '../../store/durability.ts';
import { situations } from '../situations.ts';

type Wait = Waited & HistoryEvent;

class Convergence {
  /** The nodes that got an empty disk since the last check, each with the line of that. */
  readonly replaced = new Map<string | undefined, number>();
  readonly #data: Data;

  constructor(
    private readonly nodes: readonly string[],
    private readonly context: CheckContext,
  ) {
    this.#data = context.view(Data);
  }

  violations(wait: Wait): readonly Violation[] {
    const { sets } = this.#data;
    const behind = sets.flatMap((set) => this.nodes.flatMap((node) => this.#behind(set.copy(node), wait)));
    return behind.length > 0 ? behind : sets.flatMap((set) => this.#differing(set, wait));
  }

  /** A node that has the newest write but lacks an older one is not catching up: it has lost that one. */
  #behind(copy: Copy, wait: Wait): readonly Violation[] {
    const [data, { node, dataset }, waited] = [this.#data, copy, `(waited ${seconds(wait.ms)})`];
    const property = this.replaced.has(node) && this.context.isChecked('SC-11') ? 'SC-11' : 'SC-24';
    const late = { property, kind: 'node does not catch up', isLate: true };
    const thrown = data.thrownBy(dataset.workload.readMethod(node), node);
    if (copy.called <= wait.since)
      return [{ ...late, message: `all nodes were started, but ${node} does not answer ${waited}${thrown}` }];
    const lost = new Set(this.context.isChecked('DU-1') ? lostIn(dataset, wait.since, this.nodes.length) : []);
    const lacking = copy.lacks(wait.since).filter((write) => !lost.has(write));
    if (lacking.length === 0) return [];
    const [lack, lines] = [`${node} lacks ${someOf(lacking.map(nameOf))}`, [...linesOf(lacking), copy.answered]];
    if (!data.newest || !data.ids.copy(node).shows(data.newest) || !this.#isFinal([copy], wait))
      return [{ ...late, lines, message: `all nodes were started, but ${lack} ${waited}${thrown}` }];
    const kind = lacking.every(({ item }) => item === undefined)
      ? 'replica keeps a deleted key'
      : 'replica lost writes';
    return [{ property, kind, lines, message: `${lack}, although it has the later ${data.newest.key} ${waited}` }];
  }

  /** A write with an unknown outcome may end up on all nodes or on none. */
  #differing(set: Dataset, wait: Wait): readonly Violation[] {
    const [write, copies] = [set.disputed(this.nodes), set.nodeCopies(wait.since)];
    if (write === undefined) return [];
    const holders = this.nodes.filter((node) => set.copy(node).held.get(write.key) === write);
    const message = `all nodes have caught up, but ${nameOf(write)} is only on ${holders.join(', ')} (waited ${seconds(wait.ms)})`;
    const lines = [write.called, ...copies.map(({ answered }) => answered)];
    return [{ property: 'CL-4', kind: 'copies differ', message, lines, isLate: !this.#isFinal(copies, wait) }];
  }

  /** A node that has fallen silent since its last answer may have changed. */
  #isFinal(copies: readonly Copy[], wait: Wait): boolean {
    return wait.for === 'contents' && copies.every(({ atMs }) => wait.atMs - atMs < this.context.header.settleMs / 2);
  }
}

/** Judges the copies of the nodes at each wait for `contents`. */
export function convergence({ nodes, readNode }: Replicated): Checker {
  return (context) => {
    const state = new Convergence(nodes, context);
    return (event, line) => {
      if (event.type === 'call' && event.method === 'replace') state.replaced.set(event.node, line);
      if (event.type !== 'waited' || !event.for.startsWith('contents') || readNode === undefined) return;
      const violations = state.violations(event);
      context.suspect(...violations.filter(({ isLate }) => isLate));
      if (event.for !== 'contents') return;
      context.fail(...violations.filter(({ isLate }) => !isLate));
      for (const property of ['SC-24', 'CL-4', ...(state.replaced.size > 0 ? ['SC-11'] : [])])
        context.checked(property);
      if (state.replaced.size > 0 && violations.length === 0)
        context.saw(situations.refilled, ...state.replaced.values());
      state.replaced.clear();
    };
  };
}

/** Tracks the driver's counts of full copies, so that checkers can tell how a node has caught up. */

import type { Follower, View } from '../../history/checker.ts';

/** Whether the count of a node has risen since it was last asked for. */
export interface Recount {
  readonly node: string;
  readonly hasRisen: boolean;
  /** The lines of the two answers. */
  readonly lines: readonly [before: number, now: number];
}

/** Follows the answers of `fullCopies`. */
export class CatchUps implements View {
  /** What the current event shows, unless it is the first count of its node. */
  recounted: Recount | undefined;
  readonly #counts = new Map<string, { readonly count: number; readonly line: number }>();
  readonly #latest = new Map<string, Recount>();

  readonly follow: Follower = (event, line, call) => {
    this.recounted = undefined;
    if (event.type !== 'answer' || event.error !== undefined || call?.method !== 'fullCopies') return;
    const { node = '' } = call;
    const [before, count] = [this.#counts.get(node), Number(event.value)];
    this.#counts.set(node, { count, line });
    if (before === undefined) return;
    this.recounted = { node, hasRisen: count > before.count, lines: [before.line, line] };
    this.#latest.set(node, this.recounted);
  };

  /** The latest two counts of a node, if one was taken before a line and the other after it. */
  across(node: string, line: number): Recount | undefined {
    const recount = this.#latest.get(node);
    return recount && recount.lines[0] < line && line < recount.lines[1] ? recount : undefined;
  }
}

/** Says for the table how the nodes of an episode have caught up, or which of them never did. */

import type { CheckContext } from '../../../history/checker.ts';
import type { Waited } from '../../../history/events.ts';
import { asReplicated } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { CatchUps } from '../../state/catchUps.ts';
import { Data } from '../../state/data.ts';
import { Outages } from '../../state/outages.ts';
import type { Episode } from './episodes.ts';

/** How one node has caught up, with the lines of the counts that show it. */
export interface Way {
  readonly isFull: boolean;
  readonly lines: readonly number[];
}

/** Looks at the nodes when the wait for their contents has ended. */
export class Recovery {
  readonly #catchUps: CatchUps;
  readonly #data: Data;
  readonly #outages: Outages;

  constructor(
    private readonly driver: Store,
    context: CheckContext,
  ) {
    this.#catchUps = context.view(CatchUps);
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
  }

  /**
   * Undefined unless the counts can be put down to the last of these episodes: it must be on one node, and either be the
   * only one or have left the count as it was.
   */
  wayIn(episodes: readonly Episode[]): Way | undefined {
    const episode = episodes.at(-1);
    const [node, ...others] = episode?.nodes ?? [];
    if (episode === undefined || node === undefined || others.length > 0) return undefined;
    const recount =
      node === asReplicated(this.driver)?.fixedLeader ? undefined : this.#catchUps.across(node, episode.began.line);
    if (recount === undefined || (recount.hasRisen && episodes.length > 1)) return undefined;
    return { isFull: recount.hasRisen, lines: recount.lines };
  }

  /** The nodes that still lack writes or do not answer, although the application has everything. */
  behind({ since }: Waited): readonly string[] {
    const { sets } = this.#data;
    const isBehind = (node?: string): boolean =>
      sets.some((set) => set.copy(node).called <= since || set.copy(node).lacks(since).length > 0);
    return asReplicated(this.driver)?.readNode === undefined || isBehind()
      ? []
      : this.#outages.members.filter(isBehind);
  }
}

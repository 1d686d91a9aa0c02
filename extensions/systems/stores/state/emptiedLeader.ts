/** Defines the event that tells what the nodes held after a fixed leader had come back with an empty disk. */

import { flag, listOf, natural, open, optional, words } from '../../../../model/util/schema.ts';
import { observation } from '../../history/observation.ts';

/** The name of the fault and of its step. */
export const EMPTY_DISK = 'empty-disk';

/** How many of the earlier ids a node holds; absent if it does not answer. */
interface Held {
  readonly node: string;
  readonly held?: number;
}

/** What the kit saw last. */
export interface EmptiedLeader {
  readonly leader: string;
  /** Whether the driver has started it anew. */
  readonly hasReturned: boolean;
  /** How many ids all nodes held before. */
  readonly ids: number;
  readonly copies: readonly Held[];
  readonly watchedMs: number;
}

/** Recorded at the end of the step `empty-fixed-leader`. */
export const fixedLeaderEmptied = observation(
  'fixed leader emptied',
  open<EmptiedLeader>({
    leader: words,
    hasReturned: flag,
    ids: natural,
    copies: listOf(open<Held>({ node: words, held: optional(natural) })),
    watchedMs: natural,
  }),
  ({ ids, copies }) =>
    `of ${ids} ids, ${copies.map(({ node, held }) => `${node} has ${held ?? 'no answer'}`).join(', ')}`,
);

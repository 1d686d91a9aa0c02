/** Names the two things that `compare` compares, be they builds or stores. */

/** One of the two. */
export type Side = 'base' | 'target';

/** Both, in the order in which they run. */
export const sides: readonly Side[] = ['base', 'target'];

/** The other one. */
export const opposite = { base: 'target', target: 'base' } as const;

/** One of a kind for each. */
export interface Both<T> {
  readonly base: T;
  readonly target: T;
}

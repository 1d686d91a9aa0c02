/** A value of the wanted form, or what is wrong with it. */
export type Checked<T, F extends Flaw = Flaw> = { readonly value: T } | { readonly flaws: readonly F[] };

/** What is wrong at one place of a document. */
export interface Flaw {
  /** JSON pointer (RFC 6901) to the place; empty for the whole document. */
  readonly pointer: string;
  /** The key at that place that is wrong itself; it may be a secret in the wrong place, so it is no part of the pointer. */
  readonly key?: string;
  /** What was found there. */
  readonly found: string;
  /** What should have been there. */
  readonly expected: string;
}

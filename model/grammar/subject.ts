import type { Rules } from './patterns.ts';

/**
 * The statements about one kind of object. Stored fixtures hold their text, so patterns may be added or widened, but never narrowed.
 * model/grammar/README.md says what no pattern may do.
 */
export interface Subject {
  /** They create its objects, in this order. */
  readonly opening: readonly string[];
  readonly statements: readonly string[];
  /** The patterns of all subjects may use them. */
  readonly rules?: Rules;
  /** So long the work that a statement starts may take. */
  readonly seconds?: number;
  /** It is drawn for this kind of cluster alone. */
  readonly onlyWith?: 'sharedData' | 'backends';
}

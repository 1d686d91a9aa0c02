import type { Difference } from './report.ts';

/** Differences that a sound frontend has by design. */
export interface Harmless {
  /** Why no user can come to harm by them. */
  readonly reason: string;
  /** The check that shows them; any when absent. A snapshot is an image, so `image` includes `restore`. */
  readonly of?: 'follower' | 'image' | 'restore';
  /** Each is a kind, or its first words: `Replica.state NORMAL for DECOMMISSION`, or `Replica.rowCount` for any value. */
  readonly kinds?: readonly string[];
  /** Fields below which anything may differ. */
  readonly below?: readonly string[];
  /** What must hold besides. */
  readonly when?: (difference: Difference) => boolean;
}

/** The visible version of the partition in which a difference lies. */
export function visibleVersionOf({ path }: Difference): number {
  return Number(path.findLast(({ expected }) => expected?.visibleVersion !== undefined)?.expected?.visibleVersion);
}

import type { Profile } from '../../../model/profile.ts';
import { type Rules, referenceRules } from '../../../model/replication/rules.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../../model/snapshot/rules.ts';

/** How a system decides, as its model is driven: what recordings are compared with. */
export interface Decisions {
  readonly profile: Profile;
  readonly rules: Rules;
  readonly snapshotRules: SnapshotRules;
}

/** The reference's decisions under a profile. */
export function decisionsOf(profile: Profile): Decisions {
  return { profile, rules: referenceRules, snapshotRules: referenceSnapshotRules };
}

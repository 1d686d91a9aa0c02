import type { Profile } from '../../model/profile.ts';

/** Whether the profile stands for a release rather than for the documents, which leaves more to the target. */
export function isRelease({ columns }: Profile): boolean {
  return columns === 'main';
}

/** Whether a system has declared that it writes through the first replica of each tablet, and has no failover. A release picks a living one. */
export function hasFixedPrimary(profile: Profile): boolean {
  return profile.loadsThrough === 'primaryReplica' && !isRelease(profile);
}

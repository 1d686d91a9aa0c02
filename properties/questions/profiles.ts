import type { Profile } from '../../model/profile.ts';

/** Whether the profile stands for a release rather than for the documents, which leaves more to the target. */
export function isRelease({ columns }: Profile): boolean {
  return columns === 'main';
}

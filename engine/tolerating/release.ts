import type { Adapter } from '../../adapters/adapter.ts';
import { type Profile, profileNamed, profiles } from '../../model/profile.ts';
import { configItems } from '../../model/replication/configItems.ts';
import type { KnownDeviation } from './deviation.ts';

/** The release whose habits are among these deviations. */
export function releaseOf(known: readonly KnownDeviation[]): Profile | undefined {
  const name = known.find(({ when }) => when?.explainedBy !== undefined)?.when?.explainedBy;
  return typeof name === 'string' ? profileNamed(name) : undefined;
}

/**
 * The profile of a release with the numbers that a target has in force: those that it has stated, and on a real system all that
 * its configuration gives.
 */
export function asRelease(
  release: Profile,
  inForce: Profile,
  { capabilities, stepping }: Pick<Adapter, 'capabilities' | 'stepping'>,
): Profile {
  const usual = new Map(Object.entries(profiles[inForce.name]));
  const stated = Object.entries(inForce).filter(
    ([key, value]) => JSON.stringify(value) !== JSON.stringify(usual.get(key)),
  );
  let profile: Profile = { ...release, ...Object.fromEntries(stated) };
  for (const { number, isOurs } of capabilities.has('virtualTime') && stepping === undefined ? [] : configItems) {
    if (number !== undefined && !isOurs) profile = { ...profile, ...number.change(profile, number.read(inForce)) };
  }
  return profile;
}

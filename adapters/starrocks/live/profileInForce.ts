import { type Profile, type ProfileName, profileNamed, profileNames } from '../../../model/profile.ts';
import { configItems, parsed } from '../../../model/replication/configItems.ts';
import { TargetError } from '../../adapter.ts';

/** What the configuration of a target says, by the names of its items. */
export type ConfigInForce = ReadonlyMap<string, string>;

/** The profile with the numbers that the target's configuration has in force; a value that the model cannot take is left out. */
export function profileInForce(profile: Profile, config: ConfigInForce): Profile {
  let inForce = profile;
  for (const { name, number, isOurs, type, least } of configItems) {
    const value = number === undefined || isOurs ? undefined : parsed(type, config.get(name) ?? '');
    if (number === undefined || value === undefined || Number(value) < least) continue;
    inForce = { ...inForce, ...number.change(inForce, Number(value)) };
  }
  return inForce;
}

/**
 * The profile that describes a release; undefined when none does. Only the reference says of itself that it behaves as documented.
 * @param version as SHOW FRONTENDS shows it: `3.4.2-c15ba7c`, or for a build of a branch `branch-3.5-c15ba7c` and `main-c15ba7c`
 */
export function releaseOf(version: string): ProfileName | undefined {
  if (/^(?:[\d.]+-)?main\b/.test(version)) return 'starrocks-main';
  const [, release] = /^(?:branch-)?((?:documented-)?\d+\.\d+)/.exec(version) ?? [];
  return profileNames.find((name) => name.replace('starrocks-', '') === release);
}

/**
 * The profile of a release, or that of the main branch when the version is unknown.
 * @param named takes the place of main, since a build is named after its branch, and the main branch of a fork may be of any release
 */
export function profileOfRelease(version: string, named?: ProfileName): Profile {
  const shown = releaseOf(version) ?? 'starrocks-main';
  return asPatched(known(shown === 'starrocks-main' ? (named ?? shown) : shown), version);
}

/** A version as it is told to the user. */
export function versionText(version: string, named?: ProfileName): string {
  const [shown, { name }] = [releaseOf(version), profileOfRelease(version, named)];
  if (shown === name) return version;
  const taken = `taken for ${name.replace('starrocks-', '')}`;
  if (isRelease42(version)) return `${version} (4.2 is newer than any build that the kit has seen, ${taken})`;
  return `${version} (${shown === undefined ? 'an unknown version, ' : ''}${taken})`;
}

/** What a verdict on this version leaves open because the kit has not seen its release, one sentence each. */
export function unseenOf(version: string, hasSharedData: boolean): readonly string[] {
  if (!isRelease42(version)) return [];
  const excused =
    'the kit has never run against 4.2: its lists still tolerate deviations that 4.2 may have fixed, such as';
  if (!hasSharedData) return [`${excused} those of SC-1 and SC-7 about tasks of dropped tablets`];
  return [
    `${excused} those of RS-5 and SN-20`,
    'not checked of 4.2: the file snapshot_meta.json, vacuum in two rounds, and images in the format v3',
  ];
}

function isRelease42(version: string): boolean {
  return /^(?:branch-)?4\.2(?!\d)/.test(version);
}

/** So seldom the checkpoint workers of 3.4 and of early 3.5 look for work. The 10 s of later ones fit into the steps of a job. */
const CHECKPOINT_POLL_MS = 60_000;

/**
 * A profile with what only the version of a frontend tells: how long its images may take, and that up to 3.5.2 nobody tells what a
 * move evens out.
 * @param release the one that the version is taken for
 */
export function asPatched(profile: Profile, version: string, release = profile): Profile {
  const isSilent = profile.name === 'starrocks-3.5' && /^3\.5\.[0-2](?!\d)/.test(version);
  const patched = isSilent ? { ...profile, showsBalanceTypes: false } : profile;
  const pollsSeldom = release.name === 'starrocks-3.4' || release.name === 'starrocks-3.5';
  return pollsSeldom ? { ...patched, imageWaitMs: CHECKPOINT_POLL_MS } : patched;
}

/**
 * Refuses a release that no profile describes, or that is not known yet.
 * @throws TargetError `unable`, with what can be judged
 */
export function expectKnownRelease(version: string): void {
  if (version === 'NULL') {
    throw new TargetError(
      'unable',
      'the leader has only just started and does not tell its release yet; try again soon',
    );
  }
  const [, major, minor] = /^(?:branch-)?(\d+)\.(\d+)/.exec(version) ?? [];
  const isOlder = major !== undefined && (Number(major) < 3 || (Number(major) === 3 && Number(minor) < 4));
  if (!isOlder) return;
  throw new TargetError('unable', `the target is StarRocks ${version}; releases before 3.4 are not supported`);
}

function known(name: ProfileName): Profile {
  const profile = profileNamed(name);
  if (profile === undefined) throw new RangeError(`no profile ${name}`);
  return profile;
}

import { type Cited, cited } from '../clauses.ts';
import type { SnapshotProfile } from './profile.ts';
import type { Job, Volume } from './state.ts';

/** What ON knows when it decides. */
export interface OnFacts {
  readonly isOn: boolean;
  readonly volume: string;
  readonly volumeExists: boolean;
}

/** What DROP STORAGE VOLUME knows when it decides. */
export interface DropVolumeFacts {
  readonly volume: Volume;
  /** The volume for snapshots, while ON. */
  readonly snapshotVolume: string | undefined;
  readonly hasTables: boolean;
}

/** The decisions about ON, OFF and the volumes (S01, S02, S07). */
export interface SwitchRules {
  /** The volume of ON, given the one that was named and the one that the cluster was bootstrapped with. */
  volumeForOn(
    named: string | undefined,
    volumes: readonly Volume[],
    builtin: string,
    profile: SnapshotProfile,
  ): string | undefined;
  /** Why ON is refused, or undefined (interpretation 22). */
  onRefusal(facts: OnFacts): string | undefined;
  /** Why OFF is refused, or undefined (interpretation 22). */
  offRefusal(isOn: boolean): string | undefined;
  /** Whether OFF ends the job that is under way (interpretation 24). */
  offEndsJob(profile: SnapshotProfile): boolean;
  /** Whether OFF takes this snapshot away. */
  offExpires(job: Job): boolean;
  /** Why a volume cannot be dropped, or undefined (snapshots.md#dropping-the-volume). */
  dropVolumeRefusal(facts: DropVolumeFacts, profile: SnapshotProfile): string | undefined;
}

/** How ON and OFF are refused when there is nothing to switch. */
export const IS_ON = 'Automated snapshot has been turn on';
export const IS_OFF = 'Automated snapshot has not been turn on';

export const referenceSwitchRules: Cited<SwitchRules> = {
  volumeForOn: cited(
    ['S02', 'S20'],
    (named, volumes, builtin, profile) =>
      named ?? (profile.defaultVolume === 'builtin' ? builtin : volumes.find(({ isDefault }) => isDefault)?.name),
  ),
  onRefusal: cited(['S01', 'S02'], ({ isOn, volume, volumeExists }) => {
    if (isOn) return IS_ON;
    return volumeExists ? undefined : `Unknown storage volume: ${volume}`;
  }),
  offRefusal: cited(['S07'], (isOn) => (isOn ? undefined : IS_OFF)),
  offEndsJob: cited(['S07'], ({ jobAtOff }) => jobAtOff === 'ends'),
  offExpires: cited(['S07'], (job) => job.state === 'FINISHED'),
  dropVolumeRefusal: cited(['S02', 'S07'], ({ volume, snapshotVolume, hasTables }, { guardsVolume }) => {
    if (volume.isDefault) return `default storage volume can not be removed: ${volume.name}`;
    if (guardsVolume && snapshotVolume === volume.name) {
      return `Snapshot enabled on storage volume '${volume.name}', drop volume failed.`;
    }
    return hasTables ? `Storage volume '${volume.name}' is referenced by dbs or tables` : undefined;
  }),
};

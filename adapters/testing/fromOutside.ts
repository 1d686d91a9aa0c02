import type { BucketView, VolumeView } from '../../model/views/sharedData.ts';
import type { Observation, SyncAdapter } from '../adapter.ts';
import { overriding } from './doubles.ts';

const trimmed = (location: string): string => location.replace(/\/+$/, '');

/** The bucket with its folders under the volumes that were seen last, not those that there are. */
function asLabelled(bucket: BucketView, are: readonly VolumeView[], seen: readonly VolumeView[]): BucketView {
  const folders = bucket.folders.map((folder) => {
    const location = trimmed(are.find(({ name }) => name === folder.volume)?.location ?? folder.volume);
    return { ...folder, volume: seen.find((volume) => trimmed(volume.location) === location)?.name ?? location };
  });
  return { ...bucket, folders };
}

/** The adapter as somebody sees it who can only ask the leader FE: while that is down, its metadata are those seen last. */
export function fromOutside(adapter: SyncAdapter): SyncAdapter {
  return overriding(adapter, (session) => {
    let last: Observation['sharedData'];
    const observe = (): Observation => {
      const observation = session.observe();
      const { sharedData: now } = observation;
      if (now === undefined) return observation;
      const { isUp, bucket, restoreState, snapshots: followerSnapshots, jobs: followerJobs } = now;
      last =
        isUp || last === undefined
          ? { ...now, followerSnapshots, followerJobs }
          : { ...last, isUp, bucket: asLabelled(bucket, now.catalog.volumes, last.catalog.volumes), restoreState };
      return { ...observation, sharedData: last };
    };
    return { observe };
  });
}

import type { ObjectStore } from '../../../../adapters/objects/store.ts';
import { type BucketReader, createBucketReader } from '../../../../adapters/starrocks/sharedData/bucket.ts';
import { unseenSharedData } from '../../../../adapters/withoutTablets.ts';
import type { BucketView } from '../../../../model/views/sharedData.ts';
import type { ClusterSnapshotRow } from '../../../../model/views/snapshot.ts';

/** A bucket that is only read. */
export interface WatchedBucket {
  readonly store: Pick<ObjectStore, 'get' | 'list'>;
  readonly name: string;
}

/** Larger images are not fetched to compare their checksum: that they are there must do. */
const MOST_READ_BYTES = 64 * 2 ** 20;

/**
 * Reads the folders of snapshots that lie where one was ever listed: one listing of a few objects for each volume, and every file once.
 */
export function createFolderReader({
  store,
  name,
}: WatchedBucket): (snapshots: readonly ClusterSnapshotRow[]) => Promise<BucketView> {
  const readers = new Map<string, BucketReader>();
  const start = `s3://${name}/`;
  return async (snapshots) => {
    for (const { STORAGE_PATH: path } of snapshots) {
      const prefix = path.startsWith(start) ? path.slice(start.length).replace(/[^/]+\/*$/, '') : '';
      if (!prefix.endsWith('/meta/image/') || readers.has(prefix)) continue;
      const place = { prefix, placeOf: (key: string) => `${start}${key}` };
      readers.set(prefix, createBucketReader(store, place, MOST_READ_BYTES));
    }
    const views: BucketView[] = [];
    for (const reader of readers.values()) views.push(await reader.view(await reader.list(), []));
    return { ...unseenSharedData.bucket, folders: views.flatMap(({ folders }) => folders) };
  };
}

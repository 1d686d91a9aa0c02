import type { Observation } from '../../../../adapters/adapter.ts';
import { unlistedAfter } from '../../../../adapters/observing/unlisted.ts';
import { askRows } from '../../../../adapters/starrocks/connection/ask.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { createRowReader, type RowReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import { unseenSharedData, withoutTablets } from '../../../../adapters/withoutTablets.ts';
import type { Profile } from '../../../../model/profile.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../../model/views/snapshot.ts';
import type { Unlisted } from '../../../../model/views/unlisted.ts';
import type { LeaderReader, Poll, SnapshotHealth } from './poll.ts';
import { createFolderReader, type WatchedBucket } from './snapshotFolders.ts';

/**
 * Looks at a cluster with shared data: at both views of its snapshots, which are two statements, and at their folders where its bucket
 * is known.
 */
export function snapshotReader(wire: Wire, profile: Profile, bucket: WatchedBucket | undefined): LeaderReader {
  const readFolders = bucket === undefined ? undefined : createFolderReader(bucket);
  const readSnapshots = createRowReader(clusterSnapshotsView);
  const readJobs = createRowReader(clusterSnapshotJobsView);
  let before = withoutTablets(0, unseenSharedData);
  let now = before;
  let unlistedBefore: Unlisted | undefined;
  let unlisted: Unlisted | undefined;
  return {
    look: async (again) => {
      if (!again) {
        before = now;
        unlistedBefore = unlisted;
      }
      const snapshots = await list(wire, 'cluster_snapshots', readSnapshots);
      const jobs = await list(wire, 'cluster_snapshot_jobs', readJobs);
      const views = { snapshots, jobs, followerSnapshots: snapshots, followerJobs: jobs };
      const folders = await readFolders?.(snapshots);
      now = withoutTablets(0, { ...unseenSharedData, ...views, ...(folders === undefined ? {} : { bucket: folders }) });
      const seen = folders === undefined ? {} : { snapshotsInBucket: folders.folders.length };
      unlisted = unlistedAfter(unlistedBefore, performance.now(), views);
      return { ...pollOf(before, now, profile, seen), unlisted };
    },
  };
}

async function list<Row>(wire: Wire, table: string, read: RowReader<Row>): Promise<readonly Row[]> {
  const sql = `SELECT * FROM information_schema.${table}`;
  const answer = await askRows(wire, sql);
  // Releases differ in how they write the names of these columns.
  return read(sql, { ...answer, columns: answer.columns.map((name) => name.toUpperCase()) });
}

const ended: readonly string[] = ['FINISHED', 'EXPIRED', 'DELETED', 'ERROR'];

function pollOf(
  before: Observation,
  after: Observation,
  profile: Profile,
  inBucket: Pick<SnapshotHealth, 'snapshotsInBucket'>,
): Poll {
  const { snapshots = [], jobs = [] } = after.sharedData ?? {};
  const health = {
    snapshots: snapshots.length,
    unfinishedJobs: jobs.filter(({ STATE }) => !ended.includes(STATE)).length,
    failedJobs: jobs.filter(({ STATE }) => STATE === 'ERROR').length,
    ...inBucket,
  };
  return { before, after, health, profile };
}

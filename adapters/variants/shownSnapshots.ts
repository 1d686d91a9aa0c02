import { memoized } from '../../model/util/memo.ts';
import type { BucketView, SharedDataView, SnapshotFolderView } from '../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow, ClusterSnapshotRow } from '../../model/views/snapshot.ts';
import type { Showing, SoundVariant } from './variant.ts';

type Jobs = readonly ClusterSnapshotJobRow[];

function showing(change: (view: SharedDataView) => Partial<SharedDataView>): () => Showing {
  const shown = memoized((view: SharedDataView) => ({ ...view, ...change(view) }));
  return () => (seen) => (seen.sharedData === undefined ? seen : { ...seen, sharedData: shown(seen.sharedData) });
}

function showingJobs(change: (jobs: Jobs) => Jobs): () => Showing {
  const changed = memoized(change);
  return showing(({ jobs, followerJobs }) => ({ jobs: changed(jobs), followerJobs: changed(followerJobs) }));
}

/** The five files of a whole snapshot get other names, and no journal ids can be read from them. */
const renamed = memoized(
  (folder: SnapshotFolderView): SnapshotFolderView => ({
    ...folder,
    files: folder.files.map((file) => ({ ...file, path: `part-${file.path.replace('/', '-')}` })),
    feJournalId: 0,
    starmgrJournalId: 0,
    isIntact: folder.isIntact && folder.files.filter(({ bytes }) => bytes > 0).length >= 5,
  }),
);
const renamedFolders = memoized((folders: BucketView['folders']) => folders.map(renamed));
const renamedIn = memoized((bucket: BucketView) => ({ ...bucket, folders: renamedFolders(bucket.folders) }));

const datedByFinish = memoized((jobs: Jobs) =>
  memoized((rows: readonly ClusterSnapshotRow[]) =>
    rows.map((row) => {
      const job = jobs.find((other) => other.SNAPSHOT_NAME === row.SNAPSHOT_NAME);
      return { ...row, CREATED_TIME: job?.FINISHED_TIME ?? row.CREATED_TIME };
    }),
  ),
);

/** Multiplying by a number that shares no factor with the modulus keeps ids apart, and mixes their order. */
function scattered(id: string): string {
  return String((BigInt(id) * 6_364_136_223_846_793_005n) % 2n ** 62n);
}

/** Other ways to show the snapshots of the reference. */
export const shownSnapshotVariants: readonly SoundVariant[] = [
  {
    name: 'captured-while-snapshoting',
    clauses: ['S09', 'S10'],
    story: 'a job is SNAPSHOTING from its start, and captures the cluster in that state',
    shows: showingJobs((jobs) =>
      jobs.map((row) => (row.STATE === 'INITIALIZING' ? { ...row, STATE: 'SNAPSHOTING' } : row)),
    ),
    differs: ['RS-2'],
  },
  {
    name: 'files-with-other-names',
    clauses: ['S05'],
    story: 'the files in the folder of a snapshot have other names than those of StarRocks',
    shows: showing(({ bucket }) => ({ bucket: renamedIn(bucket) })),
  },
  {
    name: 'snapshot-dated-by-its-finish',
    clauses: ['S08'],
    story: 'a snapshot counts as created when its job has finished',
    shows: showing(({ jobs, snapshots, followerJobs, followerSnapshots }) => ({
      snapshots: datedByFinish(jobs)(snapshots),
      followerSnapshots: datedByFinish(followerJobs)(followerSnapshots),
    })),
    differs: ['SN-16'],
  },
  {
    name: 'job-ids-at-random',
    clauses: ['S09'],
    story: 'the id of a job says nothing about its age',
    shows: showingJobs((jobs) => jobs.map((row) => ({ ...row, JOB_ID: scattered(row.JOB_ID) }))),
    differs: ['SJ-3'],
  },
  {
    name: 'jobs-stay-finished',
    clauses: ['S06', 'S09'],
    story: 'a job that has made a snapshot stays FINISHED when that is deleted',
    shows: showingJobs((jobs) =>
      jobs.map((row) => (row.STATE === 'EXPIRED' || row.STATE === 'DELETED' ? { ...row, STATE: 'FINISHED' } : row)),
    ),
    differs: ['SN-4', 'SN-8'],
  },
];

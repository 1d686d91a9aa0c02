import type { WireSharedData } from '../../adapters/stdio/wireTypes.ts';
import {
  count,
  definition,
  described,
  flag,
  listOf,
  mapOf,
  named,
  oneOf,
  optional,
  orNull,
} from '../../model/util/schema.ts';
import type { FrontendView, SnapshotFileView, SnapshotFolderView, VolumeView } from '../../model/views/sharedData.ts';
import type { ClusterSnapshotJobRow, ClusterSnapshotRow } from '../../model/views/snapshot.ts';
import { cell, cellId, MANY, SOME, signed } from './cells.ts';

const clockTime = named(
  'clockTime',
  'Milliseconds on the wall clock of the leader, negative if that was set back to before open; null while it has not come.',
  orNull(signed),
);

type Catalog = NonNullable<WireSharedData['catalog']>;

const snapshot = definition<ClusterSnapshotRow>('snapshot', 'A row of information_schema.cluster_snapshots.', {
  SNAPSHOT_NAME: cell,
  SNAPSHOT_TYPE: cell,
  CREATED_TIME: clockTime,
  FE_JOURNAL_ID: count,
  STARMGR_JOURNAL_ID: count,
  PROPERTIES: cell,
  STORAGE_VOLUME: cell,
  STORAGE_PATH: cell,
});

const snapshotJob = definition<ClusterSnapshotJobRow>(
  'snapshotJob',
  'A row of information_schema.cluster_snapshot_jobs.',
  {
    SNAPSHOT_NAME: cell,
    JOB_ID: cellId,
    CREATED_TIME: clockTime,
    FINISHED_TIME: clockTime,
    STATE: oneOf(['INITIALIZING', 'SNAPSHOTING', 'UPLOADING', 'FINISHED', 'EXPIRED', 'DELETED', 'ERROR']),
    DETAIL_INFO: cell,
    ERROR_MESSAGE: cell,
  },
);

const frontend = definition<FrontendView>('frontend', 'A frontend.', {
  host: cell,
  role: oneOf(['leader', 'follower', 'observer']),
});

const sharedTable = definition<NonNullable<Catalog['tables']>[number]>('sharedTable', 'A table.', {
  name: cell,
  database: cell,
  volume: cell,
  path: described('Where its data lies: begins with the location of its volume.', cell),
  visibleVersion: count,
  loads: optional(
    'The loads whose rows are visible, sorted. Left out when the table cannot be read.',
    listOf(cell, MANY),
  ),
});

const volume = definition<VolumeView>('volume', 'A storage volume.', {
  name: cell,
  location: cell,
  isDefault: flag,
  comment: cell,
});

const catalog = definition<Catalog>(
  'catalog',
  'What the cluster holds, as SHOW statements list it. Each list is sorted by name, and empty when left out.',
  {
    catalogs: optional(listOf(cell, MANY)),
    databases: optional(listOf(cell, MANY)),
    views: optional(listOf(cell, MANY)),
    users: optional(listOf(cell, MANY)),
    roles: optional(listOf(cell, MANY)),
    grants: optional('user -> table.', listOf(cell, MANY)),
    loadJobs: optional(listOf(cell, MANY)),
    resourceGroups: optional(listOf(cell, MANY)),
    functions: optional(listOf(cell, MANY)),
    recycled: optional('Tables in the recycle bin.', listOf(cell, MANY)),
    tables: optional(listOf(sharedTable, MANY)),
    volumes: optional(listOf(volume, SOME)),
  },
);

const file = definition<SnapshotFileView>('file', 'An object in it.', {
  path: described('Below the folder, for example v2/image.42.', cell),
  bytes: count,
  etag: described('Another one when its content has changed.', cell),
});

const folder = definition<SnapshotFolderView>('folder', 'The folder of a snapshot.', {
  volume: cell,
  serviceId: cell,
  name: described('The name of the snapshot.', cell),
  files: listOf(file, MANY),
  feJournalId: described('The highest N of v2/image.N; 0 without one.', count),
  starmgrJournalId: described('The highest M of starmgr/image.M; 0 without one.', count),
  isIntact: described('Whether v2/checksum.N fits v2/image.N, and the images are whole.', flag),
});

const bucket = definition<WireSharedData['bucket']>('bucket', 'The object store as it is listed.', {
  folders: described('Folders of snapshots, below meta/image/.', listOf(folder, SOME)),
  strays: optional(
    'Keys of objects that are neither in such a folder nor data, by volume: none are expected.',
    listOf(cell, MANY),
  ),
  data: optional(
    'Fingerprints of the data objects by their keys, which begin with the location of the volume.',
    mapOf(cell, MANY),
  ),
});

/** What a program shows of a cluster with shared data. */
export const sharedData = definition<WireSharedData>(
  'sharedData',
  'A cluster that keeps its data in an object store, and what lies in the store. Everything else but nowMs is left out then. What is left out here is empty, or as in a cluster at rest.',
  {
    isUp: optional(
      'Whether the leader answers; true when left out. While it does not, everything but the bucket is as it was seen last.',
      flag,
    ),
    clockMs: optional('The wall clock of the leader, on the clock of all times; nowMs when left out.', signed),
    intervalMs: described('automated_cluster_snapshot_interval_seconds in force, in milliseconds.', count),
    snapshots: described('information_schema.cluster_snapshots.', listOf(snapshot, SOME)),
    jobs: described('information_schema.cluster_snapshot_jobs.', listOf(snapshotJob, MANY)),
    followerSnapshots: optional(
      'The same as another frontend shows it; the same rows when left out.',
      listOf(snapshot, SOME),
    ),
    followerJobs: optional(
      'The same as another frontend shows it; the same rows when left out.',
      listOf(snapshotJob, MANY),
    ),
    catalog: optional(catalog),
    frontends: optional('SHOW FRONTENDS.', listOf(frontend, SOME)),
    computeNodes: optional('Hosts of the compute nodes.', listOf(cell, MANY)),
    bucket: bucket,
    restoreState: optional(
      'restoring until nodes and volumes are as the file of a restore says; finished when left out.',
      oneOf(['restoring', 'finished']),
    ),
  },
);

import { bool, id, int, oneOf, orNull, text, time } from './columns.ts';
import { type RowOf, view } from './view.ts';

/** information_schema.cluster_snapshots (S08; snapshots.md#view-cluster_snapshots). */
export const clusterSnapshotsView = view('information_schema.cluster_snapshots', {
  SNAPSHOT_NAME: text,
  SNAPSHOT_TYPE: text,
  CREATED_TIME: time,
  FE_JOURNAL_ID: int,
  STARMGR_JOURNAL_ID: int,
  PROPERTIES: text,
  STORAGE_VOLUME: text,
  STORAGE_PATH: text,
});
export type ClusterSnapshotRow = RowOf<typeof clusterSnapshotsView>;

/** A job passes through the first six in order. */
export const jobStates = [
  'INITIALIZING',
  'SNAPSHOTING',
  'UPLOADING',
  'FINISHED',
  'EXPIRED',
  'DELETED',
  'ERROR',
] as const;

/** information_schema.cluster_snapshot_jobs (S09; snapshots.md#job-states, snapshots.md#view-cluster_snapshot_jobs). */
export const clusterSnapshotJobsView = view('information_schema.cluster_snapshot_jobs', {
  SNAPSHOT_NAME: text,
  JOB_ID: id,
  CREATED_TIME: time,
  FINISHED_TIME: time,
  STATE: oneOf(...jobStates),
  DETAIL_INFO: text,
  ERROR_MESSAGE: text,
});
export type ClusterSnapshotJobRow = RowOf<typeof clusterSnapshotJobsView>;

/** ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT (S19; snapshots.md#showing-the-settings). */
export const snapshotStatusView = view('ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT', {
  Enabled: bool,
  Interval: orNull(text),
  StorageVolume: orNull(text),
  LastSnapshotTime: orNull(time),
  NextSnapshotTime: orNull(time),
});

import { needed, optional } from '../fields.ts';
import { i64, list, opaque, struct, text } from '../thrift.ts';
import { method } from '../thriftCalls.ts';

/** The views that the kit reads of a cluster with shared data: FrontendService in `gensrc/thrift`. Fields are named as columns. */

const rights = struct({ rights: needed(1, struct({ databases: optional(1, text), user: optional(4, opaque) })) });
const table = { table_schema: optional(1, text), table_name: optional(2, text), properties: optional(11, text) };

/** Asks for `information_schema.tables_config`. */
export const getTablesConfig = method('getTablesConfig', rights, struct({ rows: optional(1, list(struct(table))) }));

const tableType = struct({
  table_schema: optional(2, text),
  table_name: optional(3, text),
  table_type: optional(4, text),
});

/** Asks for `information_schema.tables`. */
export const getTablesInfo = method('getTablesInfo', rights, struct({ rows: optional(1, list(tableType)) }));

const snapshotType = struct({
  snapshot_name: optional(1, text),
  snapshot_type: optional(2, text),
  created_time: optional(3, i64),
  fe_journal_id: optional(4, i64),
  starmgr_journal_id: optional(5, i64),
  properties: optional(6, text),
  storage_volume: optional(7, text),
  storage_path: optional(8, text),
});

/** Asks for `information_schema.cluster_snapshots`. */
export const getSnapshots = method(
  'getClusterSnapshotsInfo',
  struct({}),
  struct({ rows: optional(1, list(snapshotType)) }),
);

const jobType = struct({
  snapshot_name: optional(1, text),
  job_id: optional(2, i64),
  created_time: optional(3, i64),
  finished_time: optional(4, i64),
  state: optional(5, text),
  detail_info: optional(6, text),
  error_message: optional(7, text),
});

/** Asks for `information_schema.cluster_snapshot_jobs`. */
export const getSnapshotJobs = method(
  'getClusterSnapshotJobsInfo',
  struct({}),
  struct({ rows: optional(1, list(jobType)) }),
);

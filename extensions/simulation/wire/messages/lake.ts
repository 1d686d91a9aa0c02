import { needed, optional, type ValueOf } from '../fields.ts';
import { bool, int32, int64, message, repeated, string } from '../protobuf.ts';

/** The service for tablets in an object store: `lake_service.proto` in StarRocks' `gensrc/proto`. */

const statusType = message({ code: needed(1, int32), message: optional(2, string) });
const transactionType = message({
  id: needed(1, int32),
  commitSeconds: optional(2, int32),
  hasCombinedLog: optional(3, bool),
  /** It is published even without its log. */
  isForced: optional(5, bool),
  /** Unlike the id, it is not used again after a restore. */
  globalId: optional(7, int64),
  /** Only a transaction of several statements has any. */
  loadIds: optional(8, repeated(message({}))),
});
export type Transaction = ValueOf<typeof transactionType>;

const numbers = repeated(int32);
const tabletIds = optional(1, numbers);
const someTabletIds = needed(1, numbers);
/** Transactions of which no details are given. */
const transactionIds = optional(2, numbers);

/** Makes one version of each transaction, after the base. */
export const publishRequest = message({
  tabletIds: someTabletIds,
  baseVersion: needed(3, int32),
  newVersion: needed(4, int32),
  timeoutMs: optional(6, int32),
  transactions: needed(7, repeated(transactionType)),
  /** The new version is not stored, but handed to the node that bundles it. */
  isAggregated: optional(9, bool),
});
export type LakePublishRequest = ValueOf<typeof publishRequest>;

/** The same for several nodes, of which one is asked, and stores all of the new metadata in one object. */
export const aggregateRequest = message({
  nodes: optional(1, repeated(message({ host: optional(1, string), port: optional(2, int32) }))),
  requests: needed(2, repeated(publishRequest)),
});
export const publishResponse = message({ failed: tabletIds, status: needed(3, statusType) });

/** Keeps what transactions have written to the new tablets of a running job, under the versions that they have made. */
export const publishLogsRequest = message({
  tabletIds: someTabletIds,
  versions: needed(3, numbers),
  transactions: needed(4, repeated(transactionType)),
});
/** The same for one transaction. */
export const publishLogRequest = message({
  tabletIds: someTabletIds,
  version: needed(3, int32),
  transaction: needed(4, transactionType),
});
export const publishLogResponse = message({ failed: tabletIds });

/** Merges the rows of a version, in a transaction that is then published like a load. */
export const compactRequest = message({
  tabletIds: someTabletIds,
  transactionId: needed(2, int32),
  version: needed(3, int32),
  isBase: optional(7, bool),
});
export const compactResponse = message({ failed: tabletIds, status: needed(7, statusType) });

/** Removes what transactions have written, but only if `skipsCleanUp` is there and false. */
export const abortRequest = message({
  tabletIds,
  transactionIds,
  skipsCleanUp: optional(3, bool),
  transactions: optional(5, repeated(transactionType)),
});
/** Removes only their logs. */
export const deleteLogsRequest = message({
  tabletIds: someTabletIds,
  transactionIds,
  transactions: optional(3, repeated(transactionType)),
});
export const deleteLogsResponse = message({ status: needed(1, statusType) });

/** Removes the objects of tablets of one partition. */
export const deleteTabletsRequest = message({ tabletIds: someTabletIds });
/** Removes the folder of a tablet. The request also has a path, which a node uses only to notice a repetition. */
export const dropTableRequest = message({ tabletId: needed(1, int32) });
/** The answer to both. */
export const deletionResponse = message({ failed: tabletIds, status: needed(2, statusType) });

/** Asks for the sizes of tablets. */
export const statsRequest = message({
  tablets: optional(1, repeated(message({ tabletId: needed(1, int32), version: needed(2, int32) }))),
});
export const statsResponse = message({
  tablets: optional(
    1,
    repeated(message({ tabletId: needed(1, int32), rows: needed(2, int32), bytes: needed(3, int32) })),
  ),
});

const oldestType = repeated(message({ tabletId: needed(1, int32), minVersion: optional(2, int32) }));

/** Removes the versions before one, unless they were still visible at a time. */
export const vacuumRequest = message({
  tabletIds,
  minRetainVersion: optional(2, int32),
  graceSeconds: optional(3, int32),
  /** With `deletesLogs`, the logs of all transactions before it go. */
  oldestActiveId: optional(4, int32),
  deletesLogs: optional(5, bool),
  tablets: optional(7, oldestType),
  /** Whether the objects to remove are those that the tablets share, or each one's own. */
  isBundled: optional(8, bool),
  retained: optional(9, repeated(int32)),
});
export type VacuumRequest = ValueOf<typeof vacuumRequest>;

export const vacuumResponse = message({
  status: needed(1, statusType),
  files: needed(2, int32),
  bytes: needed(3, int32),
  version: needed(4, int32),
  tablets: optional(5, oldestType),
  extraBytes: needed(6, int32),
});

/** Removes the versions of a range that were committed before a time, and all rows that no version names. */
export const fullVacuumRequest = message({
  partitionId: optional(1, int32),
  /** Any one of the partition. */
  tabletId: optional(2, int32),
  fromVersion: optional(3, int32),
  belowVersion: optional(4, int32),
  /** The rows and logs of this transaction and all later ones stay. */
  oldestActiveId: optional(5, int32),
  graceSeconds: optional(6, int32),
  retained: optional(7, numbers),
});
export type FullVacuumRequest = ValueOf<typeof fullVacuumRequest>;

export const fullVacuumResponse = message({
  status: needed(1, statusType),
  files: needed(2, int32),
  bytes: needed(3, int32),
});

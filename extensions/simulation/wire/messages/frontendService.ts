import { needed, optional, type ValueOf } from '../fields.ts';
import { bool, i32, i64, list, opaque, struct, text } from '../thrift.ts';
import { method } from '../thriftCalls.ts';
import { outcomeType, replicasType, statusType, uniqueIdType } from './common.ts';
import { deploymentType, locationsType, nodesType, sinkPartitionType } from './plans.ts';

/** What backends ask of the frontend for their clients: FrontendService in StarRocks' `gensrc/thrift`. */

const loader = {
  user: needed(2, text),
  password: needed(3, text),
  database: needed(4, text),
  table: needed(5, text),
};

/** Begins the transaction of a stream load. */
export const loadTxnBegin = method(
  'loadTxnBegin',
  struct({ ...loader, clientHost: optional(6, text), label: needed(7, text), loadId: needed(11, uniqueIdType) }),
  struct({ status: needed(1, statusType), transactionId: optional(2, i64) }),
);

/** Asks for the plan of a stream load. */
export const streamLoadPut = method(
  'streamLoadPut',
  struct({
    ...loader,
    loadId: needed(7, uniqueIdType),
    transactionId: needed(8, i64),
    fileType: needed(9, i32),
    format: needed(10, i32),
    partitions: optional(15, text),
  }),
  struct({ status: needed(1, statusType), plan: optional(2, deploymentType) }),
);

/** What a backend reports a stream load when it ends it. */
const attachmentType = struct({ loadType: needed(1, i32), byHand: needed(10, struct({ loadedRows: needed(1, i64) })) });

const commitType = struct({
  ...loader,
  transactionId: needed(7, i64),
  waits: needed(8, bool),
  stored: needed(9, replicasType),
  attachment: optional(11, attachmentType),
  timeoutMs: needed(12, i64),
  failed: needed(13, replicasType),
});

/** Checks the quorum of a stream load, and journals it as prepared. */
export const loadTxnPrepare = method('loadTxnPrepare', commitType, outcomeType);

/** Commits a stream load, and waits for its publication. */
export const loadTxnCommit = method('loadTxnCommit', commitType, outcomeType);

/** Aborts a stream load. */
export const loadTxnRollback = method(
  'loadTxnRollback',
  struct({
    ...loader,
    transactionId: needed(7, i64),
    reason: needed(8, text),
    attachment: optional(10, attachmentType),
    failed: needed(11, replicasType),
    stored: needed(12, replicasType),
  }),
  outcomeType,
);

const writer = { transactionId: needed(1, i64), databaseId: needed(2, i64), tableId: needed(3, i64) };
const newPartitionsType = struct({
  status: needed(1, statusType),
  partitions: optional(2, list(sinkPartitionType)),
  tablets: optional(3, locationsType),
  nodes: optional(4, nodesType),
});
export type NewPartitions = ValueOf<typeof newPartitionsType>;

/** A load asks for the automatic partitions of these values. */
export const createPartition = method(
  'createPartition',
  struct({ ...writer, keys: needed(4, list(list(text))), isTemporary: optional(5, bool) }),
  newPartitionsType,
);

/** A load asks for sub-partitions in place of those that are full. */
export const updateImmutablePartition = method(
  'updateImmutablePartition',
  struct({ ...writer, full: needed(4, list(i64)) }),
  newPartitionsType,
);

/** The fields are named as the columns of the view. */
const partitionType = struct({
  db_name: optional(1, text),
  table_name: optional(2, text),
  partition_name: optional(3, text),
  partition_id: optional(4, i64),
  visible_version: optional(6, i64),
  next_version: optional(8, i64),
  buckets: optional(12, i32),
  replication_num: optional(13, i32),
  storage_path: optional(25, text),
  tablet_balanced: optional(30, bool),
});

/** Asks for one page of `information_schema.partitions_meta`. */
export const getPartitionsMeta = method(
  'getPartitionsMeta',
  struct({ rights: needed(1, struct({ user: optional(4, opaque) })), offset: needed(2, i64) }),
  struct({ partitions: optional(1, list(partitionType)), nextOffset: optional(2, i64) }),
);

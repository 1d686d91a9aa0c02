import { needed, optional, type ValueOf } from '../fields.ts';
import * as Proto from '../protobuf.ts';
import { binary, bool, i32, i64, list, map, opaque, struct, text } from '../thrift.ts';
import { method } from '../thriftCalls.ts';
import { remembering } from '../thriftFields.ts';
import { addressType, outcomeType, replicasType, statusType, uniqueIdType } from './common.ts';

/** Queries and loads: Exprs, PlanNodes, DataSinks, Descriptors and InternalService in StarRocks' `gensrc`. */

/** The nodes of plans that the backends carry out. */
export const nodeTypes = {
  olapScan: 0,
  schemaScan: 3,
  exchange: 9,
  emptySet: 18,
  union: 19,
  project: 28,
  lakeScan: 32,
} as const;
/** The terms of expressions that they evaluate. */
export const termTypes = { comparison: 2, cast: 5, integer: 9, null: 15, slot: 16, string: 17 } as const;
/** The only comparison among them. */
export const EQUALS = 9;
/** Where they let the rows of a fragment go. */
export const sinkTypes = { stream: 0, result: 1, table: 5 } as const;
/** The write quorums, each at the place of its number. */
export const quorums = ['ONE', 'MAJORITY', 'ALL'] as const;

const termType = struct({
  type: needed(1, i32),
  opcode: optional(3, i32),
  children: needed(4, i32),
  integer: optional(10, struct({ value: needed(1, i64) })),
  slot: optional(15, struct({ id: needed(1, i32) })),
  string: optional(16, struct({ value: needed(1, text) })),
});
export type Term = ValueOf<typeof termType>;

const expressionType = struct({ terms: needed(1, list(termType)) });
export type Expression = ValueOf<typeof expressionType>;

const slotType = struct({ id: needed(1, i32), tuple: needed(2, i32), column: optional(8, text) });
export type Slot = ValueOf<typeof slotType>;

const nodeType = struct({
  id: needed(1, i32),
  type: needed(2, i32),
  children: needed(3, i32),
  limit: needed(4, i64),
  tuples: needed(5, list(i32)),
  conditions: optional(7, list(expressionType)),
  view: optional(22, struct({ name: needed(2, text), user: optional(11, opaque) })),
  union: optional(28, struct({ constants: needed(3, list(list(expressionType))) })),
  project: optional(53, struct({ slots: needed(1, map(i32, expressionType)) })),
});
export type PlanNode = ValueOf<typeof nodeType>;

/** A physical partition that a load may write to. */
export const sinkPartitionType = struct({
  id: needed(1, i64),
  indexes: needed(5, list(struct({ id: needed(1, i64), tabletIds: needed(2, list(i64)) }))),
  from: optional(6, list(termType)),
  below: optional(7, list(termType)),
  among: optional(8, list(list(termType))),
  /** A table with automatic partitions has one that takes no rows. */
  isTemplate: optional(9, bool),
});
export type SinkPartition = ValueOf<typeof sinkPartitionType>;

/** The backends to which the rows of each tablet go. */
export const locationsType = list(struct({ tabletId: needed(1, i64), backendIds: needed(2, list(i64)) }));

/** The backends whose addresses are sent to a load. */
export const nodesType = list(struct({ id: needed(1, i64) }));

const tableSinkType = struct({
  transactionId: needed(2, i64),
  databaseId: needed(3, i64),
  tableId: needed(4, i64),
  replicationNum: needed(6, i32),
  schema: needed(10, struct({ slots: needed(4, list(slotType)) })),
  layout: needed(
    11,
    struct({
      bucketColumns: optional(5, list(text)),
      partitions: needed(6, list(sinkPartitionType)),
      partitionColumns: optional(7, list(text)),
      isAutomatic: optional(9, bool),
    }),
  ),
  location: needed(12, struct({ tablets: needed(4, locationsType) })),
  directory: needed(13, struct({ nodes: needed(2, nodesType) })),
  quorum: optional(18, i32),
  hasPrimaries: optional(19, bool),
  /** With random bucketing, a partition with a larger tablet is full. */
  bucketBytes: optional(28, i64),
  /** In an object store, the tablets of a partition share the log of the transaction. */
  hasCombinedLog: optional(29, bool),
  /** It replaces just the partitions that get a row, so those that it asks for are temporary ones. */
  isDynamicOverwrite: optional(32, bool),
});
export type TableSink = ValueOf<typeof tableSinkType>;

const sinkType = struct({
  type: needed(1, i32),
  stream: optional(2, struct({ nodeId: needed(1, i32) })),
  table: optional(7, remembering(tableSinkType)),
});

const tabletRangeType = struct({ version: needed(3, text), tabletId: needed(5, i64) });
const rangesType = list(struct({ range: needed(1, struct({ tablet: optional(4, tabletRangeType) })) }));

const instanceType = struct({
  queryId: needed(1, uniqueIdType),
  id: needed(2, uniqueIdType),
  ranges: needed(3, map(i32, rangesType)),
  senders: needed(4, map(i32, i32)),
  receivers: optional(5, list(struct({ id: needed(1, uniqueIdType) }))),
  rangesOfDrivers: optional(53, map(i32, map(i32, rangesType))),
});
export type FragmentInstance = ValueOf<typeof instanceType>;

const fragmentType = struct({
  plan: optional(2, struct({ nodes: needed(1, list(nodeType)) })),
  outputs: optional(4, list(expressionType)),
  sink: optional(5, sinkType),
});
export type Fragment = ValueOf<typeof fragmentType>;

/** One instance of a fragment, or what several have in common. */
export const deploymentType = struct({
  fragment: optional(2, fragmentType),
  descriptors: optional(3, struct({ slots: optional(1, list(slotType)) })),
  instance: optional(4, instanceType),
  coordinator: optional(5, addressType),
  number: optional(6, i32),
  options: optional(8, struct({ timeoutSeconds: optional(14, i32) })),
});
export type Deployment = ValueOf<typeof deploymentType>;

/** All instances that one backend gets of a query. */
export const batchType = struct({ common: needed(1, deploymentType), each: needed(2, list(deploymentType)) });

/** Rows for the client, each in MySQL's text format. */
export const resultType = struct({
  rows: needed(1, list(binary)),
  isCompressed: needed(2, bool),
  sequence: needed(3, i64),
});

const endedType = struct({
  protocol: needed(1, i32),
  queryId: needed(2, uniqueIdType),
  number: needed(3, i32),
  instanceId: needed(4, uniqueIdType),
  status: needed(5, statusType),
  isDone: needed(6, bool),
  counters: optional(11, map(text, text)),
  stored: optional(14, replicasType),
  backendId: optional(16, i64),
  failed: optional(21, replicasType),
});

/** A backend reports how an instance has ended. */
export const reportExecStatus = method('reportExecStatus', endedType, outcomeType);

const protoId = Proto.message({ hi: needed(1, Proto.int64), lo: needed(2, Proto.int64) });
const protoStatus = Proto.message({ code: needed(1, Proto.int32), message: optional(2, Proto.string) });

/** Asks to carry out the plan in the attachment. */
export const execRequest = Proto.message({ protocol: optional(1, Proto.string) });
/** Asks for the rows of an instance. */
export const fetchRequest = Proto.message({ instanceId: needed(1, protoId) });
/** Asks to give a query up. */
export const cancelRequest = Proto.message({ queryId: optional(11, protoId) });
/** The answer to any of them; the last two fields are of rows. */
export const response = Proto.message({
  status: needed(1, protoStatus),
  sequence: optional(2, Proto.int32),
  isLast: optional(3, Proto.int32),
});

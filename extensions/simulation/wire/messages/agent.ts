import { needed, optional, type ValueOf } from '../fields.ts';
import { bool, i32, i64, list, map, set, struct, text } from '../thrift.ts';
import { method, plainMethod } from '../thriftCalls.ts';
import { remembering } from '../thriftFields.ts';
import { addressType, outcomeType, statusType } from './common.ts';

/** Heartbeats, tasks and reports: HeartbeatService, AgentService, BackendService and MasterService in StarRocks' `gensrc/thrift`. */

/** The media, each at the place of its number. */
export const media = ['HDD', 'SSD'] as const;

/** The kinds of tables that the backends keep. */
export const keysTypes = { primary: 0, duplicate: 1 } as const;

/** The types of the tasks that the backends carry out. */
export const taskTypes = {
  create: 0,
  drop: 1,
  clone: 3,
  migrate: 4,
  publish: 16,
  clearTransaction: 18,
  alterMetadata: 21,
  alter: 22,
  forgetAutoIncrement: 25,
  compact: 26,
} as const;

/** Where a backend takes calls. */
export const backendType = struct({ host: needed(1, text), agentPort: needed(2, i32), httpPort: needed(3, i32) });

const leaderType = struct({
  address: needed(1, addressType),
  backendId: optional(8, i64),
  pullsTablets: optional(14, bool),
});
export type Leader = ValueOf<typeof leaderType>;

const machineType = struct({
  agentPort: needed(1, i32),
  httpPort: needed(2, i32),
  brpcPort: needed(4, i32),
  version: needed(5, text),
  cores: needed(6, i32),
  starletPort: optional(7, i32),
  bootSeconds: needed(8, i64),
  hasStorage: needed(9, bool),
  memoryBytes: needed(10, i64),
});

/** The leader asks whether a backend lives, and tells it where to report. */
export const heartbeat = method(
  'heartbeat',
  leaderType,
  struct({ status: needed(1, statusType), machine: needed(2, machineType) }),
);

const tabletInfoType = struct({
  tabletId: needed(1, i64),
  schemaHash: needed(2, i32),
  version: needed(3, i64),
  versionHash: needed(4, i64),
  rows: needed(5, i64),
  bytes: needed(6, i64),
  medium: optional(7, i32),
  expiredTransactions: optional(8, list(i64)),
  rowsets: optional(9, i64),
  pathHash: optional(10, i64),
  hasGap: optional(11, bool),
  isUsable: optional(12, bool),
  partitionId: optional(13, i64),
  minReadableVersion: optional(16, i64),
  hasError: optional(18, bool),
  maxReadableVersion: optional(19, i64),
});
export type TabletInfo = ValueOf<typeof tabletInfoType>;

/** The tablets of a report, by their ids. */
export const tabletsType = map(i64, struct({ infos: needed(1, list(tabletInfoType)) }));

const diskType = struct({
  path: needed(1, text),
  totalBytes: needed(2, i64),
  dataBytes: needed(3, i64),
  isOnline: needed(4, bool),
  freeBytes: needed(5, i64),
  pathHash: needed(6, i64),
  medium: needed(7, i32),
});
export type DiskInfo = ValueOf<typeof diskType>;

const createType = struct({
  tabletId: needed(1, i64),
  schema: needed(2, struct({ hash: needed(2, i32), keysType: optional(3, i32), version: optional(12, i32) })),
  version: needed(3, i64),
  medium: optional(5, i32),
  /** For a schema change or a rollup. */
  baseTabletId: optional(7, i64),
  partitionId: needed(10, i64),
  /** In an object store, one object is the first version of all tablets of the partition. */
  sharesFirstVersion: optional(22, bool),
});
export type CreateRequest = ValueOf<typeof createType>;

const cloneType = struct({
  tabletId: needed(1, i64),
  sources: needed(3, list(backendType)),
  medium: optional(4, i32),
  version: optional(5, i64),
  pathHash: optional(9, i64),
  timeoutSeconds: optional(10, i32),
  isLocal: optional(30, bool),
});
export type CloneRequest = ValueOf<typeof cloneType>;

const publishType = struct({
  transactionId: needed(1, i64),
  partitions: needed(2, list(struct({ partitionId: needed(1, i64), version: needed(2, i64) }))),
  isSynchronous: optional(6, bool),
});
export type PublishRequest = ValueOf<typeof publishType>;

const alterType = struct({
  baseTabletId: needed(1, i64),
  tabletId: needed(2, i64),
  version: needed(5, i64),
  /** Only in an object store. */
  transactionId: optional(9, i64),
});
export type AlterRequest = ValueOf<typeof alterType>;

const alterMetadataType = struct({
  tablets: needed(1, list(struct({ tabletId: needed(1, i64) }))),
  transactionId: optional(3, i64),
});
export type AlterMetadataRequest = ValueOf<typeof alterMetadataType>;

/** A task for a backend. */
export const taskType = struct({
  type: needed(2, i32),
  signature: needed(3, i64),
  create: optional(5, createType),
  drop: optional(6, struct({ tabletId: needed(1, i64), isForced: optional(3, bool) })),
  clone: optional(8, cloneType),
  migrate: optional(12, struct({ tabletId: needed(1, i64), medium: needed(3, i32) })),
  publish: optional(19, publishType),
  clearTransaction: optional(21, struct({ transactionId: needed(1, i64) })),
  alter: optional(24, alterType),
  alterMetadata: optional(26, alterMetadataType),
  compact: optional(28, struct({ tabletIds: needed(1, list(i64)) })),
});
export type Task = ValueOf<typeof taskType>;

/** The frontend hands over tasks. Each is answered later, by {@link finishTask}. */
export const submitTasks = method('submit_tasks', list(remembering(taskType)), outcomeType);

/** The frontend pulls a report of the tablets. */
export const getTabletsInfo = plainMethod(
  'get_tablets_info',
  struct({ status: needed(1, statusType), reportVersion: needed(2, i64), tablets: needed(3, tabletsType) }),
);

const sizeType = struct({
  tabletId: needed(1, i64),
  bytes: needed(2, i64),
  rows: needed(3, i64),
  rowsets: optional(4, i64),
});

/** The frontend asks for the sizes of the tablets. */
export const getTabletStat = plainMethod('get_tablet_stat', struct({ sizes: needed(1, map(i64, sizeType)) }));

const reportType = struct({
  backend: needed(1, backendType),
  reportVersion: optional(2, i64),
  tasks: optional(3, map(i32, set(i64))),
  tablets: optional(4, tabletsType),
  disks: optional(5, map(text, diskType)),
});
export type Report = Omit<ValueOf<typeof reportType>, 'backend'>;

/** A backend reports its tasks, tablets or disks: of one of them at a time. */
export const report = method('report', reportType, outcomeType);

const versionsType = list(struct({ tabletId: needed(1, i64), version: needed(2, i64) }));

const finishedType = struct({
  backend: needed(1, backendType),
  type: needed(2, i32),
  signature: needed(3, i64),
  status: needed(4, statusType),
  reportVersion: optional(5, i64),
  tablets: optional(6, list(tabletInfoType)),
  failedTablets: optional(11, list(i64)),
  copiedBytes: optional(15, i64),
  copyMs: optional(16, i64),
  versions: optional(17, versionsType),
  published: optional(18, versionsType),
});
/** What a task reports beside its status. */
export type TaskResult = Omit<ValueOf<typeof finishedType>, 'backend' | 'type' | 'signature' | 'status'>;

/** A backend reports how a task has ended. */
export const finishTask = method('finishTask', finishedType, outcomeType);

import { needed, optional, type ValueOf } from '../../../../simulation/wire/fields.ts';
import { backendType, media, taskTypes } from '../../../../simulation/wire/messages/agent.ts';
import { outcomeType } from '../../../../simulation/wire/messages/common.ts';
import { big, bool, i32, i64, list, struct } from '../../../../simulation/wire/thrift.ts';
import { method } from '../../../../simulation/wire/thriftCalls.ts';
import type { BackendTask, DiskKind } from '../../model/operations.ts';
import type { Request } from '../../model/steps.ts';
import { schemaOf, schemaType, type TabletSpec } from './schema.ts';

/** Tasks with all fields that a real backend needs: AgentService in StarRocks' `gensrc/thrift`. */

const ofTablet = { tabletId: needed(1, i64), hash: needed(2, i32) };

const createType = struct({
  tabletId: needed(1, i64),
  schema: needed(2, schemaType),
  version: needed(3, i64),
  medium: needed(5, i32),
  baseId: optional(7, i64),
  baseHash: optional(8, i32),
  tableId: needed(9, i64),
  partitionId: needed(10, i64),
  tabletType: optional(14, i32),
  hasPersistentIndex: needed(15, bool),
  sharesFirstVersion: optional(22, bool),
});

const cloneType = struct({
  ...ofTablet,
  sources: needed(3, list(backendType)),
  medium: needed(4, i32),
  version: needed(5, i64),
  pathHash: needed(9, big),
  isLocal: needed(30, bool),
});

const publishType = struct({
  transactionId: needed(1, i64),
  partitions: needed(2, list(struct({ partitionId: needed(1, i64), version: needed(2, i64), hash: needed(3, i64) }))),
  isSynchronous: needed(6, bool),
});

const alterType = struct({
  baseId: needed(1, i64),
  tabletId: needed(2, i64),
  baseHash: needed(3, i32),
  hash: needed(4, i32),
  version: needed(5, i64),
});

/** A task. */
export const wholeTaskType = struct({
  protocol: needed(1, i32),
  type: needed(2, i32),
  signature: needed(3, i64),
  create: optional(5, createType),
  drop: optional(6, struct({ ...ofTablet, isForced: needed(3, bool) })),
  clone: optional(8, cloneType),
  migrate: optional(12, struct({ ...ofTablet, medium: needed(3, i32) })),
  publish: optional(19, publishType),
  abort: optional(21, struct({ transactionId: needed(1, i64), partitionIds: needed(2, list(i64)) })),
  alter: optional(24, alterType),
  compact: optional(28, struct({ tabletIds: needed(1, list(i64)), isBase: needed(2, bool) })),
});

/** Hands over tasks. */
export const submitTasks = method('submit_tasks', list(wholeTaskType), outcomeType);

/** A task before it gets its signature. */
export type WholeTask = Omit<ValueOf<typeof wholeTaskType>, 'protocol' | 'signature'>;

/** What a task names beside its tablet. */
export interface Names {
  transactionId(load: number): number;
  pathHash(disk: DiskKind): bigint;
  source(backend: number): ValueOf<typeof backendType>;
}

/** One compaction merges the versions between two gaps, so a task names its tablet so often. */
const COMPACTIONS = 6;

/** The task that a frontend sends for a request. That of `alter` is about the shadow tablet. */
export function taskFor(request: BackendTask & Request, tablet: TabletSpec, names: Names): WholeTask {
  const { tabletId, partitionId, shadow, keys } = tablet;
  const common = { tabletId, hash: tabletId, version: request.version ?? 1 };
  const base = { baseId: partitionId, baseHash: partitionId };
  const onDisk = (disk: DiskKind = 'HDD') => ({
    ...common,
    medium: media.indexOf(disk),
    pathHash: names.pathHash(disk),
  });
  switch (request.do) {
    case 'create': {
      const table = { schema: schemaOf(tablet), tableId: partitionId, hasPersistentIndex: keys === 'persistent' };
      return { type: taskTypes.create, create: { ...onDisk(), ...table, partitionId, ...(shadow && base) } };
    }
    case 'publish': {
      const load = { transactionId: names.transactionId(request.load), isSynchronous: request.isSynchronous === true };
      return { type: taskTypes.publish, publish: { ...load, partitions: [{ ...common, partitionId, hash: 0 }] } };
    }
    case 'abort': {
      const abort = { transactionId: names.transactionId(request.load), partitionIds: [partitionId] };
      return { type: taskTypes.clearTransaction, abort };
    }
    case 'clone': {
      const clone = { ...onDisk(request.disk), sources: [names.source(request.from)], isLocal: false };
      return { type: taskTypes.clone, clone };
    }
    case 'migrate':
      return request.asClone
        ? { type: taskTypes.clone, clone: { ...onDisk(request.disk), sources: [], isLocal: true } }
        : { type: taskTypes.migrate, migrate: onDisk(request.disk) };
    case 'drop':
      return { type: taskTypes.drop, drop: { ...common, isForced: request.force === true } };
    case 'alter':
      return { type: taskTypes.alter, alter: { ...common, ...base } };
    case 'compact': {
      const tabletIds = Array.from({ length: keys === 'duplicate' ? COMPACTIONS : 1 }, () => tabletId);
      return { type: taskTypes.compact, compact: { tabletIds, isBase: true } };
    }
  }
}

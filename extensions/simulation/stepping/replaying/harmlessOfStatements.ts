import type { Harmless } from './harmlessEntry.ts';
import { type Difference, ownerOf } from './report.ts';

/** The part of the reviewed list that statements of the grammar lead to. The reasons come from reading StarRocks' source, and are model-labelled. */
export const harmlessOfStatements: readonly Harmless[] = [
  {
    reason:
      'These copies of columns are kept for older releases, or by a schema change that has ended. Whoever reads them goes by their ids.',
    kinds: ['Column.name', 'Column.comment'],
    when: ({ path }) => path.some(({ key }) => key === 'deprecatedColumns' || key === 'alterJobsV2'),
  },
  {
    reason: 'Only a leader schedules tasks, and a new one works the next time out from the schedule.',
    of: 'follower',
    kinds: ['Task.nextScheduleTime'],
  },
  {
    reason: 'The value is read without regard to case.',
    of: 'follower',
    kinds: ['TableProperty.properties different'],
    when: (difference) =>
      /rewrite/.test(keyOf(difference)) && difference.expected.toLowerCase() === difference.actual.toLowerCase(),
  },
  {
    reason: 'It is read only for materialized views. Partitions have their own.',
    of: 'follower',
    kinds: ['TableProperty.properties missing'],
    when: (difference) => keyOf(difference) === 'storage_cooldown_time' && isWithin('OlapTable|LakeTable', difference),
  },
  {
    reason:
      'Only tables with shared data have a data cache. A dropped partition of one would show the loss once it is recovered.',
    kinds: ['PartitionInfo.idToStorageCacheInfo missing', 'RecyclePartitionInfoV2.dataCacheInfo missing'],
    when: (difference) => !isWithin('LakeTable|LakeMaterializedView', difference),
  },
  {
    reason:
      'Each try of a broker load has its own start and transaction, and a new leader tries anew. After its end they are only shown.',
    of: 'follower',
    kinds: ['LoadJob.createTimestamp', 'LoadJob.transactionId lower', 'LoadJob.retryTime'],
    when: (difference) => ownerOf(difference)?.type === 'BrokerLoadJob',
  },
  {
    reason: 'An image does not hold how many tries a broker load has left. After a start it may try twice more.',
    of: 'image',
    kinds: ['LoadJob.retryTime higher'],
  },
  {
    reason: 'A leader forgets an old schema when no load can need it. A follower keeps it until it leads.',
    of: 'follower',
    kinds: ['OlapTableHistorySchema.indexSchemaInfos extra'],
  },
  {
    reason: 'It is a text for people. Whether the view is active is compared by itself.',
    kinds: ['MaterializedView.inactiveReason'],
  },
  {
    reason: 'An expression takes the present name of a column, by its id, whenever it is used.',
    kinds: ['SlotRef.colName'],
    when: (difference) => isWithin('ColumnIdExpr', difference),
  },
  {
    reason: 'It is the history of orders for backends. An image replaces it by one order for each group.',
    of: 'image',
    below: ['ResourceGroupMgr.resourceGroupOps'],
  },
  {
    reason:
      'Each order for backends is made from a group, which is compared itself. One that is missing counts, and shifts the later ones.',
    of: 'follower',
    below: ['TWorkGroupOp.workgroup'],
    kinds: ['TWorkGroupOp.op_type'],
  },
  {
    reason: 'An expression is saved as text, which may have other spaces and quotes than the statement had.',
    kinds: ['SlotRef.label', 'NodePosition.line', 'NodePosition.endLine', 'NodePosition.col', 'NodePosition.endCol'],
  },
  {
    reason: 'Of the routine loads with one name, the one that has not ended is found by its state.',
    kinds: ['RoutineLoadMgr.dbToNameToRoutineLoadJob reordered'],
  },
  {
    reason:
      'A start from an image also lists inactive views with their tables. The optimizer checks each before it uses it.',
    of: 'image',
    kinds: ['Table.relatedMaterializedViews extra'],
  },
  {
    reason:
      'The views over something in the recycle bin are inactive, and are listed with it again when they are activated.',
    of: 'image',
    kinds: ['Table.relatedMaterializedViews missing'],
    when: ({ path }) => path.some(({ type }) => type === 'CatalogRecycleBin'),
  },
  {
    reason: 'With shared data a medium means nothing. The leader ignores it, and a follower keeps the word.',
    of: 'follower',
    kinds: ['TableProperty.properties different'],
    when: (difference) => keyOf(difference) === 'storage_medium' && isWithin('LakeTable', difference),
  },
  {
    reason: 'A dropped materialized view is inactive. Its expressions are analysed when it becomes active again.',
    kinds: ['ScalarType.type', 'SlotRef.nullable'],
    when: (difference) =>
      isWithin('CatalogRecycleBin', difference) && isWithin('MaterializedView|LakeMaterializedView', difference),
  },
  {
    reason:
      'Only the leader that began a job which rewrites partitions reads its tasks. A new leader cancels the job, since it lacks the statement.',
    of: 'follower',
    kinds: ['OptimizeJobV2.rewriteTasks missing'],
  },
  {
    reason: 'The task of such a job is replayed as a plain task. Only the job reads the fields that it loses.',
    of: 'follower',
    kinds: ['TaskManager.nameToTaskMap different', 'TaskManager.idToTaskMap different'],
    when: ({ expected, actual }) => expected.startsWith('OptimizeTask[') && actual.startsWith('Task['),
  },
];

function keyOf({ path }: Difference): string {
  return path.at(-1)?.key ?? '';
}

function isWithin(types: string, { path }: Difference): boolean {
  return path.some(({ type = '' }) => types.split('|').includes(type));
}

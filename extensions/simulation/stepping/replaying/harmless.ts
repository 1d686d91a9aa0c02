import { type Harmless, visibleVersionOf } from './harmlessEntry.ts';
import { harmlessOfStatements } from './harmlessOfStatements.ts';
import { harmlessOfTables } from './harmlessOfTables.ts';
import { type Difference, fieldOf, ownerOf } from './report.ts';

/** The reviewed list. The reasons come from reading StarRocks' source, and are model-labelled. */
const harmless: readonly Harmless[] = [
  ...harmlessOfStatements,
  ...harmlessOfTables,
  {
    reason: 'Each frontend measures sizes, row counts and the times of heartbeats again.',
    of: 'follower',
    kinds: [
      'Replica.dataSize',
      'Replica.rowCount',
      'LakeTablet.dataSize',
      'LakeTablet.dataSizeUpdateTime',
      'LakeTablet.rowCount',
      'MaterializedIndex.rowCount',
      'DiskInfo.dataUsedCapacityB',
      'DiskInfo.diskAvailableCapacityB',
      'DiskInfo.totalCapacityB',
      'ComputeNode.lastUpdateMs',
      'ComputeNode.lastMissingHeartbeatTime',
    ],
  },
  {
    reason: 'Statistics for the optimizer and for compaction are estimates, which each frontend adjusts by itself.',
    below: ['AnalyzeMgr.basicStatsMetaMap', 'CompactionMgr.partitionStatisticsHashMap'],
  },
  {
    reason: 'Ids are reserved in batches, and a replay skips to the end of one. No id is used twice.',
    kinds: ['CatalogIdGenerator.batchEndId higher', 'TransactionIdGenerator.batchEndId higher'],
  },
  {
    reason: 'Work under way is journaled when it succeeds. A new leader begins it again, or fails the load.',
    of: 'follower',
    kinds: [
      'LocalTablet.replicas missing CLONE',
      'LocalTablet.replicas missing RECOVER',
      'Replica.state NORMAL for DECOMMISSION',
      'DatabaseTransactionMgr.idToRunningTransactionState missing PREPARE',
      'StorageVolumeMgr.storageVolumeToTables extra',
    ],
  },
  {
    reason: 'How far a publication has come is journaled when it ends. A new leader publishes again.',
    of: 'follower',
    kinds: [
      'PartitionCommitInfo.versionTime',
      'TableCommitInfo.idToPartitionCommitInfo extra',
      'TransactionState.finishState',
      'TransactionState.errorReplicas',
      'TransactionState.unknownReplicas',
    ],
    when: ({ path }) => path.some(({ expected }) => expected?.transactionStatus === 'COMMITTED'),
  },
  {
    reason:
      'While it erases a table, the leader queues its partitions and notes when to try again. A new leader begins anew.',
    of: 'follower',
    kinds: ['CatalogRecycleBin.idToRecycleTime', 'CatalogRecycleBin.idToPartition missing'],
    when: ({ path }) => path.at(-1)?.type === undefined || path.at(-1)?.expected?.fromTableDeletion === 'true',
  },
  {
    reason: 'An INSERT has gone on planning after its transaction was aborted. Nobody reads what it has added.',
    of: 'follower',
    kinds: ['callbackIdList', 'loadedTblPartitionIndexes', 'loadIds'].map((each) => `TransactionState.${each} missing`),
    when: (difference) => ownerOf(difference)?.actual?.transactionStatus === 'ABORTED',
  },
  {
    reason: 'They only decide which of several sound replicas is tried first.',
    of: 'follower',
    kinds: ['ComputeNode.lastWriteFail', 'LocalTablet.replicas reordered'],
  },
  {
    reason:
      'A backend has told the leader of a version that is not yet visible, or that leaves its replica failed. It tells a new leader too.',
    of: 'follower',
    kinds: ['Replica.version lower', 'Replica.lastSuccessVersion lower', 'Replica.minReadableVersion lower'],
    when: (difference) => isFailed(difference) || (isAhead(difference) && !isJournaled(difference)),
  },
  {
    reason:
      'The follower has what a clone has reported, and the leader has ignored. It only refuses versions that the replica lacks.',
    of: 'follower',
    kinds: ['Replica.minReadableVersion higher'],
    when: (difference) => Number(difference.actual) <= visibleVersionOf(difference),
  },
  {
    reason: 'A backend reports -1 until it first sweeps a tablet. That allows every version, as 0 and 1 do.',
    kinds: ['Replica.minReadableVersion lower'],
    when: ({ expected, actual }) => actual === '-1' && Number(expected) <= 1,
  },
  {
    reason: 'Only the session that runs an INSERT uses them. They are shown in the history of loads.',
    of: 'follower',
    kinds: ['LoadJob.loadCommittedTimestamp', 'LoadJob.strictMode', 'LoadJob.timezone', 'LoadJob.authorizationInfo'],
    when: ({ path }) => path.some(({ type }) => type === 'InsertLoadJob'),
  },
  {
    reason: 'The record of a stream load that a backend runs is only shown. Its transaction is journaled.',
    of: 'follower',
    kinds: ['StreamLoadMgr.idToStreamLoadTask missing'],
  },
  {
    reason: 'These are kept for older releases. The physical partition has the values that are used.',
    kinds: ['Partition.versionEpoch', 'Partition.versionTxnType'],
  },
  {
    reason: 'The leader has a wrapper that looks the same resource up when it is first used.',
    kinds: ['TransactionState.computeResource different', 'AlterJobV2.computeResource different'],
    when: (difference) => ownerOf(difference)?.type === 'LazyComputeResource',
  },
  {
    reason: 'The leader reads the clock once for the entry and once for itself. The time is only shown.',
    of: 'follower',
    kinds: ['ClusterSnapshot.finishedTimeMs lower'],
    when: ({ actual }) => Number(actual) > 0,
  },
  {
    reason: 'Columns without ids go by their places. A replay writes those places down as their ids.',
    of: 'follower',
    kinds: ['Column.uniqueId higher', 'OlapTable.maxColUniqueId higher'],
    when: ({ expected, path }) => expected === '-1' && path.some(({ type }) => type === 'LakeMaterializedView'),
  },
  {
    reason: 'A restored cluster has other frontends.',
    of: 'restore',
    below: ['NodeMgr.frontends'],
  },
  {
    reason: 'Each process installs its built-in plugins when it starts.',
    kinds: ['PluginMgr.plugins'],
    when: (difference) => ownerOf(difference)?.type === 'BuiltinPluginLoader',
  },
];

function isFailed(difference: Difference): boolean {
  return Number(ownerOf(difference)?.expected?.lastFailedVersion) > 0;
}

function isAhead(difference: Difference): boolean {
  return Number(ownerOf(difference)?.expected?.lastSuccessVersion) > visibleVersionOf(difference);
}

/** An entry about the replica has brought its version to the follower, so nothing else may be lacking. */
function isJournaled(difference: Difference): boolean {
  const { expected, actual } = ownerOf(difference) ?? {};
  return (
    expected?.version === actual?.version && difference.operations.some((each) => /(ADD|UPDATE)_REPLICA/.test(each))
  );
}

/** Whether the list has this difference. */
export function isHarmless(difference: Difference): boolean {
  const { check, path, how } = difference;
  const kind = `${fieldOf(difference)} ${how} `;
  return harmless.some(
    ({ of = check, kinds = [], below = [], when }) =>
      (of === check || (of === 'image' && check === 'restore')) &&
      (kinds.some((each) => kind.startsWith(`${each} `)) || path.some(({ field = '' }) => below.includes(field))) &&
      when?.(difference) !== false,
  );
}

/* What each column shows while all is well. A column that is not here has no normal value. */

const shares = 'UsedPct MaxDiskUsedPct TotalUsedPct DataUsedPct MemUsedPct CpuUsedPct UsedPercent';
const times = `LastStartTime StartTime CREATED_TIME FINISHED_TIME LastSnapshotTime NextSnapshotTime now()
  LstFailedTime LstConsistencyCheckTime LastConsistencyCheckTime VisibleVersionTime CooldownTime Create LstSched
  LstVisit Finished LstAdjPrio current_timestamp()`;
const amounts = `BackendId ComputeNodeId Id EditLogPort QueryPort RpcPort Score
  StarletPort WorkerId ClusterId ReplayedJournalId CpuCores MemLimit NumRunningQueries DbId TableNum PartitionNum
  IndexNum TabletNum ReplicaNum CloningTabletNum DataUsedCapacity OtherUsedCapacity
  DataTotalCapacity PathHash TabletId ReplicaId VersionHash LastSuccessVersion LstSuccessVersion LstSuccessVersionHash
  LstFailedVersionHash CommittedVersion SchemaHash DataSize StorageSize RowCount CheckVersion CheckVersionHash Checksum
  TableId PartitionId IndexId ReplicaCount VisibleVersion VisibleVersionHash Buckets BucketsNum ReplicationNum Percent
  DataVersion VersionEpoch PARTITION_ID VISIBLE_VERSION NEXT_VERSION SrcBe SrcPath DestBe DestPath Timeout Rate Number
  FailedSched FailedRunning VisibleVer VisibleVerHash CmtVer CmtVerHash BeId UsedCapacity Capacity CapCoeff ReplCoeff
  AvailSlots TotalSlots AvgRate GroupId JOB_ID FE_JOURNAL_ID STARMGR_JOURNAL_ID Interval`;
const names = `IP Host HostName Name Version Location WarehouseName HasStoragePath IsHelper DbName TableName Type Graph
  PartitionName IndexName DB_NAME TABLE_NAME PARTITION_NAME Table RootPath DiskRootPath StoragePath StorageMedium Key
  Medium MetaUrl CompactionStatus PartitionType IsInMemory VersionTxnType OrigPrio DynmPrio Cluster Class Item IsMutable
  GroupName SNAPSHOT_NAME SNAPSHOT_TYPE PROPERTIES STORAGE_VOLUME STORAGE_PATH StorageVolume current_version()`;
/** These say nothing of how the cluster is. */
const definitions = `DetailCmd CreateTable PartitionColumnName PartitionKey Range List DistributionKey DistCols TableIds
  TableNames CloningTablets AliasNames Comment`;

const cells: readonly (readonly [RegExp, string])[] = [
  [/^true$/i, 'Alive Join IsStable IsSync Enabled Available'],
  [/^false$/i, 'SystemDecommissioned ClusterDecommissioned IsBad IsSetBadForce IsErrorState'],
  [/^(?:true|N\/A|\{"balanced": ?true\}|)$/i, 'IsConsistent TabletBalanced BackendDiskBalanceStat'],
  [/^0$/, 'UnhealthyTabletNum InconsistentTabletNum ErrorStateTabletNum'],
  [/^-1$/, 'LastFailedVersion LstFailedVersion'],
  [/^(?:\[ ?\]|)$/, 'UnhealthyTablets InconsistentTablets ErrorStateTablets ErrMsg'],
  [/^(?:NORMAL|ONLINE)$/, 'State'],
  [/^(?:OK|\{(?:"lastSuccessReportTabletsTime": ?"(?:[\d :-]{19}|N\/A)")?\})$/, 'Status StatusCode'],
  [/^(?:LEADER|MASTER|FOLLOWER|OBSERVER)$/, 'Role'],
  [/^(?:N\/A|Status: (?:Normal|Disabled)(?:, \w+Usage: [\w./ ]+)*)$/i, 'DataCacheMetrics'],
  // Below 90 %, and fewer than half of the versions at which a tablet refuses loads.
  [/^(?:-?[1-8]?\d(?:\.\d+)? ?%?|N\/A)$/, shares],
  [/^(?:-1|[1-4]?\d?\d)$/, 'VersionCount VersionNum'],
  [
    /^[\d.][\d :.T-]*(?:[KMGTP]?B)?$/,
    'LastHeartbeat AvailCapacity TotalCapacity HeartbeatPort BePort HttpPort BrpcPort',
  ],
  [/^(?:\d{4}-[\d :.T-]{14,}|N\/A|-1|)$/, times],
  [/^(?:-?[\d.]+(?:E-?\d+)? ?(?:[KMGTP]?B|%|(?:SECOND|MINUTE|HOUR|DAY)S?)?|Total|N\/A|)$/, amounts],
  [/^\S*$/, names],
  [/^/, definitions],
];

const byColumn = new Map(
  cells.flatMap(([normal, all]) => all.split(/\s+/).map((name) => [name.toLowerCase(), normal])),
);

/** Whether this is what the column shows in a cluster that is well. */
export function isNormal(column: string, cell = ''): boolean {
  return byColumn.get(column.replace(' ', '').toLowerCase())?.test(cell) ?? false;
}

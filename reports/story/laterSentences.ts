import type { Excerpt } from './sentences.ts';

/** What the edition 4.0 adds to the page on replicas, from the Japanese page of December 2025. */
export const laterOnReplicas: Readonly<Record<string, Excerpt>> = {
  R32: [
    'StorageMedium: ストレージメディア。BalanceType: バランス状態の種類。Balanced: バランス状態が達成されているかどうか。PendingTablets: タスク状態が「Pending」のTabletの数。RunningTablets: タスク状態が「Running」のTabletの数。',
    'StorageMedium: the medium. BalanceType: the kind of balance. Balanced: whether it is reached. PendingTablets: how many tablets have a task that waits. RunningTablets: how many have one that runs.',
  ],
  R33: [
    'ClusterDiskBalanceStat: …バランスが取れていない場合、最大と最小のディスク使用率と対応する BE を表示します。…BackendDiskBalanceStat: …最大と最小のディスク使用率と対応するディスクパスを表示します。',
    'ClusterDiskBalanceStat: … Without balance it shows the highest and the lowest use of disks, with their BEs. … BackendDiskBalanceStat: … shows the highest and the lowest use, with their paths.',
  ],
  R34: [
    'TabletBalanceStat: ノード間またはノード内のTabletの分布のバランス状態。バランスが取れていない場合、不均衡の詳細…を表示します。…TABLET_BALANCED: Tabletの配置がバランスが取れているかどうか。',
    'TabletBalanceStat: whether tablets are spread evenly across or within nodes. If not, it shows the details. … TABLET_BALANCED: whether the tablets are placed evenly.',
  ],
};

/** What it adds to the page on snapshots, from the Chinese page, which names 4.0.6. */
export const laterOnSnapshots: Readonly<Record<string, Excerpt>> = {
  S17: [
    'value 必须为正整数，unit 必须为 SECOND、MINUTE、HOUR、DAY 或 WEEK。如果未指定此参数，则由 FE 配置项 automated_cluster_snapshot_interval_seconds 控制时间间隔。…默认值为 600 秒（10 分钟）。',
    'value must be a positive whole number, and unit one of SECOND, MINUTE, HOUR, DAY and WEEK. Without this parameter, the FE configuration item automated_cluster_snapshot_interval_seconds decides the interval. … Its default is 600 seconds (10 minutes).',
  ],
  S18: [
    '在功能启用期间，可以使用以下语句修改时间间隔…ADMIN ALTER AUTOMATED CLUSTER SNAPSHOT SET INTERVAL <value> <unit>',
    'While the feature is on, this statement changes the interval … ADMIN ALTER AUTOMATED CLUSTER SNAPSHOT SET INTERVAL <value> <unit>',
  ],
  S19: [
    '使用以下语句查看该功能是否启用、生效的时间间隔、存储卷，以及上一次和下一次快照的时间…ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT',
    'This statement shows whether the feature is on, the interval in force, the storage volume, and the times of the last and the next snapshot … ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT',
  ],
  S20: [
    '如果未指定此参数，将使用内置存储卷 builtin_storage_volume，即使已将其他存储卷设置为默认存储卷。如果 builtin_storage_volume 不存在…，该语句将失败',
    'Without this parameter the built-in volume builtin_storage_volume is used, even if another one is the default. If builtin_storage_volume does not exist …, the statement fails.',
  ],
  S21: [
    '启动 Leader FE 节点。…启动其他 FE 节点。…将节点添加至集群。…ALTER SYSTEM ADD FOLLOWER…ALTER SYSTEM ADD OBSERVER…ALTER SYSTEM ADD COMPUTE NODE',
    'Start the leader FE. … Start the other FE nodes. … Add the nodes to the cluster. … ALTER SYSTEM ADD FOLLOWER … ALTER SYSTEM ADD OBSERVER … ALTER SYSTEM ADD COMPUTE NODE',
  ],
};

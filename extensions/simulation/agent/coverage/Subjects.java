package tabletproof;

/** The classes that implement what the kit judges. Only they get probes. A name that a release lacks does no harm. */
final class Subjects {
    private static final String[] PREFIXES = {"clone/", "transaction/", "alter/SystemHandler",
        "alter/AlterHandler", "alter/AlterJobV2", "alter/RollupJobV2", "alter/SchemaChangeJobV2", "task/AlterReplicaTask",
        "catalog/Colocate", "catalog/Recycle", "catalog/TempPartitions", "consistency/ConsistencyChecker",
        "load/InsertOverwriteJob",
        "catalog/CatalogRecycleBin", "catalog/DiskInfo", "catalog/LocalTablet", "catalog/MaterializedIndex",
        "catalog/MetadataViewer", "catalog/OlapTable", "catalog/PartitionInfo", "catalog/PhysicalPartition",
        "catalog/Replica", "catalog/Tablet",
        "common/proc/Backend", "common/proc/Balance", "common/proc/Cluster", "common/proc/IncompleteTablets",
        "common/proc/LocalTablets", "common/proc/PriorityRepair", "common/proc/Replicas", "common/proc/Scheduler",
        "common/proc/Statistic", "common/proc/TabletScheduler",
        "leader/LeaderImpl", "leader/ReportHandler", "leader/TabletCollector",
        "planner/OlapScanNode", "planner/OlapTableSink", "server/LocalMetastore",
        "system/Backend", "system/ComputeNode", "system/HeartbeatMgr", "system/NodeSelector", "system/SystemInfoService",
        "task/Agent", "task/CloneTask", "task/CreateReplicaTask", "task/DropReplicaTask", "task/PublishVersionTask",
        "task/StorageMediaMigrationTask", "task/TabletTaskExecutor"};
    private static final String[] OF_SHARED_DATA = {"lake/snapshot/", "lake/vacuum/", "lake/LakeTableHelper",
        "lake/Recycle", "lake/StarMgrMetaSyncer", "catalog/CatalogRecycleBin", "journal/CheckpointWorker",
        "journal/GlobalStateCheckpointWorker", "journal/StarMgrCheckpointWorker", "leader/CheckpointController",
        "persist/ClusterSnapshot", "server/SharedDataStorageVolumeMgr", "server/StorageVolumeMgr",
        "alter/AlterHandler", "alter/AlterJobV2", "alter/Lake", "alter/MaterializedViewHandler"};

    private Subjects() {}

    static boolean include(String type) {
        String[] prefixes = Frontend.HAS_SHARED_DATA ? OF_SHARED_DATA : PREFIXES;
        return type.startsWith(Hooks.OWN) && Frontend.startsWithAny(type.substring(Hooks.OWN.length()), prefixes);
    }
}

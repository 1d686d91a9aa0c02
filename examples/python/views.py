"""What a client sees of the cluster, under the names of the documented columns."""

from records import DATABASE_ID


def observation(cluster):
    scheduler = cluster.scheduler
    return {
        "nowMs": cluster.now_ms,
        "backends": [backend_view(backend) for backend in cluster.backends.values()],
        "tables": [table_view(cluster, table) for table in cluster.tables.values()],
        "pending": [task_row(task) for task in scheduler.pending],
        "running": [task_row(task) for task in scheduler.running],
        "history": [task_row(task) for task in scheduler.ended],
        "scheduled": [str(task.tablet.id) for task in scheduler.tasks()],
        "slots": [
            {"BeId": str(backend.id), "PathHash": disk.path, "AvailSlots": disk.free_slots, "TotalSlots": disk.slots}
            for backend in cluster.backends.values()
            for disk in backend.disks
        ],
        "hints": [
            {"Database": str(DATABASE_ID), "Table": str(table.id), "Partition": str(partition.id), "RemainingTimeMs": left_ms}
            for table in cluster.tables.values()
            for partition in table.partitions.values()
            if (left_ms := partition.hinted_until_ms - cluster.now_ms) > 0
        ],
        "load": cluster.statistics,
    }


def backend_view(backend):
    return {
        "name": backend.name,
        "id": str(backend.id),
        "alive": backend.alive,
        "decommissioned": backend.decommissioned,
        "disks": [
            {
                "pathHash": disk.path,
                "medium": disk.medium,
                "totalBytes": disk.total_bytes,
                "freeBytes": disk.total_bytes - disk.used_bytes,
                "online": True,
            }
            for disk in backend.disks
        ],
    }


def table_view(cluster, table):
    return {
        "name": table.name,
        "replicationNum": table.replication_num,
        "writeQuorum": table.write_quorum,
        "medium": table.medium,
        "partitions": [
            {
                "name": partition.name,
                "visibleVersion": partition.visible,
                "replicationNum": partition.replication_num,
                "tablets": [
                    {
                        "id": str(tablet.id),
                        "replicas": [replica_row(cluster, tablet, replica) for replica in tablet.replicas],
                    }
                    for tablet in partition.tablets
                ],
            }
            for partition in table.partitions.values()
        ],
    }


def replica_row(cluster, tablet, replica):
    is_member = cluster.backends.get(replica.backend.name) is replica.backend
    if not (is_member and replica.backend.alive):
        status = "DEAD"
    elif replica.failed >= 0 or replica.version < tablet.partition.visible:
        status = "VERSION_ERROR"
    else:
        status = "OK"
    return {
        "ReplicaId": str(replica.id),
        "BackendId": str(replica.backend.id),
        "Version": replica.version,
        "LastFailedVersion": replica.failed,
        "LastSuccessVersion": replica.version,
        "IsBad": False,
        "State": "DECOMMISSION" if replica.is_leaving else replica.state,
        "Status": status,
    }


def task_row(task):
    source, destination = task.source, task.destination
    return {
        "TabletId": str(task.tablet.id),
        "Type": task.kind,
        "Medium": task.tablet.partition.table.medium,
        "Status": task.status,
        "State": task.state,
        "OrigPrio": task.priority,
        "DynmPrio": task.priority,
        "SrcBe": str(source.backend.id) if source else "-1",
        "SrcPath": source.disk.path if source else "-1",
        "DestBe": str(destination.backend.id) if destination else "-1",
        "DestPath": destination.disk.path if destination else "-1",
        "Timeout": 180,
        "Create": task.created_ms,
        "LstSched": task.started_ms,
        "LstVisit": task.visited_ms,
        "Finished": task.finished_ms,
        "VisibleVer": task.version,
        "ErrMsg": task.message,
    }

"""The statements with which an operator looks at tablets (R15 to R20, R28). Every cell is text, as over SQL."""

from datetime import datetime, timedelta

from records import DATABASE_ID, Refused
from views import replica_row, task_row

STATUSES = ("OK", "DEAD", "VERSION_ERROR", "SCHEMA_ERROR", "MISSING")
STATES = ("NORMAL", "CLONE", "DECOMMISSION", "SCHEMA_CHANGE", "ROLLUP")
TIMES = ("Create", "LstSched", "LstVisit", "Finished", "LstAdjPrio", "LstFailedTime", "LstConsistencyCheckTime")

STATUS = """TabletId ReplicaId BackendId Version LastFailedVersion LastSuccessVersion CommittedVersion SchemaHash VersionNum IsBad
    State Status"""
TABLETS = """TabletId ReplicaId BackendId SchemaHash Version VersionHash LstSuccessVersion LstSuccessVersionHash LstFailedVersion
    LstFailedVersionHash LstFailedTime DataSize RowCount State LstConsistencyCheckTime CheckVersion CheckVersionHash VersionCount
    PathHash MetaUrl CompactionStatus"""
REPLICAS = """ReplicaId BackendId Version VersionHash LstSuccessVersion LstSuccessVersionHash LstFailedVersion LstFailedVersionHash
    LstFailedTime SchemaHash DataSize RowCount State IsBad VersionCount PathHash MetaUrl CompactionStatus"""
TASKS = """TabletId Type Status State OrigPrio DynmPrio SrcBe SrcPath DestBe DestPath Timeout Create LstSched LstVisit Finished Rate
    FailedSched FailedRunning LstAdjPrio VisibleVer VisibleVerHash CmtVer CmtVerHash ErrMsg"""


def listed(*results):
    """The outcome with these pairs of columns and rows. What a row lacks is unknown to this system."""
    return {
        "kind": "listed",
        "results": [
            {"columns": columns.split(), "rows": [[cell(name, row.get(name)) for name in columns.split()] for row in rows]}
            for columns, rows in results
        ],
    }


def cell(column, value):
    if column in TIMES:
        return "N/A" if value is None else f"{datetime(2024, 1, 1) + timedelta(milliseconds=value):%Y-%m-%d %H:%M:%S}"
    return str(value).lower() if isinstance(value, bool) else str(-1 if value is None else value)


def tablets_of(cluster, table, partitions):
    return [tablet for partition in cluster.partitions(table, partitions) for tablet in partition.tablets]


def replica_rows(cluster, tablet):
    """All that any statement tells of the replicas of a tablet."""
    return [
        {
            **replica_row(cluster, tablet, replica),
            "TabletId": tablet.id,
            "CommittedVersion": tablet.partition.committed,
            "LstSuccessVersion": replica.version,
            "LstFailedVersion": replica.failed,
            "RowCount": max(0, replica.version - 1),
            "DataSize": max(0, replica.version - 1) * tablet.row_bytes,
            "PathHash": replica.disk.path,
        }
        for replica in tablet.replicas
    ]


def one_of(known, word):
    if word.upper() not in known:
        raise Refused(f"{word} is none of {', '.join(known)}")
    return word.upper()


def show_replica_status(cluster, table, partitions=None, status=None):
    rows = []
    for tablet in tablets_of(cluster, table, partitions):
        missing = {"TabletId": tablet.id, "IsBad": False, "State": "N/A", "Status": "MISSING"}
        rows += replica_rows(cluster, tablet) + [missing] * (tablet.partition.replication_num - len(tablet.replicas))
    if status is not None:
        wanted = one_of(STATUSES, status["value"])
        rows = [row for row in rows if (row["Status"] == wanted) == (status["operator"] == "=")]
    return listed((STATUS, rows))


def show_replica_distribution(cluster, table, partitions=None):
    tablets = tablets_of(cluster, table, partitions)
    counts = {each.id: sum(tablet.replica_on(each) is not None for tablet in tablets) for each in cluster.backends.values()}
    total = max(1, sum(counts.values()))
    rows = [
        {"BackendId": id, "ReplicaNum": count, "Graph": ">" * (10 * count // total), "Percent": f"{100 * count / total:.2f} %"}
        for id, count in counts.items()
    ]
    return listed(("BackendId ReplicaNum Graph Percent", rows))


def show_tablets(cluster, table, partitions=None, where=(), orderBy=(), limit=None, offset=0):
    rows = [row for tablet in tablets_of(cluster, table, partitions) for row in replica_rows(cluster, tablet)]
    if "version" in where:
        rows = [row for row in rows if row["Version"] == where["version"]]
    if "backend" in where:
        id = str(cluster.backend(where["backend"]).id)
        rows = [row for row in rows if row["BackendId"] == id]
    if "state" in where:
        state = one_of(STATES, where["state"])
        rows = [row for row in rows if row["State"] == state]
    columns = {name.upper(): name for name in TABLETS.split()}
    for order in reversed(orderBy):
        name = columns[one_of(columns, order["column"])]
        rows.sort(key=lambda row: row[name] if name == "State" else int(row.get(name, -1)), reverse=order["descending"])
    return listed((TABLETS, rows[offset:][:limit]))


def show_tablet(cluster, table, partition, bucket):
    tablet = cluster.tablet(table, partition, bucket)
    table_id, partition_id = tablet.partition.table.id, tablet.partition.id
    place = {
        **{"DbName": "d1", "TableName": table, "PartitionName": partition, "IndexName": table},
        **{"DbId": DATABASE_ID, "TableId": table_id, "PartitionId": partition_id, "IndexId": table_id, "IsSync": True},
        "DetailCmd": f"SHOW PROC '/dbs/{DATABASE_ID}/{table_id}/partitions/{partition_id}/{table_id}/{tablet.id}';",
    }
    return listed((" ".join(place), [place]), (REPLICAS, replica_rows(cluster, tablet)))


def show_statistic(cluster):
    tablets = cluster.tablets()
    unhealthy = [tablet.id for tablet in tablets if not cluster.scheduler.is_healthy(tablet)]
    partitions = sum(len(table.partitions) for table in cluster.tables.values())
    counts = {
        **{"TableNum": len(cluster.tables), "PartitionNum": partitions, "IndexNum": partitions, "TabletNum": len(tablets)},
        "ReplicaNum": sum(len(tablet.replicas) for tablet in tablets),
        **{"UnhealthyTabletNum": len(unhealthy), "InconsistentTabletNum": 0},
    }
    databases = [{"DbId": DATABASE_ID, "DbName": "d1", **counts}, {"DbId": "Total", "DbName": 1, **counts}]
    lists = {"UnhealthyTablets": unhealthy, "InconsistentTablets": []}
    return listed((" ".join(databases[0]), databases), (" ".join(lists), [lists]))


def show_proc(cluster, path):
    scheduler = cluster.scheduler
    lists = {"pending": scheduler.pending, "running": scheduler.running, "history": scheduler.history}
    for name, tasks in lists.items():
        if path.rstrip("/") == f"/cluster_balance/{name}_tablets":
            return listed((TASKS, [task_row(task) for task in tasks]))
    if path.rstrip("/") == "/statistic":
        return {"kind": "listed", "results": show_statistic(cluster)["results"][:1]}
    raise Refused(f"unknown path {path}")


COMMANDS = {
    "showReplicaStatus": show_replica_status,
    "showReplicaDistribution": show_replica_distribution,
    "showTablets": show_tablets,
    "showTablet": show_tablet,
    "showStatistic": show_statistic,
    "showProc": show_proc,
}

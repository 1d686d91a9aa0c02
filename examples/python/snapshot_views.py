"""What a client sees of a cluster with shared data and of its object store, as plain JSON."""

from catalog import KEPT, KINDS, SERVICE_ID

# What another cluster has left in the same location. This one never looks outside its own folder.
NEIGHBOUR = {
    "serviceId": "7c9e6679-7425-40de-944b-e07fc1f90ae7",
    "name": "automated_cluster_snapshot_1704060000000",
    "files": [{"path": "image", "bytes": 128, "etag": "theirs"}],
    **{"feJournalId": 1, "starmgrJournalId": 1, "isIntact": True},
}


def observation(cluster):
    catalog = cluster.catalog
    others = [{"host": each["host"], "role": each.get("type", "follower")} for each in cluster.frontends]
    # A folder that lies on no volume, such as a copy, is listed under its location.
    volumes = {location.rstrip("/"): name for name, location in catalog.volumes.items()}
    folders = [
        folder(volumes.get(location, location), name, snapshot)
        for location, snapshots in cluster.snapshots.items()
        for name, snapshot in snapshots.items()
    ]
    if cluster.neighbour is not None:
        folders.append({"volume": volumes.get(cluster.neighbour, cluster.neighbour), **NEIGHBOUR})
    return {
        "nowMs": cluster.now_ms,
        "sharedData": {
            "isUp": cluster.is_up,
            "intervalMs": cluster.interval_ms,
            "snapshots": [snapshot_row(catalog, job) for job in catalog.jobs if job["STATE"] in KEPT],
            "jobs": [{name: value for name, value in job.items() if name.isupper()} for job in catalog.jobs],
            "catalog": catalog_view(catalog, cluster.data),
            "frontends": [{"host": cluster.leader, "role": "leader"}, *others],
            "computeNodes": catalog.compute_nodes,
            "bucket": {"folders": folders, "data": cluster.data},
        },
    }


def catalog_view(catalog, data):
    return {
        **{f"{kind}s": sorted(catalog.objects[kind]) for kind in KINDS},
        "tables": [table_view(catalog, table, data) for _, table in sorted(catalog.objects["table"].items())],
        "volumes": [
            {"name": name, "location": location, "isDefault": name == catalog.default_volume, "comment": ""}
            for name, location in catalog.volumes.items()
        ],
    }


def table_view(catalog, table, data):
    """A table whose objects are not all there cannot be read, and shows no `loads`."""
    path, loads = catalog.path(table), table["loads"]
    view = {name: table[name] for name in ("name", "database", "volume")}
    if all(f"{path}/{load}" in data for load in loads):
        view["loads"] = sorted(loads)
    return {**view, "path": path, "visibleVersion": 1 + len(loads)}


def snapshot_row(catalog, job):
    return {
        "SNAPSHOT_NAME": job["SNAPSHOT_NAME"],
        "SNAPSHOT_TYPE": "automated",
        "CREATED_TIME": job["CREATED_TIME"],
        "FE_JOURNAL_ID": job["journal_id"],
        "STARMGR_JOURNAL_ID": job["journal_id"],
        "PROPERTIES": "",
        "STORAGE_VOLUME": job["volume"],
        "STORAGE_PATH": f"{catalog.root(job['volume'])}/meta/image/{job['SNAPSHOT_NAME']}",
    }


def folder(volume, name, snapshot):
    files, damaged, number = snapshot["files"], snapshot["damaged"], snapshot["image"].journal_id
    sizes = {path: 64 if part in damaged else 128 for part, path in files.items()}
    return {
        "volume": volume,
        "serviceId": SERVICE_ID,
        "name": name,
        "files": [{"path": path, "bytes": size, "etag": f"{name}/{path}/{size}"} for path, size in sorted(sizes.items())],
        "feJournalId": number if "feImage" in files else 0,
        "starmgrJournalId": number if "starmgrImage" in files else 0,
        "isIntact": not damaged,
    }

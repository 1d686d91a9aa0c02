"""Which snapshot a `restore` means, and whether it can be restored. Nothing here changes the cluster."""

from copy import deepcopy

from records import Refused

PARTS = ("VERSION", "ROLE", "feImage", "checksum", "starmgrImage")


def is_whole(snapshot):
    return len(snapshot["files"]) == len(PARTS) and not snapshot["damaged"]


def choose(cluster, source, moved):
    """The snapshot in the bucket that `source` names; `moved` has the locations of the volumes in the file."""
    locations = {**cluster.catalog.volumes, **moved}
    name, volume = cluster.launched_job(source.get("job"))
    location = locations.get(source.get("volume", volume), "").rstrip("/")
    there = cluster.snapshots.get(location, {})
    names = sorted(there) if source["from"] == "meta" else [name]
    whole = [there[each] for each in names if each in there and is_whole(there[each])]
    if not whole:
        raise Refused(f"no complete snapshot in {location}")
    return whole[-1]


def restored_catalog(snapshot, moved, compute_nodes, now_ms):
    catalog = deepcopy(snapshot["image"])
    catalog.volumes.update(moved)
    if compute_nodes is not None:
        catalog.compute_nodes = compute_nodes
    # The image was made in the middle of its own job.
    catalog.jobs[-1].update(STATE="FINISHED", FINISHED_TIME=now_ms)
    return catalog

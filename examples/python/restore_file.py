"""What a cluster_snapshot.yaml means (S13 to S16). The kit asks for it with the law `readRestoreFile`."""

import re

import small_yaml
from records import Refused

SNAPSHOT_PATH = re.compile(r".+/meta(/image/automated_cluster_snapshot_\d+)?")


def read(text, leader_host):
    try:
        return {"accepted": True, "file": meaning(small_yaml.load(text) or {}, leader_host)}
    except Refused as refusal:
        return {"accepted": False, "reason": str(refusal)}


def meaning(document, leader_host):
    source, frontends, nodes, volumes = values(document, "cluster_snapshot", "frontends", "compute_nodes", "storage_volumes")
    file = {
        "clusterSnapshot": None if source is None else snapshot(source),
        "frontends": listing(frontends, frontend, "host"),
        "computeNodes": listing(nodes, compute_node, "host"),
        "storageVolumes": listing(volumes, volume, "name"),
    }
    check(all(each["host"] != leader_host for each in file["frontends"] or []), "the leader is among the frontends")
    names = [each["name"] for each in file["storageVolumes"] or []]
    check(source is None or file["clusterSnapshot"]["storageVolumeName"] in names, "the volume of the snapshot is not listed")
    return {name: section for name, section in file.items() if section is not None}


def snapshot(written):
    path, name = map(word, values(written, "cluster_snapshot_path", "storage_volume_name"))
    check(SNAPSHOT_PATH.fullmatch(path.rstrip("/")), "the path leads to no snapshot")
    return {"path": path.rstrip("/"), "storageVolumeName": name}


def frontend(written):
    host, number, role = values(written, "host", "edit_log_port", "type")
    check(role in (None, "follower", "observer"), "a frontend is a follower or an observer")
    return {"host": word(host), "editLogPort": port(number), "type": role or "follower"}


def compute_node(written):
    host, number = values(written, "host", "heartbeat_service_port")
    return {"host": word(host), "heartbeatServicePort": port(number)}


def volume(written):
    name, kind, location, comment, settings = values(written, "name", "type", "location", "comment", "properties")
    place = {"name": word(name), "type": word(kind), "location": word(location)}
    return {**place, "comment": word(comment) if comment else "", "properties": listing(settings, setting, "key") or []}


def setting(written):
    key, value = map(word, values(written, "key", "value"))
    return {"key": key, "value": value}


def values(written, *keys):
    check(isinstance(written, dict) and written.keys() <= set(keys), f"expected nothing but {', '.join(keys)}")
    return [written.get(key) for key in keys]


def listing(written, read_item, unique):
    if written is None:
        return None
    check(isinstance(written, list), "expected a list")
    items = [read_item(each) for each in written]
    check(len({item[unique] for item in items}) == len(items), f"a {unique} is listed twice")
    return items


def word(written):
    check(isinstance(written, str) and written, "a value is missing")
    return written


def port(written):
    check(re.fullmatch(r"[0-9]{1,5}", word(written)) and 1 <= int(written) <= 65_535, "a port is from 1 to 65535")
    return int(written)


def check(holds, message):
    if not holds:
        raise Refused(message)

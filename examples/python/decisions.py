"""The decisions that need no cluster. The cluster works by them, and the kit asks for them one by one (`law`)."""

PRIORITIES = ["LOW", "NORMAL", "HIGH", "VERY_HIGH"]


def majority(replication_num):
    return replication_num // 2 + 1


def quorum_size(replication_num, write_quorum):
    """How many replicas of a tablet must store a load (R03)."""
    return {"ONE": 1, "MAJORITY": majority(replication_num), "ALL": replication_num}[write_quorum]


def load_succeeds(tablets):
    """A load succeeds when every tablet that it writes reaches its quorum (R03)."""
    return all(tablet["acknowledged"] >= tablet["quorum"] for tablet in tablets)


def update_versions(known, version, failed, success):
    """What a report makes of the versions of a replica: nothing older is taken, nothing is ever lowered (R05)."""
    if version < known["version"]:
        return known
    failed = max(failed, known["lastFailedVersion"])
    success = max(success, known["lastSuccessVersion"], version)
    return {
        "version": version,
        "lastFailedVersion": failed if failed > version else -1,
        "lastSuccessVersion": success,
    }


def is_dead(alive, down_ms, tolerance_ms):
    """Whether a backend was silent for too long (R08)."""
    return not alive and (tolerance_ms == 0 or down_ms > tolerance_ms)


def compare_tasks(left, right):
    """Negative when `left` goes first: the more urgent one, then the one that was visited longest ago (R09)."""
    urgency = PRIORITIES.index(right["priority"]) - PRIORITIES.index(left["priority"])
    return urgency or left["lastVisitedMs"] - right["lastVisitedMs"]


def diagnose(tablet, rules):
    """What is wrong with a tablet, and how urgent its repair is (R06, R07, R08, R11).

    A spare backend gets what is missing. Without one, replicas that lag are repaired where they are. Only then does a lost
    replica make room for its successor.
    """
    wanted = tablet["replicationNum"]
    records = tablet["replicas"]

    def is_lost(replica):
        backend = replica.get("backend")
        if backend is None or replica["bad"] or replica["tooFarBehind"]:
            return True
        return is_dead(backend["alive"], backend["downMs"], rules["backendDownToleranceMs"])

    def is_complete(replica):
        return replica["lastFailedVersion"] <= 0 and replica["version"] >= tablet["visibleVersion"]

    by_host = {}  # two replicas on one machine count once
    for replica in records:
        if replica["state"] not in ("CLONE", "DECOMMISSION") and not is_lost(replica):
            by_host.setdefault(replica["backend"]["host"], replica)
    alive = list(by_host.values())
    complete = [replica for replica in alive if is_complete(replica)]
    staying = [replica for replica in complete if not replica["backend"]["decommissioned"]]

    available = [each["id"] for each in tablet["backends"] if each["alive"] and not each["decommissioned"]]
    holders = [replica["backend"]["id"] for replica in records if replica.get("backend")]
    has_spare = any(each not in holders for each in available)
    can_make_room = complete and wanted > 1 and any(
        is_lost(replica) and replica.get("backend") and replica["backend"]["id"] in available for replica in records
    )

    if len(alive) < wanted and has_spare:
        status = "REPLICA_MISSING"
    elif len(complete) < wanted and len(complete) < len(alive):
        status = "VERSION_INCOMPLETE"
    elif len(alive) < wanted:
        status = "FORCE_REDUNDANT" if can_make_room else "REPLICA_MISSING"
    elif len(complete) > wanted:
        status = "REDUNDANT"
    elif len(staying) < wanted:
        is_crowded = wanted > 1 and not has_spare and len(available) >= wanted
        status = "FORCE_REDUNDANT" if is_crowded else "REPLICA_RELOCATING"
    else:
        status = "REDUNDANT" if len(records) > wanted else "HEALTHY"

    if status in ("REDUNDANT", "FORCE_REDUNDANT"):
        # A new copy that lags is repaired before anything of its tablet goes.
        if any(replica["needFurtherRepair"] for replica in alive):
            return {"status": "NEED_FURTHER_REPAIR", "priority": "HIGH"}
        return {"status": status, "priority": "VERY_HIGH"}
    return {"status": status, "priority": "HIGH" if len(complete) < majority(wanted) else "NORMAL"}


def capacity_coefficient(used_share, high_water):
    """How much the use of its disks weighs in the load of a backend (R26)."""
    return 1 if used_share > high_water else min(1, max(0.5, 2 * used_share - 0.5))


def load_score(backend, average, high_water):
    """The use of disks and the number of replicas, each as a multiple of its average (R25)."""
    weight = capacity_coefficient(backend["usedShare"], high_water)
    used, replicas = (backend[key] / average[key] if average[key] > 0 else 0 for key in ("usedShare", "replicas"))
    return {"capacityCoefficient": weight, "replicaCoefficient": 1 - weight, "score": weight * used + (1 - weight) * replicas}


def classify_load(score, average, threshold):
    if abs(score - average) <= threshold * average:
        return "MID"
    return "HIGH" if score > average else "LOW"

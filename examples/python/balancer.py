"""Measures the load of the backends, and picks replicas to move from high load to low (R23 to R27)."""

from collections import Counter

from decisions import classify_load, load_score
from records import Task

HIGH_WATER = 0.75
THRESHOLD = 0.1
MOST_MOVES = 16


def renew_statistics(cluster):
    """Counts what lies on each disk. Until the next time, all decisions about room and load go by these numbers."""
    replicas, data = Counter(), Counter()
    for tablet in cluster.tablets():
        for replica in tablet.replicas:
            replicas[replica.disk] += 1
            data[replica.disk] += len(replica.rows) * tablet.row_bytes
    for disk in cluster.disks():
        disk.replicas, disk.used_bytes = replicas[disk], min(disk.total_bytes, disk.other_bytes + data[disk])
    media = sorted({disk.medium for disk in cluster.disks()})
    cluster.statistics = {medium: load_rows(cluster, medium, Counter(), Counter()) for medium in media}


def load_rows(cluster, medium, more_bytes, more_replicas):
    """A row for each backend with this medium, as it would be with so much more on each."""
    rows = []
    for backend in cluster.backends.values():
        disks = [disk for disk in backend.disks if disk.medium == medium]
        if disks:
            used = sum(disk.used_bytes for disk in disks) + more_bytes[backend]
            total = sum(disk.total_bytes for disk in disks)
            count = sum(disk.replicas for disk in disks) + more_replicas[backend]
            sizes = {"UsedCapacity": used, "Capacity": total, "UsedPercent": 100 * used / total, "ReplicaNum": count}
            rows.append({"BeId": str(backend.id), "Available": backend.takes_replicas(), **sizes})
    return scored(rows)


def scored(rows):
    def total(column):
        return sum(row[column] for row in rows)

    average = {"usedShare": total("UsedCapacity") / total("Capacity"), "replicas": total("ReplicaNum") / len(rows)}
    for row in rows:
        load = load_score({"usedShare": row["UsedCapacity"] / row["Capacity"], "replicas": row["ReplicaNum"]}, average, HIGH_WATER)
        row.update(CapCoeff=load["capacityCoefficient"], ReplCoeff=load["replicaCoefficient"], Score=load["score"])
    return [{**row, "Class": classify_load(row["Score"], total("Score") / len(rows), THRESHOLD)} for row in rows]


def pick_moves(cluster):
    """Queues moves by fresh statistics, unless those would count a replica twice that is on its way."""
    tasks = cluster.scheduler.tasks()
    doubled = [each for each in cluster.tablets() if each.moved and len(each.replicas) > each.partition.replication_num]
    if doubled or any(task.kind == "BALANCE" for task in tasks):
        return
    for medium, rows in cluster.statistics.items():
        if any(row["Class"] != "MID" for row in rows):
            Plan(cluster, medium).queue_moves()


class Plan:
    """The moves of one medium in one round. Each is chosen as if those before it were done."""

    def __init__(self, cluster, medium):
        self.cluster, self.medium = cluster, medium
        self.more_bytes, self.more_replicas = Counter(), Counter()
        self.shown = {row["BeId"]: row for row in cluster.statistics[medium]}

    def queue_moves(self):
        scheduler = self.cluster.scheduler
        busy = {task.tablet for task in scheduler.tasks()}
        free = [tablet for tablet in self.cluster.tablets() if tablet not in busy and scheduler.is_healthy(tablet)]
        hosts = [each for each in self.cluster.backends.values() if each.takes_replicas() and str(each.id) in self.shown]
        hosts.sort(key=lambda each: self._row(each)["Score"])
        pairs = [(high, low) for high in reversed(hosts) for low in hosts if self._is_above(high, low)]
        moves = (task for high, low in pairs for task in self._moves(free, high, low))
        for _, task in zip(range(MOST_MOVES), moves):
            scheduler.pending.append(task)

    def _row(self, backend):
        return self.shown[str(backend.id)]

    def _is_above(self, high, low):
        return self._row(high)["Score"] > self._row(low)["Score"] and self._row(high)["Class"] != self._row(low)["Class"]

    def _moves(self, free, high, low):
        too_large = set()
        for tablet in list(free):
            source, size = tablet.replica_on(high), tablet.size()
            if source is None or source.disk.medium != self.medium or tablet.replica_on(low) or size in too_large:
                continue
            disks = [disk for disk in low.disks if disk.medium == self.medium and disk.has_room(size + self.more_bytes[low])]
            if disks and self._shift(high, low, size):
                free.remove(tablet)
                destination = self.cluster.scheduler.new_replica(tablet, low, disks[0])
                yield Task(tablet, "HEALTHY", "LOW", self.cluster.now_ms, "BALANCE", source=source, destination=destination)
            else:
                too_large.add(size)

    def _shift(self, high, low, size):
        """Books a move, if it brings the two scores closer and does not turn them round."""
        before = self._gap(high, low)
        self._book(high, low, size, 1)
        is_better = 0 <= self._gap(high, low) < before
        if not is_better:
            self._book(high, low, size, -1)
        return is_better

    def _book(self, high, low, size, times):
        self.more_bytes.update({high: -times * size, low: times * size})
        self.more_replicas.update({high: -times, low: times})

    def _gap(self, high, low):
        scores = {row["BeId"]: row["Score"] for row in load_rows(self.cluster, self.medium, self.more_bytes, self.more_replicas)}
        return round(scores[str(high.id)] - scores[str(low.id)], 9)

"""Finds unhealthy tablets, queues them, and repairs them by clones between backends (R06 to R11, R29)."""

from functools import cmp_to_key

from decisions import compare_tasks, diagnose, update_versions
from records import Replica, Task

CHECKER_MS = 20_000
CLONE_MS = 3_000
TIMEOUT_MS = 180_000

RULES = {"backendDownToleranceMs": 0, "forceRedundantBy": "backend"}


class Scheduler:
    def __init__(self, cluster):
        self.cluster = cluster
        self.pending = []
        self.running = []
        self.ended = []

    def tick(self):
        """One second: clones end, every 20 s all tablets are looked at, then waiting tasks start."""
        for task in list(self.running):
            self._follow(task)
        if self.cluster.now_ms % CHECKER_MS == 0:
            self._check_tablets()
        for task in sorted(self.pending, key=cmp_to_key(self._compare)):
            self._schedule(task)

    def forget(self, table):
        """Ends the tasks of a table that was dropped."""
        for task in [*self.pending, *self.running]:
            if task.tablet.partition.table is table:
                self._end(task, "CANCELLED", "the table was dropped")

    # Checker

    def _check_tablets(self):
        busy = {task.tablet.id for task in [*self.pending, *self.running]}
        for table in self.cluster.tables.values():
            for partition in table.partitions.values():
                for tablet in partition.tablets:
                    found = self.diagnosis(tablet)
                    if found["status"] != "HEALTHY" and tablet.id not in busy:
                        self.pending.append(Task(tablet, found["status"], found["priority"], self.cluster.now_ms))

    def diagnosis(self, tablet):
        facts = {name: self._backend_facts(backend) for name, backend in self.cluster.backends.items()}
        return diagnose(
            {
                "replicationNum": tablet.partition.replication_num,
                "visibleVersion": tablet.partition.visible,
                "backends": list(facts.values()),
                "replicas": [
                    {
                        "backend": facts.get(replica.backend.name) if self._is_member(replica.backend) else None,
                        "version": replica.version,
                        "lastFailedVersion": replica.failed,
                        "state": replica.state,
                        "bad": False,
                        "needFurtherRepair": False,
                        "tooFarBehind": self._is_too_far_behind(tablet, replica),
                    }
                    for replica in tablet.replicas
                ],
            },
            RULES,
        )

    def _backend_facts(self, backend):
        return {
            "id": backend.id,
            "host": backend.name,
            "alive": backend.alive,
            "decommissioned": backend.decommissioned,
            "downMs": 0,
        }

    def _is_member(self, backend):
        return self.cluster.backends.get(backend.name) is backend

    # Scheduler

    def _compare(self, left, right):
        def queued(task):
            visited = -1 if task.visited_ms is None else task.visited_ms
            return {"priority": task.priority, "lastVisitedMs": visited}

        return compare_tasks(queued(left), queued(right))

    def _schedule(self, task):
        """Looks again at what is wrong, because it may have changed, and does what can be done about it now."""
        found = self.diagnosis(task.tablet)
        task.visited_ms = self.cluster.now_ms
        if found["status"] == "HEALTHY":
            self._end(task, "CANCELLED", "the tablet is healthy")
            return
        task.status, task.priority = found["status"], found["priority"]
        if task.status in ("REDUNDANT", "FORCE_REDUNDANT"):
            self._remove_replica(task)
        else:
            task.leaving = None
            self._start_clone(task)

    def _remove_replica(self, task):
        """Removes the least useful replica, by itself only after the loads that were writing to it have ended."""
        tablet = task.tablet
        if task.leaving not in tablet.replicas:
            task.leaving = min(tablet.replicas, key=lambda replica: self._usefulness(tablet, replica))
            task.awaited = {load.label for load in self.cluster.loads.values() if load.table is tablet.partition.table}
        others = [replica for replica in self.complete_replicas(tablet) if replica is not task.leaving]
        if not others:
            self._end(task, "CANCELLED", "no other replica is complete")
        elif task.status == "REDUNDANT" and task.awaited & set(self.cluster.loads):
            task.message = "waits for loads that write to the redundant replica"
        else:
            tablet.replicas.remove(task.leaving)
            self._end(task, "FINISHED", "redundant replica is deleted")

    def _usefulness(self, tablet, replica):
        backend = replica.backend
        return (
            self._is_member(backend),
            backend.alive,
            not backend.decommissioned,
            not self._is_behind(tablet, replica),
            -len(self.replicas_on(backend, tablet.partition)),
        )

    def _start_clone(self, task):
        tablet = task.tablet
        sources = self.complete_replicas(tablet)
        if not sources:
            self._end(task, "CANCELLED", "no replica is complete and alive")
            return
        ends = []
        # What is not visible yet cannot be copied: a clone would change nothing.
        visible = tablet.partition.visible
        behind = [each for each in tablet.replicas if self._is_repairable(tablet, each)]
        lagging = [each for each in behind if each.version < visible or each.failed <= visible]
        # The one furthest behind goes first, or one that misses every load would take every turn.
        lagging.sort(key=lambda each: each.version)
        if task.status in ("VERSION_INCOMPLETE", "REPLICA_RELOCATING"):
            ends = [(each, source) for each in lagging for source in self._sources_of_single_versions(tablet, each)]
        if not ends and task.status != "VERSION_INCOMPLETE":
            ends = [(each, source) for each in self._places_for_new_replica(tablet) for source in sources]
        # Where no backend is free, one that holds a useless replica gets everything anew.
        ends = ends or [(each, source) for each in lagging for source in sources]
        if not ends and behind:
            task.message = "waits for a load to become visible"
            return
        if not ends:
            self._end(task, "CANCELLED", "no backend can take a replica")
            return
        free = [(to, source) for to, source in ends if to.disk.free_slots > 0 and source.disk.free_slots > 0]
        if not free:
            task.message = "paths are busy, wait for the next round"
            return
        task.destination, task.source = free[0]
        if task.destination not in tablet.replicas:
            tablet.replicas.append(task.destination)
        for end in (task.source, task.destination):
            end.disk.free_slots -= 1
        task.version = tablet.partition.visible
        task.state, task.started_ms, task.message = "RUNNING", self.cluster.now_ms, ""
        self.pending.remove(task)
        self.running.append(task)

    def _places_for_new_replica(self, tablet):
        """An unfinished replica for each backend that could take one: alive, staying, without a replica of the tablet."""
        holders = [replica.backend for replica in tablet.replicas]
        return [
            Replica(next(self.cluster.ids), backend, disk, "CLONE", version=0, failed=tablet.partition.committed)
            for backend in self.cluster.backends.values()
            if backend.takes_replicas() and backend not in holders
            for disk in self.disks_for(tablet.partition.table, backend)
        ]

    def disks_for(self, table, backend):
        """The disks with room, those of the table's medium first (R24)."""
        with_room = [disk for disk in backend.disks if disk.used_bytes < disk.total_bytes]
        return sorted(with_room, key=lambda disk: disk.medium != table.medium)

    def replicas_on(self, backend, partition):
        return [each for tablet in partition.tablets for each in tablet.replicas if each.backend is backend]

    # Clones

    def _follow(self, task):
        """A clone ends when its backend reports it, and without a report when its time is over."""
        ran_ms = self.cluster.now_ms - task.started_ms
        source, destination = task.source.backend, task.destination.backend
        if not (self._is_member(source) and self._is_member(destination)):
            self._end(task, "CANCELLED", "a backend of the clone was dropped")
        elif ran_ms >= TIMEOUT_MS:
            self._end(task, "TIMEOUT", f"no report of the clone within {TIMEOUT_MS // 1000} s")
        elif ran_ms == CLONE_MS and destination.running and "stallClones" not in destination.faults:
            for _ in range(2 if "repeatReports" in destination.faults else 1):
                self._report(task)

    def _report(self, task):
        if task not in self.running:
            return  # It was reported before.
        if not task.source.backend.running or "failClones" in task.source.backend.faults | task.destination.backend.faults:
            self._end(task, "CANCELLED", "the clone failed")
            return
        replica = task.destination
        copied = {version: load for version, load in task.source.rows.items() if version <= task.version}
        replica.disk.used_bytes += 1024 * len(copied.keys() - replica.rows.keys())
        replica.rows.update(copied)
        if replica.state == "CLONE":
            replica.merged = task.source.merged
        known = {"version": replica.version, "lastFailedVersion": replica.failed, "lastSuccessVersion": replica.version}
        updated = update_versions(known, task.version, -1, task.version)
        replica.version, replica.failed = updated["version"], updated["lastFailedVersion"]
        replica.state = "NORMAL"
        self._end(task, "FINISHED", "")

    def _end(self, task, state, message):
        if task in self.running:
            self.running.remove(task)
            for end in (task.source, task.destination):
                end.disk.free_slots += 1
            if task.destination.state == "CLONE":
                task.tablet.replicas.remove(task.destination)
        else:
            self.pending.remove(task)
        task.state, task.message, task.finished_ms = state, message, self.cluster.now_ms
        self.ended.append(task)

    # Replicas

    def complete_replicas(self, tablet):
        """What can be copied from: replicas on living backends that lack nothing."""
        return [
            replica
            for replica in tablet.replicas
            if self._is_member(replica.backend) and replica.backend.alive and not self._is_behind(tablet, replica)
        ]

    def _is_behind(self, tablet, replica):
        return replica.state == "CLONE" or replica.failed >= 0 or replica.version < tablet.partition.visible

    def _is_repairable(self, tablet, replica):
        is_there = self._is_member(replica.backend) and replica.backend.alive and replica.state == "NORMAL"
        return is_there and self._is_behind(tablet, replica)

    def _is_too_far_behind(self, tablet, replica):
        """Whether no living source has every version singly that the replica lacks (R08)."""
        if not self._is_repairable(tablet, replica) or not self.complete_replicas(tablet):
            return False
        return not self._sources_of_single_versions(tablet, replica)

    def _sources_of_single_versions(self, tablet, replica):
        missing = [version for version in range(2, tablet.partition.visible + 1) if version not in replica.rows]
        return [
            source
            for source in self.complete_replicas(tablet)
            if source is not replica and (not missing or source.merged < missing[0])
        ]

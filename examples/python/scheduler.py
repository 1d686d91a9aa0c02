"""Finds unhealthy tablets, queues them, and repairs them by clones between backends (R06 to R11, R29)."""

from collections import deque
from functools import cmp_to_key

from decisions import compare_tasks, diagnose, update_versions
from records import Replica, Task

CHECKER_MS = 20_000
CLONE_MS = 3_000
TIMEOUT_MS = 180_000
HISTORY = 1_000

RULES = {"backendDownToleranceMs": 0, "forceRedundantBy": "backend"}


class Scheduler:
    def __init__(self, cluster):
        self.cluster = cluster
        self.pending = []
        self.running = []
        self.ended = deque(maxlen=HISTORY)  # since the last observation
        self.history = deque(maxlen=HISTORY)

    def tasks(self):
        return [*self.pending, *self.running]

    def tick(self):
        """One second: clones end, and every 20 s all tablets are looked at."""
        for task in list(self.running):
            self._follow(task)
        if self.cluster.now_ms % CHECKER_MS == 0:
            self._check_tablets()

    def start_tasks(self):
        for task in sorted(self.pending, key=cmp_to_key(self._compare)):
            (self._schedule if task.kind == "REPAIR" else self._start_move)(task)

    def forget(self, table):
        """Ends the tasks of a table that was dropped."""
        for task in self.tasks():
            if task.tablet.partition.table is table:
                self._end(task, "CANCELLED", "the table was dropped")

    def abandon(self):
        """Gives back what the tasks hold: their slots, and their unfinished replicas."""
        for task in self.tasks():
            self._end(task, "CANCELLED", "the leader has changed")

    def follow_hints(self):
        for task in self.pending:
            if task.kind == "REPAIR" and self._is_hinted(task.tablet):
                task.priority = "VERY_HIGH"

    def _is_hinted(self, tablet):
        return tablet.partition.hinted_until_ms > self.cluster.now_ms

    # Checker

    def _check_tablets(self):
        busy = {task.tablet for task in self.tasks()}
        for tablet in self.cluster.tablets():
            if self.is_healthy(tablet):
                tablet.moved = tablet.arrived = None
            elif tablet not in busy:
                found = self._diagnosis(tablet)
                self.pending.append(Task(tablet, found["status"], found["priority"], self.cluster.now_ms))
                self.cluster.has_news = True

    def is_healthy(self, tablet):
        """What the diagnosis would say, at a tenth of its cost."""
        return len(tablet.replicas) == tablet.partition.replication_num and all(
            replica.backend.takes_replicas() and not self._is_behind(tablet, replica) for replica in tablet.replicas
        )

    def _diagnosis(self, tablet):
        facts = {name: self._backend_facts(backend) for name, backend in self.cluster.backends.items()}
        found = diagnose(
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
                        "needFurtherRepair": replica is tablet.arrived and self._is_behind(tablet, replica),
                        "tooFarBehind": self._is_too_far_behind(tablet, replica),
                    }
                    for replica in tablet.replicas
                ],
            },
            RULES,
        )
        return {**found, "priority": "VERY_HIGH"} if self._is_hinted(tablet) else found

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
        found = self._diagnosis(task.tablet)
        task.visited_ms = self.cluster.now_ms
        if found["status"] == "HEALTHY":
            self._end(task, "CANCELLED", "the tablet is healthy")
            return
        task.status, task.priority = found["status"], found["priority"]
        if task.status in ("REDUNDANT", "FORCE_REDUNDANT"):
            self._remove_replica(task)
        else:
            self._mark(task, None)
            self._start_clone(task)

    def _mark(self, task, replica):
        """Shows which replica the task is going to remove."""
        for each in task.tablet.replicas:
            each.is_leaving = each is replica
        task.leaving = replica

    def _remove_replica(self, task):
        """Removes the least useful replica, by itself only after the loads that were writing to it have ended."""
        tablet = task.tablet
        least = min(tablet.replicas, key=lambda replica: (self._usefulness(tablet, replica), self._room(tablet, replica)))
        if task.leaving not in tablet.replicas or self._usefulness(tablet, least) < self._usefulness(tablet, task.leaving):
            self._mark(task, least)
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
            replica is not tablet.moved,
        )

    def _room(self, tablet, replica):
        """Of equally useful replicas the one goes whose backend has most of the partition."""
        return -len(self.replicas_on(replica.backend, tablet.partition))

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
        if task.status in ("VERSION_INCOMPLETE", "NEED_FURTHER_REPAIR", "REPLICA_RELOCATING"):
            ends = [(each, source) for each in lagging for source in self._sources_of_single_versions(tablet, each)]
        # A successor that only waits for a load to become visible needs no rival.
        has_successor = task.status == "REPLICA_RELOCATING" and len(behind) > len(lagging)
        if not ends and not has_successor and task.status not in ("VERSION_INCOMPLETE", "NEED_FURTHER_REPAIR"):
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
        for end in (task.source, task.destination):
            end.disk.free_slots -= 1
        self._run(task)

    def _start_move(self, task):
        task.visited_ms = self.cluster.now_ms
        ends = (task.source, task.destination)
        if not (self.is_healthy(task.tablet) and task.destination.backend.takes_replicas()):
            self._end(task, "CANCELLED", "the tablet is no longer healthy, or its destination is gone")
        elif all(end.disk.free_move_slots > 0 for end in ends):
            for end in ends:
                end.disk.free_move_slots -= 1
            task.destination.failed = task.tablet.partition.committed
            self._run(task)

    def _run(self, task):
        tablet = task.tablet
        if task.destination not in tablet.replicas:
            tablet.replicas.append(task.destination)
        task.version = tablet.partition.visible
        task.state, task.started_ms, task.message = "RUNNING", self.cluster.now_ms, ""
        self.pending.remove(task)
        self.running.append(task)

    def _places_for_new_replica(self, tablet):
        """An unfinished replica for each backend that could take one: alive, staying, without a replica of the tablet."""
        holders = [replica.backend for replica in tablet.replicas]
        return [
            self.new_replica(tablet, backend, disk)
            for backend in self.cluster.backends.values()
            if backend.takes_replicas() and backend not in holders
            for disk in self.disks_for(tablet, backend)
        ]

    def new_replica(self, tablet, backend, disk):
        return Replica(next(self.cluster.ids), backend, disk, "CLONE", version=0, failed=tablet.partition.committed)

    def disks_for(self, tablet, backend):
        """The disks with room, those of the table's medium first (R24)."""
        with_room = [disk for disk in backend.disks if disk.has_room(tablet.size())]
        return sorted(with_room, key=lambda disk: disk.medium != tablet.partition.table.medium)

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
        replica.rows.update(copied)
        if replica.state == "CLONE":
            replica.merged = task.source.merged
        known = {"version": replica.version, "lastFailedVersion": replica.failed, "lastSuccessVersion": replica.version}
        updated = update_versions(known, task.version, -1, task.version)
        replica.version, replica.failed = updated["version"], updated["lastFailedVersion"]
        replica.state = "NORMAL"
        if task.kind == "BALANCE":
            task.tablet.moved, task.tablet.arrived = task.source, replica
        self._end(task, "FINISHED", "")

    def _end(self, task, state, message):
        if task in self.running:
            self.running.remove(task)
            for end in (task.source, task.destination):
                if task.kind == "BALANCE":
                    end.disk.free_move_slots += 1
                else:
                    end.disk.free_slots += 1
            if task.destination.state == "CLONE":
                task.tablet.replicas.remove(task.destination)
        else:
            self.pending.remove(task)
            self._mark(task, None)
        task.state, task.message, task.finished_ms = state, message, self.cluster.now_ms
        self.ended.append(task)
        self.history.append(task)
        self.cluster.has_news = True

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

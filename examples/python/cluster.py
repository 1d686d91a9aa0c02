"""A simulated cluster: what clients, operators and misfortune do to it, and what passes with time."""

from itertools import count

import balancer
import statements
from decisions import load_succeeds, quorum_size
from records import Backend, Disk, Load, Partition, Refused, Replica, Table, Tablet
from scheduler import Scheduler
from views import observation

HEARTBEAT_MS = 5_000
STATISTICS_MS = 60_000
HINT_MS = 4 * 3_600_000
SLOTS = 2
TERABYTE = 2**40
ROW_BYTES = 1024

DONE = {"kind": "done"}


class Cluster:
    def __init__(self, topology):
        self.ids = count(10_001)
        self.now_ms = 0
        self.slots = SLOTS
        self.backends = {}
        self.tables = {}
        self.loads = {}  # begun, or committed and not visible yet
        self.prepared_timeout_ms = 86_400_000
        self.labels = set()
        self.has_news = False  # Without any, what has waited so far goes on waiting, and hours pass quickly.
        self.scheduler = Scheduler(self)
        for backend in topology["backends"]:
            self._add(backend["name"], backend["disks"])
        self.statistics = {}
        balancer.renew_statistics(self)

    def carry_out(self, name, arguments):
        self.has_news = True
        return self.COMMANDS[name](self, **arguments)

    def set_config(self, name, value):
        if name == "prepared_transaction_default_timeout_second" and value.isdigit():
            self.prepared_timeout_ms = 1_000 * int(value)
            return DONE
        is_slots = name in ("tablet_sched_slot_num_per_path", "schedule_slot_num_per_path")
        self._check(is_slots and value.isdigit() and int(value) > 0, f"{name} cannot be set to {value}")
        self.slots = int(value)
        for disk in self.disks():
            disk.free_slots += self.slots - disk.slots  # Running clones keep theirs.
            disk.slots = self.slots
        return DONE

    # Tables

    def create_table(
        self, table, replicationNum, partitions, buckets, writeQuorum="MAJORITY", medium="HDD", rowBytes=ROW_BYTES, isSkewed=False
    ):
        self._check(table not in self.tables, f"table {table} exists")
        quorum = self._write_quorum(writeQuorum)
        self._check_replication_num(replicationNum)
        created = Table(next(self.ids), table, replicationNum, quorum, medium)
        for name in partitions:
            partition = created.partitions[name] = Partition(next(self.ids), name, created, replicationNum)
            for nth in range(1, buckets + 1):
                row_bytes = (rowBytes + nth - 1) // nth if isSkewed else rowBytes
                partition.tablets.append(self._new_tablet(partition, row_bytes))
        self.tables[table] = created
        return DONE

    def drop_table(self, table, withDatabase=False):
        dropped = self._table(table)
        del self.tables[table]
        self.loads = {label: load for label, load in self.loads.items() if load.table is not dropped}
        self.scheduler.forget(dropped)
        return DONE

    def alter_write_quorum(self, table, writeQuorum):
        altered = self._table(table)
        altered.write_quorum = self._write_quorum(writeQuorum)
        return DONE

    def alter_replication_num(self, table, replicationNum, partition=None):
        altered = self.partitions(table, None if partition is None else [partition])
        self._check_replication_num(replicationNum)
        for each in altered:
            each.replication_num = replicationNum
        return DONE

    # Loads: written to every replica, then committed when each tablet has a quorum, then published

    def load(self, load, table, partitions):
        begun = self._begin(load, table, partitions)
        return self._commit(begun)

    def begin_load(self, load, table, partitions):
        self.loads[load] = self._begin(load, table, partitions)
        return DONE

    def prepare_load(self, load):
        """Checks the quorum ahead of the commit. This system checks it again then, which is allowed."""
        begun = self._take_begun(load)
        if begun.prepared_ms is None:
            self._check_quorum(begun)
            begun.prepared_ms = self.now_ms
        self.loads[load] = begun
        return DONE

    def commit_load(self, load):
        return self._commit(self._take_begun(load))

    def abort_load(self, load):
        self._take_begun(load)
        return DONE

    def _take_begun(self, label):
        load = self.loads.get(label)
        self._check(load is not None and not load.versions, f"no load {label} is under way")
        return self.loads.pop(label)

    def _begin(self, label, table, partitions):
        self._check(label not in self.labels, f"label {label} was used before")
        written = self.partitions(table, partitions)
        self.labels.add(label)
        stored_on = {
            replica.id
            for partition in written
            for tablet in partition.tablets
            for replica in tablet.replicas
            if replica.state != "CLONE" and replica.backend.running and "failWrites" not in replica.backend.faults
        }
        return Load(label, self.tables[table], written, stored_on)

    def _check_quorum(self, load):
        tablets = [tablet for partition in load.partitions for tablet in partition.tablets]
        short = [tablet for tablet in tablets if not self._reaches_quorum(tablet, self._storing(load, tablet))]
        if short:
            raise Refused(f"commit of {load.label} failed: tablet {short[0].id} has too few replicas that stored it")

    def _abort_expired(self):
        for load in [load for load in self.loads.values() if load.prepared_ms is not None and not load.versions]:
            if self.now_ms - load.prepared_ms > self.prepared_timeout_ms:
                del self.loads[load.label]
                self.has_news = True

    def _commit(self, load):
        self._check_quorum(load)
        tablets = [tablet for partition in load.partitions for tablet in partition.tablets]
        for partition in load.partitions:
            partition.committed += 1
            load.versions[partition.name] = partition.committed
        for tablet in tablets:
            storing = self._storing(load, tablet)
            version = load.versions[tablet.partition.name]
            for replica in tablet.replicas:
                if replica in storing:
                    replica.rows[version] = load.label
                else:
                    replica.failed = version  # behind from now on, before anything is visible (R05)
        self.loads[load.label] = load
        self._publish()
        return {"kind": "loaded", "status": "COMMITTED" if load.label in self.loads else "VISIBLE"}

    def _storing(self, load, tablet):
        """The replicas that report success: they stored the load and lack nothing that came before it."""
        return [
            replica
            for replica in tablet.replicas
            if replica.id in load.stored_on and replica.backend.running and replica.failed < 0
        ]

    def _reaches_quorum(self, tablet, replicas):
        quorum = quorum_size(tablet.partition.replication_num, tablet.partition.table.write_quorum)
        return load_succeeds([{"acknowledged": len(replicas), "quorum": quorum}])

    def _publish(self):
        """Makes committed loads visible, those of a partition in the order of their commits (R02)."""
        for load in [load for load in self.loads.values() if load.versions]:
            if any(partition.visible != load.versions[partition.name] - 1 for partition in load.partitions):
                continue
            tablets = [tablet for partition in load.partitions for tablet in partition.tablets]
            publishing = {tablet.id: self._publishing(load, tablet) for tablet in tablets}
            if not all(self._may_show(load, tablet, publishing[tablet.id]) for tablet in tablets):
                continue
            for tablet in tablets:
                version = load.versions[tablet.partition.name]
                for replica in tablet.replicas:
                    if replica in publishing[tablet.id]:
                        replica.version = version
                    else:
                        replica.failed = max(replica.failed, version)
            for partition in load.partitions:
                partition.visible = load.versions[partition.name]
            del self.loads[load.label]

    def _may_show(self, load, tablet, publishing):
        """A quorum has published the load, or all that are left of those who stored it: nobody waits for a lost replica (R14)."""
        version = load.versions[tablet.partition.name]
        holders = [replica for replica in tablet.replicas if version in replica.rows and replica.backend.running]
        return self._reaches_quorum(tablet, publishing) or 0 < len(publishing) == len(holders) and self._is_replaced(tablet)

    def _is_replaced(self, tablet):
        living = [replica for replica in tablet.replicas if replica.backend.running and replica.state == "NORMAL"]
        return self._reaches_quorum(tablet, living)

    def _publishing(self, load, tablet):
        version = load.versions[tablet.partition.name]
        return [
            replica
            for replica in tablet.replicas
            if version in replica.rows
            and replica.version == version - 1  # It may have missed a later load, which waits for this one.
            and replica.backend.running
            and "stallPublish" not in replica.backend.faults
        ]

    # Reads

    def query(self, table):
        contents = []
        for partition in self._table(table).partitions.values():
            for bucket, tablet in enumerate(partition.tablets):
                readable = [replica for replica in tablet.replicas if self._is_readable(replica, partition)]
                self._check(readable, f"no replica of tablet {tablet.id} can be read")
                contents.append(self._content(partition, bucket, readable[0]))
        return {"kind": "answered", "contents": contents}

    def read_replica(self, table, partition, bucket, backend):
        tablet, replica = self._replica(table, partition, bucket, backend)
        self._check(self._is_readable(replica, tablet.partition), f"the replica on {backend} cannot be read")
        return {"kind": "answered", "contents": [self._content(tablet.partition, bucket, replica)]}

    def _is_readable(self, replica, partition):
        is_complete = replica.state != "CLONE" and replica.failed < 0 and replica.version >= partition.visible
        return is_complete and replica.backend.running and replica.backend.name in self.backends

    def _content(self, partition, bucket, replica):
        loads = [label for version, label in sorted(replica.rows.items()) if version <= partition.visible]
        return {"table": partition.table.name, "partition": partition.name, "bucket": bucket, "loads": loads}

    # Backends

    def add_backend(self, backend):
        self._check(backend not in self.backends, f"backend {backend} is there already")
        self._add(backend, [{"medium": "HDD", "totalBytes": TERABYTE}])
        return DONE

    def drop_backend(self, backend):
        dropped = self.backend(backend)
        dropped.alive = dropped.running = False
        del self.backends[backend]
        return DONE

    def decommission_backend(self, backend):
        self.backend(backend).decommissioned = True
        return DONE

    def cancel_decommission(self, backend):
        self.backend(backend).decommissioned = False
        return DONE

    def _add(self, name, disks):
        backend = self.backends[name] = Backend(name, next(self.ids), [])
        for disk in disks:
            sizes = disk["totalBytes"], disk.get("usedBytes", 0)
            backend.disks.append(Disk(str(next(self.ids)), disk["medium"], *sizes, self.slots, self.slots))

    # Operators

    def repair_table(self, table, partitions=None):
        for partition in self.partitions(table, partitions):
            partition.hinted_until_ms = self.now_ms + HINT_MS
        self.scheduler.follow_hints()
        return DONE

    def cancel_repair(self, table, partitions=None):
        for partition in self.partitions(table, partitions):
            partition.hinted_until_ms = 0
        return DONE

    def change_leader(self):
        """Hints and tasks are in the memory of the leader only (R22)."""
        for table in self.tables:
            self.cancel_repair(table)
        self.scheduler.abandon()
        self.scheduler = Scheduler(self)
        return DONE

    # Misfortune

    def crash_backend(self, backend):
        self.backend(backend).running = False
        return DONE

    def restart_backend(self, backend):
        self.backend(backend).running = True
        return DONE

    def switch_fault(fault):
        def switch(self, backend, on):
            faults = self.backend(backend).faults
            (faults.add if on else faults.discard)(fault)
            return DONE

        return switch

    def heal(self):
        for backend in self.backends.values():
            backend.running = True
            backend.faults.clear()
        return DONE

    def compact(self, table, partition, bucket, backend):
        """Merges the versions of a replica into one, so that none of them can be copied alone any more."""
        _, replica = self._replica(table, partition, bucket, backend)
        replica.merged = replica.version
        return DONE

    # Time

    def advance(self, seconds):
        for _ in range(seconds):
            self.now_ms += 1_000
            if self.now_ms % HEARTBEAT_MS == 0:
                for backend in self.backends.values():
                    self.has_news |= backend.alive != backend.running
                    backend.alive = backend.running
            self._abort_expired()
            self.scheduler.tick()
            if self.has_news:
                self.has_news = False
                self._publish()
                self.scheduler.start_tasks()
            if self.now_ms % STATISTICS_MS == 0:
                balancer.renew_statistics(self)
                balancer.pick_moves(self)
                self.has_news = True
        return DONE

    # Names

    def _check(self, holds, message):
        if not holds:
            raise Refused(message)

    def _table(self, name):
        self._check(name in self.tables, f"unknown table {name}")
        return self.tables[name]

    def partitions(self, table_name, names):
        table = self._table(table_name)
        unknown = [name for name in names or [] if name not in table.partitions]
        self._check(not unknown, f"table {table.name} has no partition {', '.join(unknown)}")
        return [table.partitions[name] for name in (table.partitions if names is None else names)]

    def backend(self, name):
        self._check(name in self.backends, f"unknown backend {name}")
        return self.backends[name]

    def tablets(self):
        return [tablet for table in self.tables.values() for each in table.partitions.values() for tablet in each.tablets]

    def disks(self):
        return [disk for backend in self.backends.values() for disk in backend.disks]

    def tablet(self, table, partition, bucket):
        [found] = self.partitions(table, [partition])
        self._check(bucket < len(found.tablets), f"partition {partition} has no bucket {bucket}")
        return found.tablets[bucket]

    def _replica(self, table, partition, bucket, backend):
        tablet = self.tablet(table, partition, bucket)
        replica = tablet.replica_on(self.backend(backend))
        self._check(replica, f"backend {backend} has no replica of tablet {tablet.id}")
        return tablet, replica

    def _write_quorum(self, text):
        self._check(text.upper() in ("MAJORITY", "ONE", "ALL"), f"unknown write quorum: {text}")
        return text.upper()

    def _check_replication_num(self, number):
        available = sum(backend.takes_replicas() for backend in self.backends.values())
        self._check(1 <= number <= available, f"replication_num is {number}, and {available} backends are available")

    def _new_tablet(self, partition, row_bytes):
        """A tablet with its replicas on different backends, the emptiest first (R01)."""
        available = [backend for backend in self.backends.values() if backend.takes_replicas()]
        available.sort(key=lambda backend: len(self.scheduler.replicas_on(backend, partition)))
        tablet = Tablet(next(self.ids), partition, row_bytes, [])
        for backend in available[: partition.replication_num]:
            [disk, *_] = self.scheduler.disks_for(tablet, backend) or backend.disks
            tablet.replicas.append(Replica(next(self.ids), backend, disk))
        return tablet

    def observation(self):
        shown = observation(self)
        self.scheduler.ended.clear()  # What has ended is shown once.
        return shown

    COMMANDS = {
        "createTable": create_table,
        "dropTable": drop_table,
        "alterWriteQuorum": alter_write_quorum,
        "alterReplicationNum": alter_replication_num,
        "load": load,
        "beginLoad": begin_load,
        "prepareLoad": prepare_load,
        "commitLoad": commit_load,
        "abortLoad": abort_load,
        "query": query,
        "readReplica": read_replica,
        "addBackend": add_backend,
        "dropBackend": drop_backend,
        "decommissionBackend": decommission_backend,
        "cancelDecommission": cancel_decommission,
        "crashBackend": crash_backend,
        "restartBackend": restart_backend,
        "failWrites": switch_fault("failWrites"),
        "failClones": switch_fault("failClones"),
        "stallClones": switch_fault("stallClones"),
        "stallPublish": switch_fault("stallPublish"),
        "repeatReports": switch_fault("repeatReports"),
        "compact": compact,
        "setConfig": set_config,
        "repairTable": repair_table,
        "cancelRepair": cancel_repair,
        "changeLeader": change_leader,
        "heal": heal,
        "advance": advance,
        **statements.COMMANDS,
    }

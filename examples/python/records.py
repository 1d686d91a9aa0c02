"""What the frontend knows (versions, tasks) and what is really stored (rows), kept apart."""

from dataclasses import dataclass, field

DATABASE_ID = 10_000
FULL_SHARE = 0.9


class Refused(Exception):
    """A command was refused, and nothing has changed."""


@dataclass(eq=False)
class Disk:
    path: str
    medium: str
    total_bytes: int
    other_bytes: int  # of other programs
    slots: int
    free_slots: int
    free_move_slots: int = 2  # Moves have slots of their own (R31).
    # What the load statistics say, which are made every minute (R25).
    used_bytes: int = 0
    replicas: int = 0

    def has_room(self, size):
        return self.used_bytes + size <= FULL_SHARE * self.total_bytes


@dataclass(eq=False)
class Backend:
    name: str
    id: int
    disks: list[Disk]
    running: bool = True  # what is true
    alive: bool = True  # what the last heartbeat said
    decommissioned: bool = False
    faults: set[str] = field(default_factory=set)

    def takes_replicas(self):
        return self.alive and not self.decommissioned


@dataclass(eq=False)
class Replica:
    id: int
    backend: Backend
    disk: Disk
    state: str = "NORMAL"
    is_leaving: bool = False  # It is redundant, and waits for loads to end.
    # What the frontend believes: every version up to `version` is there, `failed` is the newest that was missed.
    version: int = 1
    failed: int = -1
    # What is stored: the load behind each version, and up to where versions were merged into one.
    rows: dict[int, str] = field(default_factory=dict)
    merged: int = 0


@dataclass(eq=False)
class Tablet:
    id: int
    partition: "Partition"
    row_bytes: int
    replicas: list[Replica]
    moved: Replica | None = None  # the replica that a move has copied, and that is to go
    arrived: Replica | None = None  # its copy

    def replica_on(self, backend):
        return next((replica for replica in self.replicas if replica.backend is backend), None)

    def size(self):
        return (self.partition.visible - 1) * self.row_bytes


@dataclass(eq=False)
class Partition:
    id: int
    name: str
    table: "Table"
    replication_num: int
    visible: int = 1
    committed: int = 1
    hinted_until_ms: int = 0  # ADMIN REPAIR TABLE (R21)
    tablets: list[Tablet] = field(default_factory=list)


@dataclass(eq=False)
class Table:
    id: int
    name: str
    replication_num: int
    write_quorum: str
    medium: str
    partitions: dict[str, Partition] = field(default_factory=dict)


@dataclass(eq=False)
class Load:
    label: str
    table: Table
    partitions: list[Partition]
    stored_on: set[int]  # ids of replicas
    versions: dict[str, int] = field(default_factory=dict)  # by partition, once it is committed
    prepared_ms: int | None = None


@dataclass(eq=False)
class Task:
    tablet: Tablet
    status: str
    priority: str
    created_ms: int
    kind: str = "REPAIR"
    state: str = "PENDING"
    visited_ms: int | None = None
    started_ms: int | None = None
    finished_ms: int | None = None
    message: str = ""
    source: Replica | None = None
    destination: Replica | None = None
    version: int = -1  # what the clone must bring
    leaving: Replica | None = None  # the redundant replica that this task removes
    awaited: set[str] = field(default_factory=set)  # loads that must end before it may go

"""A cluster that keeps its data in an object store, makes snapshots of its metadata there, and is restored from them."""

from copy import deepcopy
from itertools import count

import restores
import snapshot_views
from catalog import KEPT, Catalog
from records import Refused

EPOCH_MS = 1_704_067_200_000  # Time 0 of every cluster is the beginning of 2024 in UTC: names hold the real time.
STEP_MS = 1_000
UNFINISHED = ("INITIALIZING", "SNAPSHOTING")
WITHOUT_LEADER = ("advance", "heal", "restartFrontend", "restore", "failStore", "breakStore")


class SnapshotCluster:
    def __init__(self, topology):
        shared = topology["sharedData"]
        self.now_ms = 0
        self.interval_ms = 1_800_000
        self.started_ms = 0  # of the latest job
        self.is_up = True
        self.ids = count(10_001)
        self.catalog = Catalog(shared["volumes"], shared["computeNodes"])
        self.leader, *others = shared["frontends"]
        self.frontends = [{"host": host} for host in others]
        self.launched = []  # name and volume of every job, by which commands count them; no restore changes it
        self.image = None  # what the job under way has captured
        self.snapshots = {}  # in the object store: by location and name
        self.data = {}  # in the object store: the rows of loads, by key
        self.neighbour = shared["volumes"][0]["location"].rstrip("/") if shared.get("neighbour") else None
        self.has_leftovers = False  # snapshots that could not be deleted
        self.is_store_broken = False
        self.failing = {}  # for a kind of request: how many there are until one fails

    def carry_out(self, name, arguments):
        if not self.is_up and name not in WITHOUT_LEADER:
            raise Refused("the leader is down")
        return self.COMMANDS[name](self, **arguments) or {"kind": "done"}

    def observation(self):
        return snapshot_views.observation(self)

    # Statements

    def enable(self, volume=None):
        if self.catalog.snapshot_volume is not None:
            raise Refused("automated snapshots are on already")
        volume = volume or self.catalog.default_volume
        self.catalog.root(volume)
        self.catalog.snapshot_volume = volume

    def disable(self):
        if self.catalog.snapshot_volume is None:
            raise Refused("automated snapshots are off")
        self.catalog.snapshot_volume = None
        self.fail_job("snapshots were switched off")
        self.delete_all_but(None)

    def create_snapshot(self):
        raise Refused("only the cluster itself makes snapshots")

    def set_config(self, name, value):
        if name != "automated_cluster_snapshot_interval_seconds" or not value.isdigit() or int(value) < 1:
            raise Refused(f"{name} cannot be set to {value}")
        self.interval_ms = int(value) * 1000

    def create_object(self, object):
        self.catalog.create(object, next(self.ids))

    def write_table(self, load, table):
        found = self.catalog.find("table", table)
        self.data[f"{self.catalog.path(found)}/{load}"] = load
        found["loads"].append(load)
        return {"kind": "loaded", "status": "VISIBLE"}

    # Jobs

    def advance(self, seconds):
        for _ in range(seconds):
            self.now_ms += STEP_MS
            if self.is_up:
                self.tick()

    def tick(self):
        """One job at a time: it takes three seconds, and then the snapshot before it goes."""
        if self.has_leftovers:
            self.delete_expired()
        job = self.catalog.jobs[-1] if self.catalog.jobs else None
        if job and job["STATE"] == "INITIALIZING":
            self.image = deepcopy(self.catalog)
            job["STATE"] = "SNAPSHOTING"
        elif job and job["STATE"] == "SNAPSHOTING":
            self.finish(job)
        elif self.catalog.snapshot_volume is not None and self.now_ms >= self.started_ms + self.interval_ms:
            self.start()

    def start(self):
        name = f"automated_cluster_snapshot_{EPOCH_MS + self.now_ms}"
        self.started_ms = self.now_ms
        self.catalog.journal_id += 1
        self.launched.append((name, self.catalog.snapshot_volume))
        self.catalog.jobs.append(
            {
                "SNAPSHOT_NAME": name,
                "JOB_ID": str(next(self.ids)),
                "CREATED_TIME": self.now_ms,
                "FINISHED_TIME": None,
                "STATE": "INITIALIZING",
                "DETAIL_INFO": "",
                "ERROR_MESSAGE": "",
                "volume": self.catalog.snapshot_volume,
                "journal_id": self.catalog.journal_id,
            }
        )
        if len(self.catalog.jobs) > 100:
            self.catalog.jobs.remove(next(job for job in self.catalog.jobs if job["STATE"] not in KEPT))

    def finish(self, job):
        """The new snapshot is complete before the old one goes, so that there always is one."""
        number = job["journal_id"]
        paths = ["VERSION", "ROLE", f"v2/image.{number}", f"v2/checksum.{number}", f"starmgr/image.{number}"]
        if any(self.store_fails("put") for _ in paths):
            self.fail_job("the snapshot could not be stored")
            return
        snapshot = {"image": self.image, "files": dict(zip(restores.PARTS, paths)), "damaged": set()}
        self.snapshots_on(job["volume"])[job["SNAPSHOT_NAME"]] = snapshot
        job.update(STATE="FINISHED", FINISHED_TIME=self.now_ms)
        self.delete_all_but(job)

    def fail_job(self, reason):
        for job in self.catalog.jobs:
            if job["STATE"] in UNFINISHED:
                job.update(STATE="ERROR", ERROR_MESSAGE=reason)

    def delete_all_but(self, kept):
        for job in self.catalog.jobs:
            if job is not kept and job["STATE"] == "FINISHED":
                job["STATE"] = "EXPIRED"
        self.delete_expired()

    def delete_expired(self):
        """What fails is tried again in the next second."""
        for job in self.catalog.jobs:
            if job["STATE"] == "EXPIRED" and not self.store_fails("delete"):
                self.snapshots_on(job["volume"]).pop(job["SNAPSHOT_NAME"], None)
                job["STATE"] = "DELETED"
        self.has_leftovers = any(job["STATE"] == "EXPIRED" for job in self.catalog.jobs)

    def store_fails(self, request):
        self.failing[request] = self.failing.get(request, 0) - 1
        return self.is_store_broken or self.failing[request] == 0

    def snapshots_on(self, volume):
        return self.snapshots.setdefault(self.catalog.volumes[volume].rstrip("/"), {})

    def launched_job(self, number):
        """Name and volume of a job, counted from 1; without a number, of the last one that has a folder."""
        if number is None:
            found = [(name, volume) for name, volume in self.launched if name in self.snapshots_on(volume)]
        else:
            found = self.launched[number - 1 : number]
        if not found:
            raise Refused("there is no such snapshot")
        return found[-1]

    # Faults and restores

    def crash(self):
        self.is_up = False

    def restart(self):
        if self.is_up:
            raise Refused("the leader is running")
        self.is_up = True
        self.fail_job("the leader was restarted")

    def change_leader(self):
        self.fail_job("the leader has changed")

    def fail_store(self, request, nth):
        self.failing[request] = nth

    def break_store(self, on):
        self.is_store_broken = on

    def heal(self):
        self.is_store_broken, self.failing = False, {}
        if not self.is_up:
            self.restart()

    def damage(self, job, part, how):
        name, volume = self.launched_job(job)
        snapshot = self.snapshots_on(volume).get(name)
        if snapshot is None or part not in snapshot["files"]:
            raise Refused(f"{name} has no {part}")
        snapshot["damaged"].add(part)
        if how == "remove":
            del snapshot["files"][part]

    def copy_volume(self, volume, location):
        self.catalog.root(volume)
        old, new = self.catalog.volumes[volume].rstrip("/"), location.rstrip("/")
        self.snapshots.setdefault(new, {}).update(deepcopy(self.snapshots_on(volume)))
        self.data.update({new + key[len(old) :]: rows for key, rows in self.data.items() if key.startswith(f"{old}/")})

    def restore(self, source, frontends=(), computeNodes=None, volumes=(), flaw=None, killedAfter=None):
        """Everything is checked first. The catalog is then replaced in one step, which a killed leader never reaches."""
        moved = {volume["name"]: volume["location"] for volume in volumes}
        if flaw is not None or not moved.keys() <= self.catalog.volumes.keys():
            raise Refused(f"cluster_snapshot.yaml is wrong: {flaw or 'unknownVolume'}")
        if self.store_fails("list") or self.store_fails("get"):
            raise Refused("the object store does not answer")
        snapshot = restores.choose(self, source, moved)
        self.is_up = killedAfter is None
        if self.is_up:
            volume = source.get("volume", self.launched_job(source.get("job"))[1])
            moved.setdefault(volume, self.catalog.volumes[volume])
            self.catalog = restores.restored_catalog(snapshot, moved, computeNodes, self.now_ms)
            self.frontends = frontends
            self.delete_all_but(self.catalog.jobs[-1])

    COMMANDS = {
        "enableSnapshots": enable,
        "disableSnapshots": disable,
        "createSnapshot": create_snapshot,
        "setConfig": set_config,
        "createObject": create_object,
        "writeTable": write_table,
        "advance": advance,
        "crashFrontend": crash,
        "restartFrontend": restart,
        "changeLeader": change_leader,
        "failStore": fail_store,
        "breakStore": break_store,
        "heal": heal,
        "damageSnapshot": damage,
        "copyVolume": copy_volume,
        "restore": restore,
    }

"""What a cluster with shared data knows, and what a snapshot of it therefore holds."""

from records import Refused

SERVICE_ID = "0f8fad5b-d9cb-469f-a165-70867728950e"
KEPT = ("FINISHED", "EXPIRED")  # the states of jobs whose snapshots are in the object store
KINDS = ("catalog", "database", "table", "view", "user", "role", "grant", "loadJob", "resourceGroup", "function")


class Catalog:
    def __init__(self, volumes, compute_nodes):
        self.volumes = {volume["name"]: volume["location"] for volume in volumes}
        self.default_volume = volumes[0]["name"]
        self.compute_nodes = compute_nodes
        self.objects = {kind: {} for kind in KINDS}
        self.snapshot_volume = None  # that of ON, and None while snapshots are off
        self.journal_id = 10
        self.jobs = []  # rows of the view, with what else must be known of a job

    def find(self, kind, name):
        if name not in self.objects[kind]:
            raise Refused(f"unknown {kind} {name}")
        return self.objects[kind][name]

    def root(self, volume):
        """The folder of this cluster on a volume."""
        if volume not in self.volumes:
            raise Refused(f"unknown storage volume {volume}")
        return f"{self.volumes[volume].rstrip('/')}/{SERVICE_ID}"

    def create(self, new, new_id):
        kind = new["kind"]
        name = f"{new['user']} -> {new['table']}" if kind == "grant" else new["name"]
        if name in self.objects[kind]:
            raise Refused(f"{kind} {name} exists already")
        for needed in ("database", "table", "user"):
            if needed in new:
                self.find(needed, new[needed])
        if kind == "table":
            new = {"volume": self.default_volume, **new, "id": new_id, "loads": []}
            self.root(new["volume"])
        self.objects[kind][name] = new

    def path(self, table):
        return f"{self.root(table['volume'])}/data/{table['id']}"

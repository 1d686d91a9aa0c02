"""A driver over stdio: a job that copies an SQLite database to a folder, and keeps two copies.

With the argument --delete-first it makes room before it copies, which breaks SN-2.
"""

import json
import sqlite3
import sys
import threading
from contextlib import closing
from pathlib import Path

KEEP = 2


class Backups:
    def open(self, folder):
        self.store, self.denying, self.refusals = Path(folder), {}, 0
        self.database = sqlite3.connect(":memory:", check_same_thread=False, isolation_level=None)
        self.database.execute("CREATE TABLE runs (id INTEGER PRIMARY KEY)")
        return {"keep": KEEP, "settleMs": 30_000, "methods": ["backup", "list", "deny", "denied"]}

    def backup(self):
        run = self.database.execute("INSERT INTO runs DEFAULT VALUES").lastrowid
        if "--delete-first" in sys.argv:
            self._trim(KEEP - 1)
        self._request("put")
        self.database.execute("VACUUM INTO ?", [str(self.store / f"{run:06}")])
        self._trim(KEEP)

    def list(self):
        return [{"id": file.name, "restorable": restores(file)} for file in self.store.iterdir()]

    def deny(self, request, on):
        self.denying[request] = on

    def denied(self):
        return self.refusals

    def _trim(self, keep):
        for file in sorted(self.store.iterdir(), reverse=True)[keep:]:
            self._request("delete")
            file.unlink()

    def _request(self, kind):
        if self.denying.get(kind):
            self.refusals += 1
            raise PermissionError(f"{kind} is denied")


def restores(file):
    try:
        with closing(sqlite3.connect(file)) as copy:
            return copy.execute("SELECT count(*) FROM runs").fetchone() == (int(file.name),)
    except sqlite3.DatabaseError:
        return False


def serve(driver):
    """Answers each request in a thread of its own, so that a call that hangs does not hold up the next."""
    output = threading.Lock()

    def answer(request):
        try:
            reply = {"result": getattr(driver, request["method"])(*request["params"])}
        except Exception as error:
            reply = {"error": repr(error)}
        with output:
            print(json.dumps({"id": request["id"], **reply}), flush=True)

    for line in sys.stdin:
        threading.Thread(target=answer, args=[json.loads(line)], daemon=True).start()


if __name__ == "__main__":
    serve(Backups())

"""A driver over stdio: Valkey with one primary and two replicas. Needs Linux, and valkey-server on the PATH.

With the argument --in-memory it has no append-only file, which breaks DU-1.
"""

import os
import signal
import socket
import subprocess
import sys
import uuid
from contextlib import contextmanager
from pathlib import Path

from backups import serve

NODES = ["a", "b", "c"]


class Valkey:
    def open(self, folder):
        self.folder, self.password, self.servers = Path(folder), uuid.uuid4().hex, {}
        # On Linux, a bound socket that does not listen keeps the port of a stopped node from being given away.
        self.reserved = {node: socket.socket() for node in NODES}
        for node, holder in self.reserved.items():
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            holder.bind(("127.0.0.1", 0))
            (self.folder / node).mkdir()
            self.start(node)
        methods = ["write", "read", "readNode", "start", "stop", "freeze"]
        return {"nodes": NODES, "quorum": 2, "fixedLeader": "a", "settleMs": 20_000, "methods": methods}

    def start(self, node):
        line = f"valkey-server --bind 127.0.0.1 --port {self._port(node)} --repl-diskless-sync-delay 0"
        line += f" --requirepass {self.password} --masterauth {self.password}"
        line += "" if "--in-memory" in sys.argv else " --appendonly yes --appendfsync always"
        line += "" if node == "a" else f" --replicaof 127.0.0.1 {self._port('a')}"
        # Standard output belongs to the protocol.
        self.servers[node] = subprocess.Popen(line.split(), cwd=self.folder / node, stdout=sys.stderr)

    def stop(self, node):
        self.servers[node].kill()
        self.servers[node].wait()

    def freeze(self, node, on):
        self.servers[node].send_signal(signal.SIGSTOP if on else signal.SIGCONT)
        if on:
            os.waitpid(self.servers[node].pid, os.WUNTRACED)

    def write(self, member):
        with self._connect("a") as connection:
            ask(connection, f"SADD ids {member}")
            return "ok" if int(ask(connection, "WAIT 1 1000")) >= 1 else "unknown"

    def read(self):
        return self.readNode("a")

    def readNode(self, node):
        with self._connect(node) as connection:
            return ask(connection, "SMEMBERS ids")

    def _port(self, node):
        return self.reserved[node].getsockname()[1]

    @contextmanager
    def _connect(self, node):
        with socket.create_connection(("127.0.0.1", self._port(node))) as peer, peer.makefile("rwb") as connection:
            ask(connection, f"AUTH {self.password}")
            yield connection


def ask(connection, command):
    connection.write(f"{command}\r\n".encode())
    connection.flush()
    return reply(connection)


def reply(connection):
    line = whole_line(connection)
    if line[0] == "-":
        raise RuntimeError(line[1:])
    if line[0] == "*":
        return [reply(connection) for _ in range(int(line[1:]))]
    return whole_line(connection) if line[0] == "$" else line[1:]


def whole_line(connection):
    line = connection.readline().decode()
    if not line.endswith("\r\n"):
        raise ConnectionError("the server has closed the connection")
    return line[:-2]


if __name__ == "__main__":
    serve(Valkey())

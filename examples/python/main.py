#!/usr/bin/env python3
"""The conversation with tabletproof: one JSON object a line comes in, one goes out.

This is all that a system in another language needs to be judged. What the requests mean is decided in `cluster.py`, and in
`snapshots.py` for clusters with shared data.
"""

import json
import sys

import decisions
from cluster import Cluster, Refused
from snapshots import SnapshotCluster

PROFILE = "documented-3.4"

LAWS = {
    "quorumSize": decisions.quorum_size,
    "loadSucceeds": decisions.load_succeeds,
    "updateVersions": decisions.update_versions,
    "isDead": decisions.is_dead,
    "diagnose": decisions.diagnose,
    "compareTasks": decisions.compare_tasks,
}


def hello(request):
    if request["profile"] != PROFILE:
        return {"error": f"this system promises what {PROFILE} says, not {request['profile']}"}
    # Time passes only in `advance`, and nobody else uses the cluster.
    commands = dict.fromkeys([*Cluster.COMMANDS, *SnapshotCluster.COMMANDS])
    capabilities = [*commands, "laws", "virtualTime", "exclusive"]
    return {"protocol": 1, "name": "Python example", "capabilities": capabilities}


def decide(law, arguments):
    """A law that is not answered leaves its properties unknown, and the run goes on."""
    if law not in LAWS:
        return {"error": f"{law} is not implemented"}
    return {"answer": LAWS[law](*arguments)}


def apply(cluster, command):
    """Carries out a command; what it was refused for is an answer like any other."""
    arguments = {name: value for name, value in command.items() if name != "do"}
    try:
        return cluster.carry_out(command["do"], arguments)
    except Refused as refusal:
        return {"kind": "refused", "message": str(refusal)}


def main():
    cluster = None
    for line in sys.stdin:
        request = json.loads(line)
        ask = request["ask"]
        if ask == "hello":
            answer = hello(request)
        elif ask == "law":
            answer = decide(request["law"], request["args"])
        elif ask == "open":
            topology = request["topology"]
            cluster = SnapshotCluster(topology) if "sharedData" in topology else Cluster(topology)
            answer = {"observation": cluster.observation()}
        elif ask == "apply":
            answer = {"outcome": apply(cluster, request["command"]), "observation": cluster.observation()}
        elif ask == "observe":
            answer = {"observation": cluster.observation()}
        else:
            answer = {}
        print(json.dumps({"id": request["id"], **answer}), flush=True)


if __name__ == "__main__":
    main()

#!/usr/bin/env python3
"""The conversation with tabletproof: one JSON object a line comes in, one goes out.

This is all that a system in another language needs to be checked. What the requests mean is decided in `cluster.py`, and in
`snapshots.py` for clusters with shared data.
"""

import json
import sys

import decisions
import restore_file
from cluster import Cluster
from records import Refused
from snapshots import SnapshotCluster

PROFILE = "documented-3.4"

LAWS = {
    "quorumSize": decisions.quorum_size,
    "loadSucceeds": decisions.load_succeeds,
    "updateVersions": decisions.update_versions,
    "isDead": decisions.is_dead,
    "diagnose": decisions.diagnose,
    "compareTasks": decisions.compare_tasks,
    "capacityCoefficient": decisions.capacity_coefficient,
    "loadScore": decisions.load_score,
    "classifyLoad": decisions.classify_load,
    "readRestoreFile": restore_file.read,
}


def hello(request):
    if request["profile"] != PROFILE:
        return {"error": f"this system promises what {PROFILE} says, not {request['profile']}"}
    # Time passes only in `advance`, and nobody else uses the cluster.
    commands = dict.fromkeys([*Cluster.COMMANDS, *SnapshotCluster.COMMANDS])
    capabilities = [*commands, "laws", "virtualTime", "exclusive"]
    return {"protocol": 1, "name": "Python example", "capabilities": capabilities, "takesSkew": True}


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


def changes(observation, told):
    """The fields that differ from what was told before. `told` keeps their JSON, because the cluster may alter the objects."""
    texts = {name: json.dumps(value) for name, value in observation.items()}
    changed = {name: observation[name] for name in texts if texts[name] != told.get(name)}
    told.update(texts)
    return changed


def main():
    cluster, told = None, {}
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
            told = {}
            answer = {"observation": changes(cluster.observation(), told)}  # At first that is everything.
        elif ask == "apply":
            outcome = apply(cluster, request["command"])
            # Answering in full is as right: "observation": cluster.observation()
            answer = {"outcome": outcome, "changes": changes(cluster.observation(), told)}
        elif ask == "observe":
            answer = {"observation": cluster.observation()}
        else:
            answer = {}
        print(json.dumps({"id": request["id"], **answer}), flush=True)


if __name__ == "__main__":
    main()

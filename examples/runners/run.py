#!/usr/bin/env python3
"""Runs test vectors on a program that answers lines of JSON: run.py FOLDER PROGRAM [ARGUMENT...]. See docs/reference/fixtures.md."""

import json
import operator
import subprocess
import sys
from collections import Counter
from pathlib import Path


def cell(row, path):
    """What lies at a path with dots, or None."""
    for key in path.split("."):
        if isinstance(row, list):
            row = {str(nth): each for nth, each in enumerate(row)}
        row = row.get(key) if isinstance(row, dict) else None
    return row


COMPARISONS = {"above": operator.gt, "below": operator.lt, "unlike": operator.ne}


def holds(value, condition, argument, row):
    if condition in ("min", "max"):
        return type(value) in (int, float) and (value >= argument if condition == "min" else value <= argument)
    if condition in ("has", "lacks"):
        return all((each in (value or [])) == (condition == "has") for each in argument)
    if condition == "not":
        return not matches(value, argument, row)
    if condition == "with":
        return fits(value, argument)
    if condition not in COMPARISONS:
        sys.exit(f"this runner is older than the test vectors: it does not know the match {condition!r}")
    other = cell(row, argument)
    return value is not None and other is not None and COMPARISONS[condition](value, other)


def matches(value, match, row=None):
    if isinstance(match, list):
        return any(matches(value, each, row) for each in match)
    if isinstance(match, dict):
        return all(holds(value, condition, argument, row) for condition, argument in match.items())
    both_numbers = type(value) in (int, float) and type(match) in (int, float)
    return abs(value - match) <= 1e-9 if both_numbers else type(value) is type(match) and value == match


def fits(row, pattern):
    return all(matches(cell(row, column), match, row) for column, match in pattern.items())


def is_healthy(replica):
    return replica["Status"] == "OK" and replica["State"] == "NORMAL" and not replica["IsBad"]


def views(outcome, seen):
    """The answer and the observation, with the views that are derived from them."""
    tablets, replicas = [], []
    for table in seen.get("tables", []):
        for partition in table["partitions"]:
            for bucket, tablet in enumerate(partition["tablets"]):
                place = {"table": table["name"], "partition": partition["name"], "bucket": bucket}
                rows = [{**place, **row, "healthy": is_healthy(row)} for row in tablet["replicas"]]
                replicas += rows
                counts = {"replicas": len(rows), "healthy": sum(row["healthy"] for row in rows)}
                doubled = len(rows) - len({row["BackendId"] for row in rows})
                tablets.append({**place, **counts, "doubled": doubled, "visibleVersion": partition["visibleVersion"]})
    listed = [dict(zip(result["columns"], row)) for result in outcome.get("results", [])[:1] for row in result["rows"]]
    slots = [{**row, "used": row["TotalSlots"] - row["AvailSlots"]} for row in seen.get("slots", [])]
    tasks = seen.get("pending", []) + seen.get("running", [])
    return {**seen, "outcome": outcome, "listed": listed, "tablets": tablets, "replicas": replicas, "slots": slots, "tasks": tasks}


def rows_of(view, shown, names):
    shown = cell(shown, view)
    rows = [shown] if isinstance(shown, dict) else shown or []
    return [{**row, **{key: names.get(row[key], row[key]) for key in ("BackendId", "BeId", "SrcBe", "DestBe") if key in row}} for row in rows]


def find(rows, **columns):
    return next((row for row in rows if all(row[column] == value for column, value in columns.items())), None)


def remembering(rows, earlier, *key):
    """Gives each row the earlier one with the same values in these columns."""
    return [{**row, "was": find(earlier or [], **{column: row[column] for column in key})} for row in rows]


def linked_jobs(shared, before, now):
    """The view of `never` for a cluster with shared data."""
    finished = [job["CREATED_TIME"] or 0 for job in shared["jobs"] if job["STATE"] == "FINISHED"]
    folders = [folder for folder in shared["bucket"]["folders"] if folder["files"]]
    jobs = [
        {
            **job,
            "folder": find(folders, name=job["SNAPSHOT_NAME"]),
            "snapshot": find(shared["snapshots"], SNAPSHOT_NAME=job["SNAPSHOT_NAME"]),
            "listed": find(shared["snapshots"], SNAPSHOT_NAME=job["SNAPSHOT_NAME"]) is not None,
            "newest": job["STATE"] == "FINISHED" and (job["CREATED_TIME"] or 0) == max(finished),
            "finishedJobs": len(finished),
            "restMs": now - max([0] + [each["FINISHED_TIME"] or 0 for each in shared["jobs"]]),
        }
        for job in shared["jobs"]
    ]
    return {"jobs": remembering(jobs, before.get("jobs"), "JOB_ID")} if shared.get("isUp", True) else {}


def linked_tablets(seen, before, since):
    """Backends, tablets and replicas for `never`."""
    has_room = lambda backend: any(disk["online"] and 2 * disk["freeBytes"] > disk["totalBytes"] for disk in backend["disks"])
    homes = sum(each["alive"] and not each["decommissioned"] and has_room(each) for each in seen["backends"])
    moves = Counter(each["TabletId"] for each in seen["running"] + seen["history"] if each["Type"] == "BALANCE" and matches(each["Finished"], {"not": {"max": since}}))
    backends, tablets, replicas = remembering(seen["backends"], before.get("backends"), "id"), [], []
    for partition in (each for table in seen["tables"] for each in table["partitions"]):
        visible = partition["visibleVersion"]
        for tablet in partition["tablets"]:
            rows = [
                {
                    **row,
                    **{"TabletId": tablet["id"], "visibleVersion": visible, "backend": find(backends, id=row["BackendId"])},
                    **{"healthy": is_healthy(row), "complete": row["Version"] >= visible and not row["IsBad"] and row["State"] != "CLONE"},
                }
                for row in tablet["replicas"]
            ]
            replicas += rows
            counts = {column: sum(row[column] for row in rows) for column in ("healthy", "complete")}
            staying = sum(fits(row, {"healthy": True, "backend.decommissioned": False}) for row in rows)
            living = sum(fits(row, {"IsBad": False, "backend.alive": True}) for row in rows)
            counts.update(replicas=len(rows), living=living, staying=staying, homes=homes, moves=moves[tablet["id"]])
            doubled = len(rows) - len({row["BackendId"] for row in rows})
            tablets.append({**counts, "id": tablet["id"], "visibleVersion": visible, "replicationNum": partition["replicationNum"], "doubled": doubled})
    return backends, remembering(tablets, before.get("tablets"), "id"), remembering(replicas, before.get("replicas"), "ReplicaId")


def standing(row, rows):
    """How a backend compares with the available ones of its medium."""
    total, takers, underrated = max(1, sum(each["ReplicaNum"] for each in rows)), 0, 0
    for peer in (each for each in rows if each["Available"]):
        more = (peer["UsedCapacity"] / peer["Capacity"] - row["UsedCapacity"] / row["Capacity"], (peer["ReplicaNum"] - row["ReplicaNum"]) / total)
        takers += peer["Class"] == "LOW" and row["ReplicaNum"] - peer["ReplicaNum"] >= 2
        underrated += peer["CapCoeff"] == row["CapCoeff"] and min(more) >= 0 and max(more) > 0.02 and peer["Score"] <= row["Score"]
    return {"takers": takers, "underrated": underrated}


def linked(seen, before, since):
    """The views of `never`: each row with those that belong to it, and with itself one command earlier."""
    if "sharedData" in seen:
        return linked_jobs(seen["sharedData"], before, seen["nowMs"])
    now, (backends, tablets, replicas) = seen["nowMs"], linked_tablets(seen, before, since)

    def task(row):
        ends = {end: find(replicas, TabletId=row["TabletId"], BackendId=row[column]) for end, column in (("source", "SrcBe"), ("destination", "DestBe"))}
        overdue = now - (now if row["LstSched"] is None else row["LstSched"]) - row["Timeout"] * 1000
        return {**row, **ends, "tablet": find(tablets, id=row["TabletId"]), "backend": find(backends, id=row["DestBe"]), "overdueMs": overdue}

    def slots(row):
        path = (row["BeId"], row["PathHash"])
        users = Counter(each["Type"] for each in seen["running"] if path in ((each["SrcBe"], each["SrcPath"]), (each["DestBe"], each["DestPath"])))
        return {**row, "used": row["TotalSlots"] - row["AvailSlots"], "repairs": users["REPAIR"], "moves": users["BALANCE"]}

    def statistic(row, rows):
        is_at_rest = not seen["pending"] and not seen["running"] and all(each["healthy"] for each in replicas)
        rest = now - max([since] + [each["Finished"] or 0 for each in seen["history"]]) if is_at_rest else 0
        curve = min(1, max(0.5, 2 * row["UsedCapacity"] / row["Capacity"] - 0.5))
        held = sum(each["BackendId"] == row["BeId"] for each in replicas)
        work = len(seen["running"]) + sum(each["State"] == "FINISHED" and (each["Finished"] or 0) > since for each in seen["history"])
        disks = (find(backends, id=row["BeId"]) or {}).get("disks", [])
        free, total = (sum(disk[name] for disk in disks) for name in ("freeBytes", "totalBytes"))
        extra = (row["Capacity"] - row["UsedCapacity"] - free) / total if total else 0
        row = {**row, **standing(row, [each for each in rows if each["Capacity"] > 0]), "work": work, "extraRoom": extra}
        return {**row, "restMs": rest, "replicas": held, "coefficients": row["CapCoeff"] + row["ReplCoeff"], "offCurve": row["CapCoeff"] - curve}

    tasks = {name: [task(row) for row in seen[name]] for name in ("pending", "running", "history")}
    is_busy = seen["running"] or any(each["LstVisit"] is not None for each in seen["pending"])
    idle_since = now if is_busy else max([since] + [each["Finished"] or 0 for each in seen["history"]])
    tasks["pending"] = [{**row, "unvisitedMs": now - max(idle_since, row["Create"] or 0)} for row in tasks["pending"]]
    gone = [was for was in before.get("replicas", []) if find(replicas, ReplicaId=was["ReplicaId"]) is None]
    return {
        **{"backends": backends, "tablets": tablets, "replicas": replicas, **tasks, "clones": tasks["running"] + tasks["history"]},
        "removed": [{**was, "tablet": find(tablets, id=was["TabletId"]), "backend": find(backends, id=was["BackendId"])} for was in gone],
        "slots": remembering([slots(row) for row in seen["slots"]], before.get("slots"), "BeId", "PathHash"),
        "statistics": [statistic(row, rows) for rows in seen.get("load", {}).values() for row in rows if row["Capacity"] > 0],
    }


def reads(loads, command, outcome):
    """Notes in `loads` what becomes of each. For a query it gives the view `reads` of `never`."""
    do = None if outcome["kind"] == "refused" else command["do"]
    if do in ("load", "beginLoad"):
        loads[command["load"]] = {"table": command["table"], "partitions": command["partitions"]}
    if do in ("load", "commitLoad"):
        loads.setdefault(command["load"], {})["ending"] = outcome.get("status", "open")
    if do == "dropTable":
        loads.update({name: {**load, "table": None} for name, load in loads.items() if load.get("table") == command["table"]})
    due = lambda row: {name for name, load in loads.items() if fits(load, {"ending": "VISIBLE", "table": row["table"], "partitions": {"has": [row["partition"]]}})}
    accepted = {name for name, load in loads.items() if "ending" in load}
    rows = outcome.get("contents", []) if do == "query" else []
    return [{**row, "lost": len(due(row) - set(row["loads"])), "unaccepted": len(set(row["loads"]) - accepted)} for row in rows]


def broken(rules, links, step):
    """The first row that must never be there, in words, or None."""
    for rule in rules:
        for row in links.get(rule["view"], []):
            if fits({**row, "step": step}, rule["where"]):
                plain = {column: value for column, value in row.items() if not isinstance(value, dict)}
                return f"{rule['wrong']} ({rule['property']})\n  seen {json.dumps(plain)}"
    return None


def run_scenario(case, ask):
    """What is wrong, or None."""
    scenario, names, links, loads, since = case["scenario"], {}, {}, {}, 0
    ask("open", topology=scenario["topology"])
    for nth, (command, expected) in enumerate(zip(scenario["commands"], case["expected"])):
        answer = ask("apply", command=command, choices=(scenario["choices"][nth:] or [[]])[0])
        seen = answer.get("observation") or {**ask("observe")["observation"], **answer.get("changes", {})}
        names.update({backend["id"]: backend["name"] for backend in seen.get("backends", [])})
        shown = views(answer["outcome"], seen)
        for each in expected["shows"]:
            rows = [row for row in rows_of(each["view"], shown, names) if fits(row, each.get("where", {}))]
            if not matches(len(rows), each.get("count", {})) or not all(fits(row, each.get("each", {})) for row in rows):
                return f"after command {nth + 1} {json.dumps(command)}\n  expected {json.dumps(each)}\n  seen {json.dumps(rows)}"
        links = {**linked(seen, links, since), "reads": reads(loads, command, answer["outcome"])}
        rules = [rule for rule in case.get("never", []) if rule.get("from", 0) <= nth < rule.get("until", nth + 1)]
        wrong, since = broken(rules, links, {"do": command["do"], "kind": answer["outcome"]["kind"], "sinceMs": since}), seen["nowMs"]
        if wrong:
            return f"after command {nth + 1} {json.dumps(command)}\n  {wrong}"
    return None


def run(case, ask):
    """The verdict of a case, and what is wrong."""
    if "scenario" in case:
        wrong = run_scenario(case, ask)
        ask("close")
        return ("failed", wrong) if wrong else ("passed" if case.get("never") or any(each["shows"] for each in case["expected"]) else "skipped", None)
    verdict = "skipped"
    for call, expected in zip(case["calls"], case["expected"]):
        answer = ask("law", law=call["law"], args=call["args"]) if expected else {}
        if "answer" in answer and not matches(answer["answer"], expected["answer"]):
            return "failed", f"{call['law']}{call['args']} is {answer['answer']}, expected {expected['answer']}"
        verdict = "passed" if "answer" in answer else verdict
    return verdict, None


def main(pack, *command):
    index = [line.split("\t") for line in Path(pack, "index.tsv").read_text("utf-8").splitlines()[1:]]
    program = subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, encoding="utf-8")
    ids, verdicts = iter(range(1, sys.maxsize)), Counter()

    def ask(request, **fields):
        print(json.dumps({"id": next(ids), "ask": request, **fields}), file=program.stdin, flush=True)
        answer = json.loads(program.stdout.readline() or '{"error": "the program has ended"}')
        return sys.exit(f"{request}: {answer['error']}") if "error" in answer and request != "law" else answer

    hello = ask("hello", protocol=1, profile=index[0][1])
    lacking = set()
    for file, *_ in index:
        case = json.loads(Path(pack, file).read_text("utf-8"))
        missing = set(case["needs"]) - {"runner2", *hello["capabilities"]}
        lacking |= missing
        verdict, wrong = ("skipped", None) if missing else run(case, ask)
        verdicts[verdict] += 1
        if wrong:
            print(f"FAIL {file}: {case['title']}\n  {wrong}")
    program.communicate()
    if lacking:
        print(f"cases were skipped for lack of: {', '.join(sorted(lacking))}")
    print(f"{hello['name']}: {verdicts['passed']} passed, {verdicts['failed']} failed, {verdicts['skipped']} skipped")
    return 1 if verdicts["failed"] else 0 if verdicts["passed"] else 2


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]) if len(sys.argv) > 2 else __doc__)

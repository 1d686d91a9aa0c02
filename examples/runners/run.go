// Runs test vectors on a program that answers lines of JSON: go run run.go FOLDER PROGRAM [ARGUMENT...]. See docs/reference/fixtures.md.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
)

type object = map[string]any

func obj(value any) object        { found, _ := value.(object); return found }
func list(value any) []any        { found, _ := value.([]any); return found }
func text(value any) []byte       { return must(json.Marshal(value)) }
func with(a any, b object) object { c := object{}; maps.Copy(c, obj(a)); maps.Copy(c, b); return c }

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func num(value any) float64 { found, _ := value.(float64); return found }

// cell gives what lies at a path with dots, or nil.
func cell(row any, path string) any {
	for _, key := range strings.Split(path, ".") {
		if nth, err := strconv.Atoi(key); err == nil && nth < len(list(row)) {
			row = list(row)[nth]
		} else {
			row = obj(row)[key]
		}
	}
	return row
}

func matches(value, match, row any) bool {
	switch match := match.(type) {
	case []any:
		return slices.ContainsFunc(match, func(each any) bool { return matches(value, each, row) })
	case float64:
		number, isNumber := value.(float64)
		return isNumber && math.Abs(number-match) <= 1e-9
	case object:
		for condition, argument := range match {
			if !holds(value, condition, argument, row) {
				return false
			}
		}
		return true
	}
	return match == nil || value == match
}

func holds(value any, condition string, argument, row any) bool {
	number, isNumber := value.(float64)
	has := func(member any) bool { return slices.Contains(list(value), member) }
	switch condition {
	case "min":
		return isNumber && number >= num(argument)
	case "max":
		return isNumber && number <= num(argument)
	case "has":
		return !slices.ContainsFunc(list(argument), func(each any) bool { return !has(each) })
	case "lacks":
		return !slices.ContainsFunc(list(argument), has)
	case "not":
		return !matches(value, argument, row)
	case "with":
		return fits(value, argument)
	}
	if !slices.Contains([]string{"above", "below", "unlike"}, condition) {
		log.Fatalf("this runner is older than the test vectors: it does not know the match %q", condition)
	}
	other := cell(row, argument.(string))
	return value != nil && other != nil && (condition == "above" && number > num(other) ||
		condition == "below" && number < num(other) || condition == "unlike" && !reflect.DeepEqual(value, other))
}

func fits(row, pattern any) bool {
	for column, match := range obj(pattern) {
		if !matches(cell(row, column), match, row) {
			return false
		}
	}
	return true
}

func filter(rows any, pattern object) []any {
	return slices.DeleteFunc(slices.Clone(list(rows)), func(row any) bool { return !fits(row, pattern) })
}

func find(rows any, pattern object) any      { return append(filter(rows, pattern), nil)[0] }
func count(rows any, pattern object) float64 { return float64(len(filter(rows, pattern))) }

var healthyReplica = object{"Status": "OK", "State": "NORMAL", "IsBad": false}

// views gives the answer and the observation, with the views that are derived from them.
func views(outcome, seen object) object {
	var tablets, replicas, slots, listed []any
	for _, table := range list(seen["tables"]) {
		for _, partition := range list(obj(table)["partitions"]) {
			for bucket, tablet := range list(obj(partition)["tablets"]) {
				place := object{"table": obj(table)["name"], "partition": obj(partition)["name"], "bucket": float64(bucket)}
				rows, healthy, backends := list(obj(tablet)["replicas"]), map[bool]float64{}, map[any]bool{}
				for _, row := range rows {
					isHealthy := fits(row, healthyReplica)
					healthy[isHealthy], backends[obj(row)["BackendId"]] = healthy[isHealthy]+1, true
					replicas = append(replicas, with(row, with(place, object{"healthy": isHealthy})))
				}
				tablets = append(tablets, with(place, object{"visibleVersion": obj(partition)["visibleVersion"],
					"replicas": float64(len(rows)), "healthy": healthy[true], "doubled": float64(len(rows) - len(backends))}))
			}
		}
	}
	for _, row := range list(seen["slots"]) {
		slots = append(slots, with(row, object{"used": obj(row)["TotalSlots"].(float64) - obj(row)["AvailSlots"].(float64)}))
	}
	first := obj(append(list(outcome["results"]), nil)[0])
	for nth, cells := range list(first["rows"]) {
		listed = append(listed, object{})
		for place, column := range list(first["columns"]) {
			obj(listed[nth])[column.(string)] = list(cells)[place]
		}
	}
	return with(seen, object{"outcome": outcome, "listed": listed, "tablets": tablets, "replicas": replicas, "slots": slots,
		"tasks": append(list(seen["pending"]), list(seen["running"])...)})
}

func rowsOf(expected object, shown any, names map[any]any) (rows []any) {
	if shown = cell(shown, expected["view"].(string)); obj(shown) != nil {
		shown = []any{shown}
	}
	for _, row := range list(shown) {
		for _, column := range []string{"BackendId", "BeId", "SrcBe", "DestBe"} {
			if name, isKnown := names[obj(row)[column]]; isKnown {
				row = with(row, object{column: name})
			}
		}
		if fits(row, expected["where"]) {
			rows = append(rows, row)
		}
	}
	return rows
}

// extended gives each row some more columns.
func extended(rows any, more func(row object) object) (all []any) {
	for _, row := range list(rows) {
		all = append(all, with(row, more(obj(row))))
	}
	return all
}

// remembering gives each row the earlier one with the same values in these columns.
func remembering(rows, earlier any, key ...string) []any {
	return extended(rows, func(row object) object {
		same := object{}
		for _, column := range key {
			same[column] = row[column]
		}
		return object{"was": find(earlier, same)}
	})
}

// linkedJobs gives the view of `never` for a cluster with shared data.
func linkedJobs(shared, before object, now float64) object {
	if shared["isUp"] == false {
		return nil
	}
	finished, last := filter(shared["jobs"], object{"STATE": "FINISHED"}), 0.0
	for _, job := range list(shared["jobs"]) {
		last = max(last, num(obj(job)["FINISHED_TIME"]))
	}
	jobs := extended(shared["jobs"], func(job object) object {
		later := object{"CREATED_TIME": object{"not": object{"max": num(job["CREATED_TIME"])}}}
		return object{"finishedJobs": float64(len(finished)), "restMs": now - last, "newest": job["STATE"] == "FINISHED" && count(finished, later) == 0,
			"folder":   find(cell(shared, "bucket.folders"), object{"name": job["SNAPSHOT_NAME"], "files.0.bytes": object{"min": 0.0}}),
			"snapshot": find(shared["snapshots"], object{"SNAPSHOT_NAME": job["SNAPSHOT_NAME"]}),
			"listed":   count(shared["snapshots"], object{"SNAPSHOT_NAME": job["SNAPSHOT_NAME"]}) > 0}
	})
	return object{"jobs": remembering(jobs, before["jobs"], "JOB_ID")}
}

// linkedTablets gives backends, tablets and replicas for `never`.
func linkedTablets(seen, before object, since float64) (backends, tablets, replicas []any) {
	hasRoom := func(disk any) bool {
		return obj(disk)["online"] == true && 2*num(obj(disk)["freeBytes"]) > num(obj(disk)["totalBytes"])
	}
	homes := slices.DeleteFunc(filter(seen["backends"], object{"alive": true, "decommissioned": false}),
		func(backend any) bool { return !slices.ContainsFunc(list(obj(backend)["disks"]), hasRoom) })
	moves := filter(append(filter(seen["running"], nil), list(seen["history"])...), object{"Type": "BALANCE", "Finished": object{"not": object{"max": since}}})
	backends = remembering(seen["backends"], before["backends"], "id")
	for _, table := range list(seen["tables"]) {
		for _, partition := range list(obj(table)["partitions"]) {
			visible := obj(partition)["visibleVersion"]
			complete := object{"Version": object{"min": visible}, "IsBad": false, "State": object{"not": "CLONE"}}
			for _, tablet := range list(obj(partition)["tablets"]) {
				holders := map[any]bool{}
				rows := extended(obj(tablet)["replicas"], func(row object) object {
					holders[row["BackendId"]] = true
					return object{"TabletId": obj(tablet)["id"], "visibleVersion": visible, "backend": find(backends, object{"id": row["BackendId"]}),
						"healthy": fits(row, healthyReplica), "complete": fits(row, complete)}
				})
				replicas = append(replicas, rows...)
				tablets = append(tablets, object{"id": obj(tablet)["id"], "visibleVersion": visible, "replicationNum": obj(partition)["replicationNum"],
					"healthy": count(rows, healthyReplica), "complete": count(rows, complete), "doubled": float64(len(rows) - len(holders)),
					"replicas": float64(len(rows)), "living": count(rows, object{"IsBad": false, "backend.alive": true}), "staying": count(rows, object{"healthy": true, "backend.decommissioned": false}),
					"homes": float64(len(homes)), "moves": count(moves, object{"TabletId": obj(tablet)["id"]})})
			}
		}
	}
	return backends, remembering(tablets, before["tablets"], "id"), remembering(replicas, before["replicas"], "ReplicaId")
}

// linked gives the views of `never`: each row with those that belong to it, and with itself one command earlier.
func linked(seen, before object, since float64) object {
	if seen["sharedData"] != nil {
		return linkedJobs(obj(seen["sharedData"]), before, num(seen["nowMs"]))
	}
	backends, tablets, replicas := linkedTablets(seen, before, since)
	task := func(row object) object {
		on := func(end string) any {
			return find(replicas, object{"TabletId": row["TabletId"], "BackendId": row[end]})
		}
		started, hasStarted := row["LstSched"].(float64)
		if !hasStarted {
			started = num(seen["nowMs"])
		}
		return object{"tablet": find(tablets, object{"id": row["TabletId"]}), "source": on("SrcBe"), "destination": on("DestBe"),
			"backend": find(backends, object{"id": row["DestBe"]}), "overdueMs": num(seen["nowMs"]) - started - num(row["Timeout"])*1000}
	}
	slots := extended(seen["slots"], func(row object) object {
		from, to := object{"SrcBe": row["BeId"], "SrcPath": row["PathHash"]}, object{"DestBe": row["BeId"], "DestPath": row["PathHash"]}
		users := slices.DeleteFunc(filter(seen["running"], nil), func(each any) bool { return !fits(each, from) && !fits(each, to) })
		return object{"used": num(row["TotalSlots"]) - num(row["AvailSlots"]),
			"repairs": count(users, object{"Type": "REPAIR"}), "moves": count(users, object{"Type": "BALANCE"})}
	})
	gone := slices.DeleteFunc(filter(before["replicas"], nil), func(was any) bool { return count(replicas, object{"ReplicaId": obj(was)["ReplicaId"]}) > 0 })
	removed := extended(gone, func(was object) object {
		return object{"tablet": find(tablets, object{"id": was["TabletId"]}), "backend": find(backends, object{"id": was["BackendId"]})}
	})
	running, history := extended(seen["running"], task), extended(seen["history"], task)
	return object{"backends": backends, "tablets": tablets, "replicas": replicas, "removed": removed,
		"pending": extended(waiting(seen, since), task), "running": running, "history": history, "clones": append(slices.Clone(running), history...),
		"slots": remembering(slots, before["slots"], "BeId", "PathHash"), "statistics": statistics(seen, replicas, since)}
}

// waiting adds to each pending task how long it has waited while nothing ran, if none of them was ever visited.
func waiting(seen object, since float64) []any {
	for _, task := range list(seen["history"]) {
		since = max(since, num(obj(task)["Finished"]))
	}
	if len(list(seen["running"])) > 0 || count(seen["pending"], object{"LstVisit": object{"min": 0.0}}) > 0 {
		since = num(seen["nowMs"])
	}
	return extended(seen["pending"], func(row object) object {
		return object{"unvisitedMs": num(seen["nowMs"]) - max(since, num(row["Create"]))}
	})
}

func statistics(seen object, replicas []any, since float64) []any {
	work := float64(len(list(seen["running"]))) + count(seen["history"], object{"State": "FINISHED", "Finished": object{"min": since + 1}})
	for _, task := range list(seen["history"]) {
		since = max(since, num(obj(task)["Finished"]))
	}
	if len(list(seen["pending"]))+len(list(seen["running"])) > 0 || count(replicas, object{"healthy": false}) > 0 {
		since = num(seen["nowMs"])
	}
	sized := object{"Capacity": object{"min": 1.0}}
	return extended(append(standings(filter(cell(seen, "load.HDD"), sized)), standings(filter(cell(seen, "load.SSD"), sized))...), func(row object) object {
		return object{"work": work, "extraRoom": extraRoom(row, seen["backends"]), "restMs": num(seen["nowMs"]) - since, "replicas": count(replicas, object{"BackendId": row["BeId"]}),
			"coefficients": num(row["CapCoeff"]) + num(row["ReplCoeff"]),
			"offCurve":     num(row["CapCoeff"]) - min(1, max(0.5, 2*num(row["UsedCapacity"])/num(row["Capacity"])-0.5))}
	})
}

// extraRoom says by what part of its disks the statistics give a backend more room than those have.
func extraRoom(row object, backends any) float64 {
	free, total := 0.0, 0.0
	for _, backend := range filter(backends, object{"id": row["BeId"]}) {
		for _, disk := range list(obj(backend)["disks"]) {
			free, total = free+num(obj(disk)["freeBytes"]), total+num(obj(disk)["totalBytes"])
		}
	}
	if total == 0 {
		return 0
	}
	return (num(row["Capacity"]) - num(row["UsedCapacity"]) - free) / total
}

// standings adds to each backend how it compares with the available ones of its medium.
func standings(rows []any) []any {
	total, peers := 0.0, filter(rows, object{"Available": true})
	for _, row := range rows {
		total += num(obj(row)["ReplicaNum"])
	}
	share := func(row object) float64 { return num(row["UsedCapacity"]) / num(row["Capacity"]) }
	return extended(rows, func(row object) object {
		underrated, held := 0.0, num(row["ReplicaNum"])
		for _, each := range peers {
			peer := obj(each)
			disks, replicas := share(peer)-share(row), (num(peer["ReplicaNum"])-held)/max(1, total)
			if peer["CapCoeff"] == row["CapCoeff"] && min(disks, replicas) >= 0 && max(disks, replicas) > 0.02 && num(peer["Score"]) <= num(row["Score"]) {
				underrated++
			}
		}
		return object{"underrated": underrated, "takers": count(peers, object{"Class": "LOW", "ReplicaNum": object{"max": held - 2}})}
	})
}

// reads notes in loads what becomes of each. For a query it gives the view `reads` of `never`.
func reads(loads map[any]object, command, outcome object) []any {
	do, name := command["do"], command["load"]
	if outcome["kind"] == "refused" {
		return nil
	}
	if do == "load" || do == "beginLoad" {
		loads[name] = object{"table": command["table"], "partitions": command["partitions"]}
	}
	if do == "load" || do == "commitLoad" {
		loads[name] = with(loads[name], object{"ending": outcome})
	}
	for _, load := range loads {
		if do == "dropTable" && load["table"] == command["table"] {
			delete(load, "table")
		}
	}
	if do != "query" {
		return nil
	}
	return extended(outcome["contents"], func(row object) object {
		due := object{"ending.status": "VISIBLE", "table": row["table"], "partitions": object{"has": []any{row["partition"]}}}
		lost, unaccepted := 0.0, slices.DeleteFunc(filter(row["loads"], nil), func(name any) bool { return loads[name]["ending"] != nil })
		for name, load := range loads {
			if fits(load, due) && !slices.Contains(list(row["loads"]), name) {
				lost++
			}
		}
		return object{"lost": lost, "unaccepted": float64(len(unaccepted))}
	})
}

// broken gives the first row that must never be there after the nth command, in words.
func broken(rules any, links, step object, nth int) string {
	for _, rule := range list(rules) {
		if until, ends := obj(rule)["until"].(float64); ends && float64(nth) >= until || float64(nth) < num(obj(rule)["from"]) {
			continue
		}
		for _, row := range list(links[obj(rule)["view"].(string)]) {
			if plain := with(row, object{"step": step}); fits(plain, obj(rule)["where"]) {
				maps.DeleteFunc(plain, func(_ string, value any) bool { return obj(value) != nil })
				return fmt.Sprintf("%v (%v)\n  seen %s", obj(rule)["wrong"], obj(rule)["property"], text(plain))
			}
		}
	}
	return ""
}

// run gives the verdict of a case, and what is wrong.
func run(c object, ask func(string, object) object) (verdict, wrong string) {
	verdict, scenario, names := "skipped", obj(c["scenario"]), map[any]any{}
	for nth, call := range list(c["calls"]) {
		if expected := obj(list(c["expected"])[nth])["answer"]; expected != nil {
			if answer, ok := ask("law", object{"law": obj(call)["law"], "args": obj(call)["args"]})["answer"]; ok && !matches(answer, expected, nil) {
				return "failed", fmt.Sprintf("%v%s is %v, expected %v", obj(call)["law"], text(obj(call)["args"]), answer, expected)
			} else if ok {
				verdict = "passed"
			}
		}
	}
	choices, links, loads, since := list(scenario["choices"]), object{}, map[any]object{}, 0.0
	if scenario != nil {
		ask("open", object{"topology": scenario["topology"]})
		defer ask("close", nil)
	}
	for nth, command := range list(scenario["commands"]) {
		choices = append(choices, []any{})
		answer := ask("apply", object{"command": command, "choices": choices[nth]})
		if answer["observation"] == nil {
			answer["observation"] = with(ask("observe", nil)["observation"], obj(answer["changes"]))
		}
		for _, backend := range list(obj(answer["observation"])["backends"]) {
			names[obj(backend)["id"]] = obj(backend)["name"]
		}
		shown := views(obj(answer["outcome"]), obj(answer["observation"]))
		for _, each := range list(obj(list(c["expected"])[nth])["shows"]) {
			rows := rowsOf(obj(each), shown, names)
			if !matches(float64(len(rows)), obj(each)["count"], nil) || slices.ContainsFunc(rows, func(row any) bool { return !fits(row, obj(each)["each"]) }) {
				return "failed", fmt.Sprintf("after command %d %s\n  expected %s\n  seen %s", nth+1, text(command), text(each), text(rows))
			}
			verdict = "passed"
		}
		links = with(linked(obj(answer["observation"]), links, since), object{"reads": reads(loads, obj(command), obj(answer["outcome"]))})
		if wrong := broken(c["never"], links, object{"do": obj(command)["do"], "kind": cell(answer, "outcome.kind"), "sinceMs": since}, nth); wrong != "" {
			return "failed", fmt.Sprintf("after command %d %s\n  %s", nth+1, text(command), wrong)
		}
		if since = num(cell(answer, "observation.nowMs")); len(list(c["never"])) > 0 {
			verdict = "passed"
		}
	}
	return verdict, ""
}

func main() {
	if len(os.Args) < 3 {
		log.Fatal("usage: run FOLDER PROGRAM [ARGUMENT...]")
	}
	read := func(file string) []byte { return must(os.ReadFile(filepath.Join(os.Args[1], file))) }
	index := strings.Split(strings.TrimSpace(string(read("index.tsv"))), "\n")[1:]
	program := exec.Command(os.Args[2], os.Args[3:]...)
	program.Stderr = os.Stderr
	requests, answers, id := json.NewEncoder(must(program.StdinPipe())), json.NewDecoder(must(program.StdoutPipe())), 0
	must(0, program.Start())
	ask := func(request string, fields object) (answer object) {
		id++
		must(0, requests.Encode(with(fields, object{"id": id, "ask": request})))
		if must(0, answers.Decode(&answer)); answer["error"] != nil && request != "law" {
			log.Fatalf("%s: %v", request, answer["error"])
		}
		return answer
	}
	hello, verdicts := ask("hello", object{"protocol": 1, "profile": strings.Split(index[0], "\t")[1]}), map[string]int{}
	able := append(list(hello["capabilities"]), "runner2")
	lacking := []string{}
	for _, line := range index {
		file, c, verdict, wrong := strings.Split(line, "\t")[0], object{}, "skipped", ""
		if must(0, json.Unmarshal(read(file), &c)); matches(able, object{"has": c["needs"]}, nil) {
			verdict, wrong = run(c, ask)
		}
		for _, need := range list(c["needs"]) {
			if !slices.Contains(able, need) {
				lacking = append(lacking, fmt.Sprint(need))
			}
		}
		if verdicts[verdict]++; wrong != "" {
			fmt.Printf("FAIL %s: %s\n  %s\n", file, c["title"], wrong)
		}
	}
	if slices.Sort(lacking); len(lacking) > 0 {
		fmt.Printf("cases were skipped for lack of: %s\n", strings.Join(slices.Compact(lacking), ", "))
	}
	fmt.Printf("%s: %d passed, %d failed, %d skipped\n", hello["name"], verdicts["passed"], verdicts["failed"], verdicts["skipped"])
	if verdicts["failed"] > 0 {
		os.Exit(1)
	} else if verdicts["passed"] == 0 {
		os.Exit(2)
	}
}

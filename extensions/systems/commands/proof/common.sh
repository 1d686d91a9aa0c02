# The functions that both scripts of a finding have. The settings above them come from the store file.
here=$(cd "$(dirname "$0")" && pwd)
work=$(mktemp -d) || exit 2
limit=$(command -v timeout >/dev/null && echo "timeout -s KILL $limit_seconds")

# Runs one of the commands in the folder of the program. The words in $tracer go before it.
run() { (cd "$folder" && exec $limit $tracer sh -c "$1"); }

# Prints the ids wFIRST to wLAST, each with a new value if the store has values.
new_lines() {
  for number in $(seq "$1" "$2"); do
    [ "$value_bytes" = 0 ] || value=" $(head -c "$value_bytes" /dev/urandom | base64 | tr -d '\n' | head -c "$value_bytes")"
    echo "w$number$value"
  done
}

# Stores the lines of its input, and prints the ids that were acknowledged.
store() {
  [ "$runs_for_each_id" = yes ] || { run "$write_command"; return; }
  export ID VALUE
  while read -r ID VALUE; do run "$write_command" </dev/null >/dev/null && echo "$ID" || return; done
}

# Reads $DATA, and prints what is wrong with it. The first word is `unreadable`, `garbled`, `lost` or `stale`.
# usage: judge ACKNOWLEDGED_IDS LINES_THAT_WERE_WRITTEN IDS_THAT_NOBODY_WROTE [KEYS_WITH_THEIR_VALUES]
judge() {
  # Some programs end after they have repaired their files, so the read gets a second try.
  for attempt in 1 2; do run "$read_command" </dev/null >"$work/read" 2>"$work/errors" && status=0 && break || status=$?; done
  if [ "$status" != 0 ]; then
    echo "unreadable: the read ended with exit code $status, also at a second try"
    head -n 20 "$work/errors" | cut -c 1-300
    return
  fi
  tr '\0' '?' <"$work/read" | LC_ALL=C awk -v has_values="$value_bytes" '
    function note(sort, id) { if (++count[sort] <= 50) ids[sort] = ids[sort] " " substr(id, 1, 40) }
    function is_allowed(id, value) { return id in allowed && index(allowed[id], " " value " ") }
    function tell(sort, text) { if (count[sort]) print sort ": " count[sort] " " text ":" ids[sort] (count[sort] > 50 ? " ..." : "") }
    { sub(/^[ \t]+/, ""); sub(/[ \t\r]+$/, ""); id = $0; sub(/[ \t|].*/, "", id); value = $0; sub(/^[^ \t|]*[ \t|]*/, "", value) }
    $0 == "" { next }
    part == "acknowledged" { acknowledged[++all] = id }
    part == "written" { written[id] = value }
    part == "invented" { invented[id] = 1 }
    part == "keys" { allowed[id] = " " value " " }
    part == "read" {
      held[id] = value
      if (id !~ /^[wk][0-9]+$/ || (id in invented && !is_allowed(id, value)) || (has_values > 0 && id in written && written[id] != value)) note("garbled", id)
    }
    END {
      for (nth = 1; nth <= all; nth++) if (!(acknowledged[nth] in held)) note("lost", acknowledged[nth])
      for (id in allowed) if (!is_allowed(id, id in held ? held[id] : "-")) note("stale", id)
      tell("garbled", "lines of the read are not as they were written")
      tell("lost", "of " all " acknowledged ids are missing")
      tell("stale", "keys are not as their last acknowledged overwrite or deletion left them")
    }' part=acknowledged "$1" part=written "$2" part=invented "$3" part=keys "${4:-/dev/null}" part=read -
}

set_up() { [ -z "$setup_command" ] || run "$setup_command" </dev/null; }

# Prints the lines of supply.txt whose file or variable is still missing. usage: unsupplied FOLDER
unsupplied() {
  [ ! -e "$here/supply.txt" ] || while read -r sort name reason; do
    if [ "$sort" = file ]; then [ -e "$1/$name" ]; else printenv "$name" >/dev/null; fi || echo "  $sort $name $reason"
  done <"$here/supply.txt"
}

# A library that is missing must not pass for the failure, so the commands first have to work on an empty folder.
# usage: find_program [FOLDER]
find_program() {
  [ -z "$1" ] || [ -d "$1" ] || { echo "$1 is no folder. The only argument is the folder in which the commands work." >&2; exit 2; }
  missing=$(unsupplied "${1:-$here/program}")
  if [ -n "$missing" ]; then
    echo "This folder has no settings and no secrets. Add these files to ${1:-$here/program}, and export these variables:" >&2
    echo "$missing" >&2
    exit 2
  fi
  export DATA="$work/control"
  new_lines 1 1 >"$work/control.txt"
  for folder in "${1:-$here/program}" "${1:-$first_folder}"; do
    [ -d "$folder" ] || continue
    rm -rf "$DATA" && mkdir "$DATA"
    { set_up && store <"$work/control.txt"; } >"$work/control.log" 2>&1 &&
      judge "$work/control.txt" "$work/control.txt" /dev/null >"$work/control.log" &&
      [ ! -s "$work/control.log" ] || continue
    [ "$folder" = "${1:-$here/program}" ] || echo "The commands do not work in $here/program, so they run in $folder." >&2
    return
  done
  cat "$work/control.log" >&2
  echo "The commands do not work here, even on an empty folder. Install what they need in $here/program," >&2
  echo "or give this script the folder in which they work." >&2
  exit 2
}

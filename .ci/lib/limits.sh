# Time limits for installers and stages.

# Runs an installer, and once more if it stalls. Only installers are repeated: a check that hangs has found a bug.
download() {
  local seconds=${TABLETPROOF_CI_DOWNLOAD_SECONDS:-900} attempt code
  for attempt in 1 2; do
    code=0
    timeout --foreground --kill-after 10 "$seconds" "$@" || code=$?
    [ "$code" -eq 124 ] || [ "$code" -eq 137 ] || break
    echo "attempt $attempt of 2 did not finish within $seconds s: $*" >&2
  done
  return "$code"
}

# The ids of all processes below the first one, without the second one and those below it.
descendants() {
  local child
  for child in $(pgrep -P "$1"); do
    [ "$child" = "${2:-}" ] || { echo "$child" && descendants "$child" "${2:-}"; }
  done
}

# Ends all that the script has started.
end_descendants() {
  kill $(descendants $$) 2>/dev/null || true
}

# After so many seconds, lists what the script is still running and ends it with 124. A CI service's own limit would not say what hung.
# The script's EXIT trap must call `end_descendants`.
limit_script() {
  trap 'exit 124' USR1
  (
    sleep "$1" >/dev/null 2>&1 || exit
    trap '' TERM
    self=$BASHPID
    ids=$(descendants $$ "$self")
    echo "$0: not finished after $1 s; still running:" >&2
    ps -ww -o pid,ppid,stat,etime,time,args $ids >&2 || true
    # The script takes its signal only when the command that it waits for has ended, and one that hangs may ignore SIGTERM.
    kill -USR1 $$
    kill -KILL $ids 2>/dev/null
  ) &
  # A bare `wait` in the script must not wait for the limit.
  disown
}

# Runs stages, and ends with a list of them. A failed stage does not stop the others, unless it is required.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
source .ci/lib/limits.sh

whole=0
planned=()
background=()

refuse() {
  echo ".ci/run: $*" >&2
  exit 64
}

run_stage() {
  local stage=$1 began=$SECONDS code=0 result user system
  printf '\n== %s (after %s s)\n' "$stage" "$SECONDS"
  # In a subshell, `time` counts only the processes of this stage. Its report goes to a file, and the stage's errors do not.
  (TIMEFORMAT='%0U %0S' && time bash ".ci/stages/$stage" </dev/null 2>&3 3>&-) 3>&2 2>"$work/$stage.time" || code=$?
  read -r user system < <(tail -n 1 "$work/$stage.time")
  case $code in
    0) [ -e "$work/$stage.skipped" ] && result=skipped || result=passed ;;
    124) result='FAILED: out of time' ;;
    *) result="FAILED: exit code $code" ;;
  esac
  echo "$((SECONDS - began)) $((user + system)) $result" >"$work/$stage.result"
  return "$code"
}

in_turn() {
  local stage
  planned+=("$@")
  for stage; do run_stage "$stage" || true; done
}

required() {
  local stage
  planned+=("$@")
  for stage; do run_stage "$stage" || exit 1; done
}

# Runs these stages in turn, beside those that follow. Their output is shown at the end.
in_background() {
  planned+=("$@")
  in_turn "$@" >"$work/$1.log" 2>&1 &
  background+=($!)
}

wait_for_background() {
  wait "${background[@]}"
}

# Fails unless each stage has passed, or was allowed to be skipped.
summarize() {
  local stage seconds processor result passed=0 failed=()
  printf '\n== summary (after %s s)\n' "$SECONDS"
  printf '%-14s %7s %11s\n' stage clock processor
  for stage in "${planned[@]}"; do
    seconds=- processor=- result='FAILED: not finished'
    [ ! -e "$work/$stage.result" ] || read -r seconds processor result <"$work/$stage.result"
    printf '%-14s %5s s %9s s  %s\n' "$stage" "$seconds" "$processor" "$result"
    [ ! -e "$work/$stage.notes" ] || sed 's/^/    /' "$work/$stage.notes"
    case $result in
      passed) passed=$((passed + 1)) ;;
      FAILED*) failed+=("$stage") ;;
    esac
  done
  list_unplanned
  [ "${#failed[@]}" -eq 0 ] || echo "failed stages: ${failed[*]}"
  echo "stages: $passed passed, ${#failed[@]} failed"
  [ "${#failed[@]}" -eq 0 ]
}

list_unplanned() {
  local file others=()
  for file in .ci/stages/*; do
    [[ " ${planned[*]} " == *" ${file##*/} "* ]] || others+=("${file##*/}")
  done
  [ "${#others[@]}" -eq 0 ] || echo "not part of this run (.ci/run --all has them): ${others[*]}"
}

finish() {
  local code=$? log
  end_descendants
  for log in "$work"/*.log; do [ ! -e "$log" ] || cat "$log"; done
  summarize || code=1
  rm -rf "$work"
  exit "$code"
}

# Prints the stages that can run on machines of their own, as a JSON array. Each machine runs the required stages first,
# and installs only the tools that its stage needs. The long tests are divided among three machines.
list_jobs() {
  local jobs=()
  required() { :; }
  wait_for_background() { :; }
  in_background() { in_turn "$@"; }
  in_turn() {
    local stage part
    for stage; do
      case $stage in
        tools) ;;
        long-tests) for part in 1 2 3; do jobs+=("{\"stage\":\"$stage\",\"shard\":\"$part/3\"}"); done ;;
        *) jobs+=("{\"stage\":\"$stage\"}") ;;
      esac
    done
  }
  all_stages
  (IFS=, && echo "[${jobs[*]}]")
}

main() {
  local stage
  if [ "${1:-}" = --jobs ]; then
    list_jobs
    return
  fi
  if [ "${1:-}" = --all ]; then
    shift
    whole=1
    [ $# -gt 0 ] || [ -d "${TABLETPROOF_TEST_FRONTEND:-}" ] ||
      refuse '--all needs the folder of a built frontend in TABLETPROOF_TEST_FRONTEND; npm run test:all does not'
    # Some tests run only where one of these asks for them.
    export TABLETPROOF_TEST_EFFORT=${TABLETPROOF_TEST_EFFORT:-2} TABLETPROOF_LIVE_MINUTES=${TABLETPROOF_LIVE_MINUTES:-15}
    export TABLETPROOF_CONTAINERS=1
  fi
  for stage; do [ -f ".ci/stages/$stage" ] || refuse "there is no stage $stage, only:" $(ls .ci/stages); done
  hash pgrep flock timeout || refuse 'install procps, util-linux and coreutils'

  # What stages share: installed programs, the tarball and their results. A stage may read it as another user.
  work=$(mktemp -d)
  chmod 755 "$work"
  mkdir "$work/bin"
  # The python3 of a version manager is a script that takes longer than Python itself, and tests start it hundreds of times.
  ! type -P python3 >/dev/null || ln -s "$(python3 -c 'import sys; print(sys.executable)')" "$work/bin/python3"
  export TABLETPROOF_CI_WORK=$work TABLETPROOF_TEST_WHOLE=$whole
  trap finish EXIT
  if [ $# -gt 0 ]; then in_turn "$@"; else all_stages; fi
}

# Each stage sources this file, with its time limit: source stage.sh 5 minutes
# It then runs in the repository ($root), and has an empty folder ($scratch).
set -euo pipefail
stage=${0##*/}
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
[ -n "${TABLETPROOF_CI_WORK:-}" ] || exec bash .ci/run "$stage"

root=$PWD
work=$TABLETPROOF_CI_WORK
whole=$TABLETPROOF_TEST_WHOLE
scratch=$work/$stage.scratch
mkdir "$scratch"
PATH=$work/bin:$PATH
export TABLETPROOF_CI_NOTES=$work/$stage.notes
# The kit would annotate the workflow with the bugs that stages plant.
unset GITHUB_ACTIONS

source .ci/lib/limits.sh
source .ci/lib/install.sh
source .ci/lib/project.sh
trap end_descendants EXIT
limit_script "${TABLETPROOF_CI_SECONDS:-$(($1 * 60 * (whole ? 20 : 1)))}"

# Prints a line, and repeats it in the summary.
note() {
  echo "$*" | tee -a "$TABLETPROOF_CI_NOTES"
}

fail() {
  note "$*" >&2
  exit 1
}

# usage: lacks NAME REASON. Fails the stage, unless TABLETPROOF_CI_SKIP has the name.
lacks() {
  [[ ,${TABLETPROOF_CI_SKIP:-}, == *",$1,"* ]] || fail "$1 is missing: $2. To go on without it, add $1 to TABLETPROOF_CI_SKIP"
  note "skipped what needs $1, as TABLETPROOF_CI_SKIP allows: $2"
}

# Like `lacks`, for what the whole stage depends on.
skip_stage() {
  lacks "$@"
  touch "$work/$stage.skipped"
  exit 0
}

# Installs tools of tools.txt without which the stage cannot run.
needs() {
  local tool
  for tool; do install_tool "$tool" || skip_stage "$tool" 'it cannot be installed'; done
}

# Installs tools of tools.txt without which some tests would skip themselves.
uses() {
  local tool
  for tool; do install_tool "$tool" || lacks "$tool" 'it cannot be installed'; done
}

# Runs a command that must end with this exit code. Its output is left in $scratch/output, and shown if it does not.
expect_exit() {
  local wanted=$1 code=0 began=$SECONDS
  shift
  "$@" >"$scratch/output" 2>&1 || code=$?
  if [ "$code" -ne "$wanted" ]; then
    cat "$scratch/output"
    fail "expected exit code $wanted, got $code: $*"
  fi
  echo "exit code $code, as it must be, after $((SECONDS - began)) s: $*"
}

#!/usr/bin/env bash
# Follows the advice of a report as its reader would, with Compose alone. It applies the change to a deployment that has
# data, takes it back, and then starts the changed file from empty volumes. It fails if the data differs at any point.
# usage: applyAdvice.sh COMPOSE_FILE REPORT_FOLDER FILL COUNT   Run it only on an engine of withEngine.sh.
# FILL and COUNT are shell commands, such as `docker compose exec -T db ...`. FILL is repeated until it succeeds, and
# COUNT must then print 1000 on each of its lines.
set -euo pipefail
: "${DOCKER_HOST:?name the engine}"
file=$(realpath "$1") report=$(realpath "$2") fill=$3 count=$4
work=$(mktemp -d)
cd "$work"
export COMPOSE_FILE=$file:$work/merged.yaml COMPOSE_PROJECT_NAME=advice COMPOSE_PROGRESS=quiet
if ! docker compose version >/dev/null 2>&1; then
  docker() { shift && docker-compose "$@"; }
fi
trap 'docker compose down --volumes --timeout 0 2>/dev/null; rm -rf "$work"' EXIT

merge() { printf '%s\n' "${1:-services: {\}}" >merged.yaml; }

# usage: take steps|undoing. A file to merge counts as two steps.
take() {
  local kind value
  node --eval '
    const { file, ...lists } = require(process.argv[1]).changes;
    const up = { command: "docker compose up --detach" };
    const ofFile = file && { steps: [{ lines: file.text }, up], undoing: [{ lines: "" }, up] };
    for (const { command, lines } of (ofFile ?? lists)[process.argv[2]])
      process.stdout.write(command ? `command\0${command}\0` : `lines\0${lines}\0`);
  ' "$report/report.json" "$1" >list
  while IFS= read -rd '' kind && IFS= read -rd '' value; do
    if [ "$kind" = lines ]; then merge "$value"; else eval "$value" </dev/null; fi
  done <list
}

patiently() {
  local end=$((SECONDS + ${PATIENCE:-120}))
  until eval "$1" </dev/null >said 2>&1; do
    [ $SECONDS -lt $end ] || { cat said && docker compose logs --tail 20 && return 1; }
    sleep 1
  done
}

has_all_rows() {
  local counts
  counts=$(eval "$count") && echo "$counts" && [ "$(sort -u <<<"$counts")" = 1000 ]
}

expect_data() {
  patiently has_all_rows
  echo "$1: $(xargs <said)"
}

start_and_fill() {
  docker compose up --detach
  patiently "$fill"
  expect_data "$1"
}

merge ''
start_and_fill 'as it is'
take steps
expect_data 'with the change'
cp merged.yaml changed.yaml
take undoing
expect_data 'taken back'
cp changed.yaml merged.yaml
docker compose down --volumes --timeout 0
start_and_fill 'from empty volumes'

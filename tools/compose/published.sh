#!/usr/bin/env bash
# Gives an engine of withEngine.sh the published images that standIns.sh imitates. That engine reaches no registry, so
# the machine's own engine pulls them, and keeps them.
# usage: published.sh FOLDER [valkey|etcd|minio|mariadb|postgres]...
set -euo pipefail
here=$(dirname "$0")
declare -A published=(
  [valkey]=valkey/valkey:9
  [etcd]=quay.io/coreos/etcd:v3.6.4
  [minio]=minio/minio:RELEASE.2025-01-20T14-49-07Z
  [mariadb]=mariadb:10.11
  [postgres]='postgres:15 postgres:18'
)
images=()
for name in "${@:2}"; do read -ra some <<<"${published[$name]}" && images+=("${some[@]}"); done
for image in "${images[@]}"; do docker pull --quiet "$image"; done

# The kit could not install its tools in the other engine, so the base has them already.
docker build --quiet --tag tabletproof-base - <"$here/../../extensions/systems/compose/tools.Dockerfile"
docker save tabletproof-base "${images[@]}" |
  "$here/withEngine.sh" "$1" sh -ec 'docker load --quiet; docker tag tabletproof-base debian:bookworm-slim'

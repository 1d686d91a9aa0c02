#!/usr/bin/env bash
# Runs a command beside a Docker engine of its own, as root. Both are in new network, mount and PID namespaces,
# so the engine changes no firewall of the machine, reaches no registry, and ends with the command.
# usage: withEngine.sh FOLDER COMMAND...   FOLDER gets the engine's socket, data and log, and needs a short path.
set -euo pipefail

if [ "${1-}" != --inside ]; then
  exec unshare --net --mount --pid --fork --kill-child --mount-proc bash "$0" --inside "$@"
fi
folder=$(realpath -m "$2")
shift 2
mkdir -p "$folder"
ip link set lo up
# This hides the sockets of any other engine, and keeps those of this one from the machine.
mount -t tmpfs engine /run
# A container has only the device files that existed when it started, and so lacks those of new loop devices.
if [ "$(findmnt --noheadings --output FSTYPE /dev | tail -n 1)" != devtmpfs ]; then
  for number in $(seq 0 127); do [ -e "/dev/loop$number" ] || mknod "/dev/loop$number" b 7 "$number"; done
fi

export DOCKER_HOST=unix://$folder/docker.sock DOCKER_CONFIG=$folder/client TESTCONTAINERS_HOST_OVERRIDE=127.0.0.1
export TABLETPROOF_TEST_ENGINE=1
unset DOCKER_CONTEXT
# Docker 20 would write a key to /etc/docker, and later releases refuse the setting that moves it.
case $(dockerd --version) in
  'Docker version 20.'*) echo "{ \"deprecated-key-path\": \"$folder/key.json\" }" ;;
  *) echo '{}' ;;
esac >"$folder/daemon.json"
dockerd --host "$DOCKER_HOST" --config-file "$folder/daemon.json" --data-root "$folder/data" --exec-root /run/engine \
  --pidfile /run/engine.pid >"$folder/engine.log" 2>&1 &
engine=$!
trap 'kill "$engine"; wait "$engine"' EXIT
until docker version >/dev/null 2>&1; do
  kill -0 "$engine" || { tail -n 20 "$folder/engine.log" && exit 1; }
  sleep 0.2
done
"$@"

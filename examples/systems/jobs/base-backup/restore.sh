#!/usr/bin/env bash
# Starts a second server from the copy, and moves all that it holds into the kit's database.
set -euo pipefail

data=$(mktemp -d)
# The server refuses to run as root, which the job is in its fence.
server() { unshare --map-user=1000 --map-group=1000 pg_ctl --pgdata="$data" --silent "$@"; }
trap 'server --mode=immediate stop; rm -rf "$data"' EXIT

tar --no-same-owner -xzf "$BACKUP_DIR/$SNAPSHOT/base.tar.gz" -C "$data"
server --wait --log="$data/log" --options="-k $data -c listen_addresses= -c fsync=off" start
pg_dump --host="$data" | psql --quiet --set=ON_ERROR_STOP=1 >/dev/null

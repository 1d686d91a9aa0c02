#!/usr/bin/env bash
# Shows without the kit that `pg_dump --format=custom` succeeds although the end of its dump has found no room.
# Needs PostgreSQL's programs on the PATH. Run it as root; it mounts only within namespaces of its own.
set -euo pipefail
[[ ${1-} ]] || exec unshare --mount --net "$0" inside

work=$(mktemp -d)
chown nobody "$work"
cd "$work"
as_nobody() { setpriv --reuid=nobody --clear-groups "$@"; }
as_nobody initdb -D data -U postgres -A trust --no-sync >/dev/null
as_nobody postgres -D data -k "$work" -c listen_addresses= 2>/dev/null &
trap 'kill -INT "$(head -1 data/postmaster.pid)"; wait; umount disk; rm -r "$work"' EXIT
export PGHOST=$work PGUSER=postgres
until psql -qc 'CREATE TABLE t AS SELECT md5(n::text) FROM generate_series(1, 2000) n' 2>/dev/null; do sleep 1; done

pg_dump --version
whole=$(pg_dump --format=custom | wc -c)
mkdir disk
mount -t tmpfs -o "size=$((whole / 4096 * 4096))" none disk
status=0
pg_dump --format=custom --file=disk/dump || status=$?
echo "pg_dump has ended with $status, and has written $(wc -c <disk/dump) of $whole bytes"
pg_restore --file=/dev/null disk/dump || true

#!/usr/bin/env bash
# Lets the sync of Valkey's folder fail at the end of a rewrite of its append-only file. Needs strace.
cd "$(mktemp -d)" || exit
trap 'rm -rf "$PWD"' EXIT
server=(valkey-server --port 0 --unixsocket socket --appendonly yes --appendfsync always)
cli() { valkey-cli -s socket "$@"; }

# The folder is synced at the start, when the rewrite begins, and when it ends.
strace -D -o /dev/null -P "$PWD/appendonlydir" -e inject=fsync,fdatasync:error=EIO:when=3 "${server[@]}" >log &
until [ "$(cli ping 2>&1)" = PONG ]; do sleep 0.1; done
cli set acknowledged value
cli bgrewriteaof
until cli info persistence | grep -q aof_rewrite_in_progress:0; do sleep 0.1; done
sleep 1
kill -9 $! && wait $! 2>&-

grep Fail log
timeout 10 "${server[@]}" | tail -1
echo "exit code ${PIPESTATUS[0]}"

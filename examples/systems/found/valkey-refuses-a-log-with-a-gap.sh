#!/usr/bin/env bash
# Gives Valkey the append-only file that a power loss leaves if only the second page of an append has reached the disk.
cd "$(mktemp -d)" || exit
trap 'rm -rf "$PWD"' EXIT
server=(valkey-server --port 0 --unixsocket socket --appendonly yes --appendfsync always)
file=appendonlydir/appendonly.aof.1.incr.aof

"${server[@]}" >log &
until valkey-cli -s socket ping >/dev/null 2>&1; do sleep 0.1; done
valkey-cli -s socket set acknowledged value
synced=$(stat -c %s $file)
valkey-cli -s socket set under-way "$(printf %05000d 1)" >/dev/null
kill -9 $! && wait $! 2>&-

# The rest of the first page holds what it held before the second write.
dd if=/dev/zero of=$file bs=1 seek="$synced" count=$((4096 - synced)) conv=notrunc status=none
timeout 10 "${server[@]}" | tail -1
echo "exit code ${PIPESTATUS[0]}"

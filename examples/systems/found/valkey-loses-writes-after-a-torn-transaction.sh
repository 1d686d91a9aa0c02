#!/usr/bin/env bash
# Gives Valkey the append-only file that a power loss leaves if only the first page of a transaction has reached the disk.
cd "$(mktemp -d)" || exit
trap 'rm -rf "$PWD"' EXIT
file=appendonlydir/appendonly.aof.1.incr.aof
cli() { valkey-cli -s socket "$@"; }
start() {
  valkey-server --port 0 --unixsocket socket --appendonly yes --appendfsync always >>log &
  until [ "$(cli ping 2>&1)" = PONG ]; do sleep 0.1; done
}
stop() { kill -9 $! && wait $! 2>&-; }

start
printf 'multi\nset a 1\nset b %05000d\nexec\n' 1 | cli >/dev/null
stop
truncate -s 4096 $file

start
echo "set: $(cli set acknowledged value)"
stop

start
echo "get: '$(cli get acknowledged)'"
stop
grep -E 'MULTI|Truncating' log

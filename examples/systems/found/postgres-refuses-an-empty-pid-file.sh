#!/usr/bin/env bash
# Kills PostgreSQL between the creation of postmaster.pid and its first write, and starts it again.
# Needs strace, initdb and postgres, and a user other than root.
cd "$(mktemp -d)" || exit
trap 'rm -rf "$PWD"' EXIT
initdb --no-sync data >/dev/null
server=(postgres -D "$PWD/data" -c listen_addresses= -c unix_socket_directories="$PWD")
strace -o /dev/null -P "$PWD/data/postmaster.pid" -e inject=write:signal=KILL:error=EIO "${server[@]}"
timeout 10 "${server[@]}"

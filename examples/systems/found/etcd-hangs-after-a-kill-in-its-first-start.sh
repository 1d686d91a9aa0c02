#!/usr/bin/env bash
# Kills a new etcd once it has renamed its log into place, and starts it again. Needs etcd, strace and curl.
cd "$(mktemp -d)" || exit
trap 'kill -9 $server; wait $server 2>&-; rm -rf "$PWD"' EXIT
client=http://127.0.0.1:23790 peer=http://127.0.0.1:23800
etcd=(etcd --listen-client-urls $client --advertise-client-urls $client
  --listen-peer-urls $peer --initial-advertise-peer-urls $peer --initial-cluster default=$peer)

# The first sync of this folder comes just after the rename of wal.tmp.
mkdir -p default.etcd
strace -f -o /dev/null -P "$PWD/default.etcd/member" -e inject=fsync:signal=KILL "${etcd[@]}" >log 2>&1
ls default.etcd/member

"${etcd[@]}" >log 2>&1 &
server=$!
sleep 20
curl --silent --max-time 10 --data '{"key": "aw==", "value": "dg=="}' $client/v3/kv/put || echo 'no answer to a write after 30 s'
grep -o 'newRaft.*peers: \[[^]]*\]' log

#!/usr/bin/env bash
# Deletes one key and overwrites another after their move between two primaries has timed out, and reads them before
# and after the repair. Each read should show a=new and no b.
# Needs root, valkey-server, valkey-cli and iproute2.
[ -n "$IN_NAMESPACES" ] || IN_NAMESPACES=1 exec unshare --mount --net --pid --fork --kill-child --mount-proc bash "$0"
mount -t tmpfs private /run
ip link set lo up
from() { valkey-cli -c -p 7001 "$@"; }
to() { valkey-cli -c -p 7002 "$@"; }

for port in 7001 7002; do
  mkdir /run/$port
  valkey-server --port $port --dir /run/$port --cluster-enabled yes >/dev/null &
done
target=$!
until from ping && to ping; do sleep 0.2; done >/dev/null 2>&1
{ from cluster addslotsrange 1 16383 && to cluster addslots 0 && from cluster meet 127.0.0.1 7002; } >/dev/null
until from cluster info | grep -q state:ok && to cluster info | grep -q state:ok; do sleep 0.2; done

slot=$(from cluster keyslot order)
{
  from mset '{order}a' old '{order}b' old
  to cluster setslot "$slot" importing "$(from cluster myid)"
  from cluster setslot "$slot" migrating "$(to cluster myid)"
} >/dev/null
kill -STOP $target
echo "MIGRATE: $(from migrate 127.0.0.1 7002 '' 0 500 keys '{order}a' '{order}b')"
kill -CONT $target
sleep 1

show() { echo "$1: a=$(from get '{order}a') b=$(from get '{order}b')"; }
echo "SET a new: $(from set '{order}a' new)"
echo "DEL b: $(from del '{order}b')"
show 'before --cluster fix'
valkey-cli --cluster fix 127.0.0.1:7001 --cluster-yes >/dev/null
show 'after --cluster fix'

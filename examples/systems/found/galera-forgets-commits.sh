#!/usr/bin/env bash
# Shows the bug of the report beside it without tabletproof. Run it as root; it stays in namespaces of its own.
set -eu
[ $$ = 1 ] || exec unshare --mount --net --pid --fork --kill-child --mount-proc bash "$0"
ip link set lo up
mount -t tmpfs nodes /mnt
cd /mnt

sql() { mariadb --no-defaults --socket="/mnt/$1.socket" --skip-column-names --execute "$2"; }
server() {
  exec mariadbd --no-defaults --user=mysql --datadir="/mnt/$1" --socket="/mnt/$1.socket" --skip-networking \
    --innodb-log-file-size=8M --innodb-flush-log-at-trx-commit=1 --binlog-format=ROW \
    --wsrep-on --wsrep-provider=/usr/lib/galera/libgalera_smm.so --wsrep-sync-wait=1 \
    --wsrep-provider-options="gmcast.listen_addr=tcp://127.0.0.1:40${1}0;gcache.size=16M" \
    --wsrep-node-name="$1" --wsrep-node-address="127.0.0.1:40${1}0" --wsrep-sst-receive-address="127.0.0.1:40${1}2" \
    --wsrep-cluster-address=gcomm://127.0.0.1:4010,127.0.0.1:4020,127.0.0.1:4030 "${@:2}"
}
await_synced() { until sql "$1" "SHOW STATUS LIKE 'wsrep_local_state_comment'" 2>/dev/null | grep -q Synced; do sleep 1; done; }
start() {
  server "$@" >>"$1.log" 2>&1 &
  await_synced "$1"
}
recovered() { server "$1" --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: //p'; }
# Like the service unit, this starts from the recovered position, and again after an abort.
service() { while :; do (server "$1" --wsrep-start-position="$(recovered "$1")") >>"$1.log" 2>&1 || sleep 1; done; }

mkdir 1 2 3
mariadb-install-db --no-defaults --datadir=/mnt/1 --innodb-log-file-size=8M >/dev/null 2>&1
chown -R mysql 1 2 3
start 1 --wsrep-new-cluster
first=$!
start 2
second=$!
start 3
third=$!
sql 1 'CREATE TABLE test.t (id INT PRIMARY KEY)'
for node in 2 3; do sql $node 'SELECT id FROM test.t'; done

# The first insert waits until node 1 is evicted.
kill -STOP $first
for id in $(seq 100); do sql 2 "INSERT INTO test.t VALUES ($id)"; done
disown $second $third
kill -9 $second $third
kill -CONT $first
sleep 3
service 2 2>/dev/null &
# Nodes 2 and 3 must not restore their membership before they have met node 1.
until sql 1 "SHOW STATUS LIKE 'wsrep_cluster_size'" | grep -q 2; do sleep 1; done
service 3 2>/dev/null &
until grep -q 'Reversing history' 2.log && grep -q 'Reversing history' 3.log; do sleep 1; done
sleep 5
grep -h 'Reversing history' 2.log 3.log
grep uuid 2/grastate.dat 3/grastate.dat

# It depends on a race whether node 1 stays primary when the others abort. If not, it alone has a position to go on from.
if sql 1 "SHOW STATUS LIKE 'wsrep_cluster_status'" | grep -q non-Primary; then
  echo 'bootstrapping node 1'
  sql 1 "SET GLOBAL wsrep_provider_options='pc.bootstrap=YES'"
fi

# Their first full copy was at their first start.
for node in 2 3; do
  until [ "$(grep -c 'SST succeeded' $node.log)" -gt 1 ]; do sleep 1; done
  echo "node $node has replaced its data: $(grep -o 'SST succeeded.*' $node.log | tail -n 1)"
done
await_synced 1
echo "node 1 is Synced, and has $(sql 1 'SELECT COUNT(*) FROM test.t') of 100 committed rows"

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
start() {
  server "$@" >>"$1.log" 2>&1 &
  until sql "$1" "SHOW STATUS LIKE 'wsrep_local_state_comment'" 2>/dev/null | grep -q Synced; do sleep 1; done
}

mkdir 1 2 3
mount -t tmpfs -o size=100M disk 3
mariadb-install-db --no-defaults --datadir=/mnt/1 --innodb-log-file-size=8M >/dev/null 2>&1
chown -R mysql 1 2 3
start 1 --wsrep-new-cluster
start 2
start 3
third=$!
sql 1 'CREATE TABLE test.t (id INT PRIMARY KEY)'
for node in 2 3; do sql $node 'SELECT id FROM test.t'; done

# Node 2 lags, as during a backup. So the vote on node 3's error is still open when node 3 crashes.
sql 2 'FLUSH TABLES WITH READ LOCK; DO SLEEP(12)' &
cat /dev/zero >3/filler || true
sleep 3
sql 1 'INSERT INTO test.t SELECT seq FROM test.seq_1_to_5000'
sleep 4
kill -9 $third
wait $!
rm 3/filler

start 3 --wsrep-start-position="$(server 3 --wsrep-recover 2>&1 | sed -n 's/.*Recovered position: //p')"
sql 1 'INSERT INTO test.t VALUES (0)'
grep -E 'is full|vote on|Local state|Receiving IST:' 3.log
for node in 1 2 3; do echo "node $node is Synced, and has $(sql $node 'SELECT COUNT(*) FROM test.t') of 5001 rows"; done

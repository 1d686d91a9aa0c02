#!/usr/bin/env bash
# Shows without the kit that a MariaDB primary stops taking writes when the network loses an acknowledgement.
# Needs root, mariadbd, nft and ip. It runs in network and PID namespaces of its own.
# usage: mariadb-waits-for-a-lost-ack.sh [WAIT_POINT [USE_GTID]]   The bug needs the defaults, AFTER_SYNC and slave_pos.
# It is a race, so run the script a few times.
set -eu
[ $$ = 1 ] || exec unshare --net --pid --fork --kill-child bash "$0" "$@"
ip link set lo up
folder=$(mktemp -d)
trap 'kill -9 $(jobs -p) 2>/dev/null || :; wait 2>/dev/null; rm -rf "$folder"' EXIT

sql() { mariadb --no-defaults --socket "$folder/$1.socket" --skip-column-names --execute "$2"; }
start() {
  local common=(--no-defaults --datadir="$folder/$1" --innodb-log-file-size=8M --skip-name-resolve)
  mariadb-install-db "${common[@]}" --auth-root-authentication-method=normal >/dev/null 2>&1
  mariadbd "${common[@]}" --user=root --socket="$folder/$1.socket" "${@:2}" 2>/dev/null &
  until sql "$1" 'DO 1' 2>/dev/null; do sleep 0.2; done
}

start primary --server-id=1 --bind-address=127.0.0.1 --port=3306 --log-bin=bin --rpl-semi-sync-master-enabled \
  --rpl-semi-sync-master-timeout=86400000 --rpl-semi-sync-master-wait-point="${1:-AFTER_SYNC}"
start replica --server-id=2 --skip-networking --relay-log=relay --rpl-semi-sync-slave-enabled --slave-net-timeout=4
sql replica "CHANGE MASTER TO MASTER_HOST='127.0.0.1', MASTER_USER='root', MASTER_USE_GTID=${2:-slave_pos},
  MASTER_CONNECT_RETRY=1; START SLAVE"
sql primary 'CREATE DATABASE t; CREATE TABLE t.ids (id INT PRIMARY KEY)'
until sql replica 'SELECT * FROM t.ids' 2>/dev/null; do sleep 0.2; done

# The replica gets row 1, but its acknowledgement is dropped, and row 2 queues behind it.
# Then that connection is reset, and the replica opens another.
port=$(sql primary "SELECT SUBSTRING_INDEX(host, ':', -1) FROM information_schema.processlist WHERE command = 'Binlog Dump'")
nft "add table inet cut; add chain inet cut in { type filter hook input priority 0; }; add rule inet cut in tcp dport 3306 drop"
sql primary 'INSERT INTO t.ids VALUES (1)' 2>/dev/null &
until [ "$(sql replica 'SELECT COUNT(*) FROM t.ids')" = 1 ]; do sleep 0.1; done
sql primary 'INSERT INTO t.ids VALUES (2)' 2>/dev/null &
until sql primary 'SHOW PROCESSLIST' | grep -Eq '(Commit|ACK from slave)\s+INSERT INTO t.ids VALUES \(2\)'; do sleep 0.1; done
nft "flush chain inet cut in; add rule inet cut in tcp sport $port tcp flags & rst == 0 drop
  add rule inet cut in tcp dport $port reject with tcp reset"
dumps() { sql primary "SELECT host, state FROM information_schema.processlist WHERE command = 'Binlog Dump'"; }
until dumps | grep -v ":$port" | grep -q 'has sent all binlog'; do sleep 0.5; done
echo 'the replica has row 1, and is connected again'

if timeout 30 mariadb --no-defaults --socket "$folder/primary.socket" --execute 'INSERT INTO t.ids VALUES (3)'; then
  echo 'the primary takes writes'
else
  echo 'BUG: the primary has taken no write for 30 s:'
  sql primary "SELECT state, info FROM information_schema.processlist WHERE info LIKE 'INSERT%' OR command = 'Binlog Dump'"
  exit 1
fi

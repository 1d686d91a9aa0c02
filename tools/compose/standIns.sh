#!/usr/bin/env bash
# Makes images from the programs of this machine, for an engine that reaches no registry. Each has the name of the
# published image that examples/systems/compose uses, and does what that image documents, as far as the examples need it.
# usage: standIns.sh [base|valkey|etcd|minio|mariadb|postgres]...   Run it only on an engine of withEngine.sh.
set -euo pipefail
: "${DOCKER_HOST:?name the engine, whose images of these names are replaced}"
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT

# Copies programs with their libraries. Those of a conda prefix go to /usr/lib, where its programs look for them.
add() {
  local name path library
  for name; do
    path=$(realpath "$(type -P "$name")")
    cp "$path" "$root/usr/bin/${name##*/}"
    for library in $(ldd "$path" 2>/dev/null | grep -o '/[^ ]*' || :); do
      case $library in
        /lib* | /usr/lib*) cp -Ln --parents "$library" "$root" ;;
        *) cp -Ln "$library" "$root/usr/lib" ;;
      esac
    done
  done
}

begin() {
  rm -rf "$root"
  mkdir -p "$root"/{usr/{bin,lib,lib64},etc,tmp,data}
  chmod 755 "$root"
  chmod 1777 "$root/tmp"
  ln -s usr/bin usr/lib usr/lib64 "$root"
  printf '%s\n' root:x:0:0::/:/bin/sh nobody:x:65534:65534::/:/bin/sh "${1:-store}:x:999:999::/:/bin/sh" >"$root/etc/passwd"
  printf '%s\n' root:x:0: nogroup:x:65534: "${1:-store}:x:999:" >"$root/etc/group"
  add sh cat chmod chown cp find id ls mkdir rm setpriv sleep
}

# usage: finish IMAGE INSTRUCTION...
finish() {
  local image=$1 instruction changes=(--change 'ENV PATH=/usr/bin')
  for instruction in "${@:2}"; do changes+=(--change "$instruction"); done
  tar --directory "$root" --numeric-owner --create . | docker import "${changes[@]}" - "$image" >/dev/null
}

# The script on standard input becomes /usr/bin/entrypoint.
entrypoint() {
  { echo '#!/bin/sh -e' && cat; } >"$root/usr/bin/entrypoint"
  chmod +x "$root/usr/bin/entrypoint"
}

base() {
  begin
  add cut date dd fallocate findmnt grep losetup mkfs.ext4 mknod mount nft perl rmdir seq socat sort sync tr truncate umount
  cp /etc/mke2fs.conf "$root/etc"
  finish debian:bookworm-slim
}

valkey() {
  begin valkey
  add valkey-server valkey-cli grep
  chown 999:999 "$root/data"
  # As in the published image, clients of other hosts need no password.
  entrypoint <<'END'
[ "$1" = valkey-server ] || exec "$@"
exec "$@" --protected-mode no
END
  finish valkey/valkey:9 'USER valkey' 'WORKDIR /data' 'ENTRYPOINT ["entrypoint"]'
}

etcd() {
  begin
  add etcd etcdctl
  mkdir -p "$root/usr/local/bin"
  ln "$root"/usr/bin/etcd* "$root/usr/local/bin"
  finish quay.io/coreos/etcd:v3.6.4
}

minio() {
  begin
  add minio mc
  finish minio/minio:RELEASE.2025-01-20T14-49-07Z 'VOLUME /data' 'ENTRYPOINT ["minio"]'
}

mariadb() {
  begin mysql
  add mariadbd mariadb mariadb-dump
  mkdir -p "$root"/{run/mysqld,var/lib/mysql,etc/mysql/conf.d}
  printf '%s\n' '[mysqld]' skip-name-resolve innodb-log-file-size=8M innodb-buffer-pool-size=32M innodb-use-native-aio=0 \
    '!includedir /etc/mysql/conf.d' >"$root/etc/mysql/my.cnf"
  mariadb-install-db --no-defaults --datadir="$root/usr/seed" --innodb-log-file-size=8M --skip-test-db --skip-name-resolve \
    --auth-root-authentication-method=normal >/dev/null
  chown -R 999:999 "$root"/{run/mysqld,var/lib/mysql,usr/seed}
  entrypoint <<'END'
case $1 in -* | '') set -- mariadbd "$@" ;; esac
[ "$1" = mariadbd ] || exec "$@"
if [ ! -d /var/lib/mysql/mysql ]; then
  cp -a /usr/seed/. /var/lib/mysql
  password=${MARIADB_ROOT_PASSWORD-${MYSQL_ROOT_PASSWORD-}}
  cat >/tmp/init.sql <<SQL
SET sql_log_bin = 0;
ALTER USER root@localhost IDENTIFIED BY '$password';
CREATE USER root@'%' IDENTIFIED BY '$password';
GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
SET sql_log_bin = 1;
SQL
  # As in the published image, this goes into the binary log, and so waits for a semi-synchronous replica.
  database=${MARIADB_DATABASE-${MYSQL_DATABASE-}}
  [ -z "$database" ] || echo "CREATE DATABASE IF NOT EXISTS $database;" >>/tmp/init.sql
  set -- "$@" --init-file=/tmp/init.sql
fi
exec setpriv --reuid=999 --regid=999 --clear-groups "$@"
END
  finish mariadb:10.11 'VOLUME /var/lib/mysql' 'ENTRYPOINT ["entrypoint"]'
}

postgres() {
  local bin container
  begin postgres
  # Debian keeps the server off the PATH.
  bin=$(dirname "$(realpath "$(PATH=/usr/lib/postgresql/15/bin:$PATH type -P postgres)")")
  add "$bin"/{postgres,initdb,pg_basebackup,pg_dump,pg_receivewal,psql} bash date gunzip gzip mv sync
  # These programs find their other files by their own path.
  mkdir -p "$root$bin" "$root"/{var/run/postgresql,var/lib/postgresql/data}
  for name in postgres initdb pg_basebackup pg_dump pg_receivewal psql; do mv "$root/usr/bin/$name" "$root$bin" && ln -s "$bin/$name" "$root/usr/bin"; done
  cp -r --parents "$(dirname "$bin")"/lib/*.so /usr/share/postgresql /usr/share/zoneinfo "$root"
  chown -R 999:999 "$root"/var/{run,lib}/postgresql
  entrypoint <<'END'
case $1 in -* | '') set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"
if [ "$(id -u)" = 0 ]; then
  chown 999:999 "$PGDATA"
  exec setpriv --reuid=999 --regid=999 --clear-groups entrypoint "$@"
fi
if [ ! -e "$PGDATA/PG_VERSION" ]; then
  echo "$POSTGRES_PASSWORD" >/tmp/password
  initdb --username "${POSTGRES_USER:-postgres}" --pwfile /tmp/password --no-locale
  echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
  echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"
fi
exec "$@"
END
  finish postgres:15 'ENV PGDATA=/var/lib/postgresql/data' 'VOLUME /var/lib/postgresql/data' 'ENTRYPOINT ["entrypoint"]'
  # An import cannot set the signal.
  container=$(docker create --stop-signal SIGINT postgres:15)
  docker commit "$container" postgres:15 >/dev/null
  docker rm --volumes "$container" >/dev/null
}

for image; do "$image"; done

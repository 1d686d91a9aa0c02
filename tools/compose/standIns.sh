#!/usr/bin/env bash
# Makes images from the programs of this machine, for an engine that reaches no registry. Each has the name of the
# published image that examples/systems/compose uses, and imitates what that image does at a first start.
# Where a registry can be reached, published.sh pulls the images instead.
# usage: standIns.sh [base|valkey|etcd|minio|mariadb|postgres]...   Run it only on an engine of withEngine.sh.
set -euo pipefail
: "${DOCKER_HOST:?name the engine, whose images of these names are replaced}"
root=$(mktemp -d)
start='ENTRYPOINT ["docker-entrypoint.sh"]'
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

entrypoint() {
  cat "$(dirname "$0")"/entryPoints/{common,"$1"}.sh >"$root/usr/bin/docker-entrypoint.sh"
  chmod +x "$root/usr/bin/docker-entrypoint.sh"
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
  entrypoint valkey
  finish valkey/valkey:9 'USER valkey' 'WORKDIR /data' "$start" 'CMD ["valkey-server"]'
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
  add mariadbd mariadb mariadb-dump gunzip gzip
  mkdir -p "$root"/{run/mysqld,var/lib/mysql,etc/mysql/conf.d}
  printf '%s\n' '[mysqld]' skip-name-resolve innodb-log-file-size=8M innodb-buffer-pool-size=32M innodb-use-native-aio=0 \
    '!includedir /etc/mysql/conf.d' >"$root/etc/mysql/my.cnf"
  mariadb-install-db --no-defaults --datadir="$root/usr/seed" --innodb-log-file-size=8M --skip-test-db --skip-name-resolve \
    --auth-root-authentication-method=normal >/dev/null
  chown -R 999:999 "$root"/{run/mysqld,var/lib/mysql,usr/seed}
  entrypoint mariadb
  finish mariadb:10.11 'VOLUME /var/lib/mysql' "$start" 'CMD ["mariadbd"]'
}

postgres() {
  local bin name container programs=(postgres initdb pg_basebackup pg_dump pg_isready pg_receivewal psql)
  begin postgres
  # Debian keeps the server off the PATH.
  bin=$(dirname "$(realpath "$(PATH=/usr/lib/postgresql/15/bin:$PATH type -P postgres)")")
  add "${programs[@]/#/$bin/}" bash date grep gunzip gzip mktemp mv sync tail tar
  # These programs find their other files by their own path.
  mkdir -p "$root$bin" "$root"/{var/run/postgresql,var/lib/postgresql/data}
  for name in "${programs[@]}"; do mv "$root/usr/bin/$name" "$root$bin" && ln -s "$bin/$name" "$root/usr/bin"; done
  cp -r --parents "$(dirname "$bin")"/lib/*.so /usr/share/postgresql /usr/share/zoneinfo "$root"
  chown -R 999:999 "$root"/var/{run,lib}/postgresql
  entrypoint postgres
  finish postgres:bare "$start" 'CMD ["postgres"]'
  # An import cannot set the signal. The second image has the same server, in the folders of release 18.
  container=$(docker create --stop-signal SIGINT postgres:bare)
  docker commit --change 'ENV PGDATA=/var/lib/postgresql/data' --change 'VOLUME /var/lib/postgresql/data' \
    "$container" postgres:15 >/dev/null
  docker commit --change 'ENV PGDATA=/var/lib/postgresql/18/docker' --change 'VOLUME /var/lib/postgresql' \
    "$container" postgres:18 >/dev/null
  docker rm --volumes "$container" >/dev/null
}

for image; do "$image"; done

#!/usr/bin/env bash
# Stores objects in MinIO on XFS, cuts the power of that disk, and reads them again. Needs root, minio, curl 7.75 and xfsprogs.
[ -n "$IN_NAMESPACES" ] || IN_NAMESPACES=1 exec unshare --mount --net bash "$0"
ip link set lo up
cd "$(mktemp -d)" || exit
trap 'kill -9 $server; wait $server 2>&-; umount disk; rm -rf "$PWD"' EXIT
mkdir disk && truncate -s 2G image && mkfs.xfs -q image && mount -o loop image disk || exit

s3() {
  curl --silent --output /dev/null --write-out '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 --user minioadmin:minioadmin \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "http://127.0.0.1:9000/$1"
}
start() {
  HOME=$PWD MINIO_UPDATE=off MINIO_BROWSER=off minio server --address 127.0.0.1:9000 disk >log 2>&1 &
  server=$!
  until [ "$(s3 '')" = 200 ]; do sleep 0.2; done
}

start
s3 bucket --request PUT >/dev/null
sync --file-system disk
for object in 1 2 3; do echo "PUT $object: $(s3 bucket/$object --request PUT --data hello)"; done

# Without -f, the shutdown does not write the log, as in a power loss.
xfs_io -x -c shutdown disk
kill -9 $server && wait $server 2>&-
umount disk && mount -o loop image disk
start
for object in 1 2 3; do echo "GET $object: $(s3 bucket/$object)"; done

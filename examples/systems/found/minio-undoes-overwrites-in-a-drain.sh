#!/usr/bin/env bash
# Overwrites objects while their pool is decommissioned, and counts the contents afterwards. All should be "new".
# Needs root, minio, mc, curl 7.75 and iproute2. VERSIONING=1 turns versioning on, and DRAIN=0 is the control.
# With DELETE=1, the objects are deleted instead, and all should be gone.
[ -n "$IN_NAMESPACES" ] || IN_NAMESPACES=1 exec unshare --mount --net --pid --fork --kill-child --mount-proc bash "$0"
set -e
mount -t tmpfs private /run
ip link set lo up
cd /run
export HOME=/run MINIO_CI_CD=1 MINIO_UPDATE=off MINIO_BROWSER=off MC_HOST_own=http://minioadmin:minioadmin@127.0.0.1:9000
objects="bucket/object[1-${COUNT:-300}]"

# usage: s3 PATH [OPTION...]. Fails unless each request succeeds; PATH may have a range.
s3() {
  curl --silent --fail --fail-early --aws-sigv4 aws:amz:us-east-1:s3 --user minioadmin:minioadmin \
    --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "http://127.0.0.1:9000/$1"
}

start() {
  minio server --address 127.0.0.1:9000 "$@" >>log 2>&1 &
  server=$!
  until s3 '' >/dev/null; do sleep 0.5; done
}

start '/run/first{1...4}'
s3 bucket --request PUT
[ "$VERSIONING" != 1 ] || mc version enable own/bucket
s3 "$objects" --request PUT --data old
kill $server && wait $server
start '/run/first{1...4}' '/run/second{1...4}'

[ "$DRAIN" = 0 ] || mc admin decommission start own '/run/first{1...4}'
if [ "$DELETE" = 1 ]; then s3 "$objects" --request DELETE; else s3 "$objects" --request PUT --data new; fi
echo 'every request was acknowledged'
[ "$DRAIN" = 0 ] || until mc admin decommission status own | grep -E 'Complete|Failed'; do sleep 1; done
s3 "$objects" --no-fail-early --write-out ' %{http_code}\n' | sort | uniq --count

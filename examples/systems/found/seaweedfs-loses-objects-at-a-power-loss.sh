#!/usr/bin/env bash
# Stores objects in SeaweedFS with fsync turned on, cuts the power of the volume server's disk, and reads them again.
# Needs root, weed, curl 7.75 and xfsprogs.
[ -n "$IN_NAMESPACES" ] || IN_NAMESPACES=1 exec unshare --mount --net --pid --fork --kill-child --mount-proc bash "$0"
ip link set lo up
cd "$(mktemp -d)" || exit
trap 'kill -9 $gateway $volumes; wait 2>&-; umount disk; rm -rf "$PWD"' EXIT
mkdir disk && truncate -s 2G image && mkfs.xfs -q image && mount -o loop image disk || exit

s3() {
  curl --silent --max-time 20 --output /dev/null --write-out '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 \
    --user demo:demo-secret --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:2}" "http://127.0.0.1:8333/$1"
}
start_volumes() {
  weed -logtostderr volume -ip=127.0.0.1 -dir=disk -master=127.0.0.1:9333 -max=100 >>log 2>&1 &
  volumes=$!
}

# The master, the filer and the gateway keep their power.
export AWS_ACCESS_KEY_ID=demo AWS_SECRET_ACCESS_KEY=demo-secret
weed -logtostderr server -ip=127.0.0.1 -dir=. -filer -s3 -volume=false -master.volumeSizeLimitMB=64 -master.telemetry=false >>log 2>&1 &
gateway=$!
start_volumes
until [ "$(s3 bucket --request PUT)" = 200 ]; do sleep 0.5; done
echo 'fs.configure -locationPrefix=/buckets/bucket/ -fsync -apply' | weed shell -master=127.0.0.1:9333 >>log 2>&1
until [ "$(s3 bucket/control --request PUT --data hello)" = 200 ]; do sleep 0.5; done
sleep 3
sync --file-system disk
for object in 1 2 3; do echo "PUT $object: $(s3 bucket/$object --request PUT --data hello)"; done

# Without -f, the shutdown does not write the log, as in a power loss.
xfs_io -x -c shutdown disk
kill -9 $volumes && wait $volumes 2>&-
umount disk && mount -o loop image disk
start_volumes
until [ "$(s3 bucket/control)" = 200 ]; do sleep 0.5; done
echo 'GET of an object that was synced by hand: 200'
for object in 1 2 3; do echo "GET $object: $(s3 bucket/$object)"; done

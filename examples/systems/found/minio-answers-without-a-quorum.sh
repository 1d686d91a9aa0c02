#!/usr/bin/env bash
# Four MinIO nodes, each in a network namespace. One misses an object, and is then asked for it while it lacks a quorum.
# Needs root, minio, curl 7.75 and iproute2.
[ -n "$IN_NAMESPACES" ] || IN_NAMESPACES=1 exec unshare --mount --net --pid --fork --kill-child --mount-proc bash "$0"
mount -t tmpfs private /run
mkdir /run/minio && cd /run/minio || exit
ip link add switch up type bridge

for node in 1 2 3 4; do
  ip netns add n$node
  ip link add cable$node up master switch type veth peer eth0 netns n$node
  ip -n n$node -batch - <<<"link set lo up"$'\n'"link set eth0 up"$'\n'"address add 10.0.0.$node/24 dev eth0"
  mkdir drive$node
done
for node in 1 2 3 4; do
  HOME=$PWD MINIO_CI_CD=1 MINIO_UPDATE=off MINIO_BROWSER=off ip netns exec n$node \
    minio server http://10.0.0.{1:9000/run/minio/drive1,2:9000/run/minio/drive2,3:9000/run/minio/drive3,4:9000/run/minio/drive4} \
    >log$node 2>&1 &
done

# usage: s3 NODE PATH [OPTION...]. Prints the status, and leaves the answer in the file `body`.
s3() {
  : >body
  ip netns exec "n$1" curl --silent --max-time 60 --output body --write-out '%{http_code}' --aws-sigv4 aws:amz:us-east-1:s3 \
    --user minioadmin:minioadmin --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "${@:3}" "http://127.0.0.1:9000/$2"
}
ask() {
  echo "LIST on node $1: $(s3 "$1" 'bucket?list-type=2') $(grep -oP '(?<=<Key>)\w+' body | xargs)"
  echo "GET  on node $1: $(s3 "$1" bucket/new)"
}

for node in 1 2 3 4; do until [ "$(s3 $node '')" = 200 ]; do sleep 0.5; done; done
s3 1 bucket --request PUT >/dev/null
until [ -d drive4/bucket/old ]; do s3 1 bucket/old --request PUT --data hello >/dev/null && sleep 0.5; done
s3 4 'bucket?list-type=2' >/dev/null

echo 'Node 4 is cut off.'
ip link set cable4 nomaster
sleep "${WAIT:-40}"
until [ "$(s3 1 bucket/new --request PUT --data hello)" = 200 ]; do sleep 1; done
echo 'PUT  on node 1: 200'
ask 4

echo 'Nodes 3 and 4 are cut off from nodes 1 and 2.'
ip link add other up type bridge
ip link set cable3 master other
ip link set cable4 master other
sleep "${WAIT:-40}"
ask 3
ask 4

echo 'The network is whole again.'
ip link set cable3 master switch
ip link set cable4 master switch
sleep 20
ask 4

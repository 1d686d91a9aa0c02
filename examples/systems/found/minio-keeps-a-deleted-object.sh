#!/usr/bin/env bash
# Restarts four MinIO nodes in turn. Objects that a node has missed are deleted through it as soon as it answers.
# Needs root, minio, curl 7.75 and iproute2.
[ -n "$IN_NAMESPACES" ] || IN_NAMESPACES=1 exec unshare --mount --net --pid --fork --kill-child --mount-proc bash "$0"
mount -t tmpfs private /run
mkdir -p /run/minio/drive{1,2,3,4} && cd /run/minio || exit
ip link set lo up && ip address add 10.0.0.1/32 dev lo
declare -A server

start() {
  HOME=$PWD MINIO_CI_CD=1 MINIO_UPDATE=off MINIO_BROWSER=off minio server --address "10.0.0.1:900$1" \
    http://10.0.0.1:{9001/run/minio/drive1,9002/run/minio/drive2,9003/run/minio/drive3,9004/run/minio/drive4} >>"log$1" 2>&1 &
  server[$1]=$!
}

# usage: s3 NODE METHOD PATH [OPTION...]. Prints the status and the address of each request; PATH may have a range.
s3() {
  curl --silent --max-time 20 --output /dev/null --write-out '%{http_code} %{url}\n' --aws-sigv4 aws:amz:us-east-1:s3 \
    --user minioadmin:minioadmin --header 'x-amz-content-sha256: UNSIGNED-PAYLOAD' --request "$2" "${@:4}" "http://10.0.0.1:900$1/$3"
}

for node in 1 2 3 4; do start $node; done
until s3 1 PUT bucket | grep -q '^200'; do sleep 0.5; done
sleep 5

for round in $(seq "${ROUNDS:-12}"); do
  node=$((round % 4 + 1)) other=$(((round + 1) % 4 + 1))
  kill "${server[$node]}" && wait "${server[$node]}"
  s3 $other PUT "bucket/$round-[1-40]" --data hello >/dev/null
  start $node
  until s3 $node GET '' | grep -q '^200'; do sleep 0.02; done
  s3 $node DELETE "bucket/$round-[1-40]" | sed -n 's|^204 .*/||p' >>deleted
  sleep 3
done

sleep 20
echo "$(wc -l <deleted) deletions were answered with 204."
while read -r key; do s3 1 GET "bucket/$key"; done <deleted | grep '^200' >kept
echo "$(wc -l <kept) of those objects can still be read."
head -n 3 kept

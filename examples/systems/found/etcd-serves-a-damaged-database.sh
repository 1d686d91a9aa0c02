#!/usr/bin/env bash
# Flips one bit in the database of a stopped member, and then reads linearizably from each member. Needs etcd, perl and curl.
# Arguments are passed on to etcd.
cd "$(mktemp -d)" || exit
declare -A server
trap 'kill -9 ${server[@]} 2>&-; wait 2>&-; rm -rf "$PWD"' EXIT
flags=("$@")
cluster=1=http://127.0.0.1:23801,2=http://127.0.0.1:23802,3=http://127.0.0.1:23803

start() {
  local client=http://127.0.0.1:2379$1 peer=http://127.0.0.1:2380$1
  etcd --name "$1" --listen-client-urls "$client" --advertise-client-urls "$client" --listen-peer-urls "$peer" \
    --initial-advertise-peer-urls "$peer" --initial-cluster $cluster "${flags[@]}" >>"$1.log" 2>&1 &
  server[$1]=$!
}

# usage: ask MEMBER CALL JSON
ask() {
  curl --silent --fail --max-time 5 --retry 5 --retry-delay 1 --retry-all-errors --data "$3" "http://127.0.0.1:2379$1/v3/kv/$2"
}

key=$(printf balance | base64)
for member in 1 2 3; do start $member; done
ask 3 put "{\"key\": \"$key\", \"value\": \"$(printf 'EUR 1000' | base64)\"}" >/dev/null

kill "${server[3]}" && wait "${server[3]}" 2>&-
perl -0777 -pi -e 's/EUR 1000/EUR 9000/' 3.etcd/member/snap/db
start 3

for member in 1 2 3; do
  value=$(ask $member range "{\"key\": \"$key\"}" | sed 's/.*"value":"\([^"]*\)".*/\1/' | base64 --decode)
  echo "member $member: ${value:-no answer}"
done

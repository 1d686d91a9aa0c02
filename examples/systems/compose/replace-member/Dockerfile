# The image of etcd has no shell, which the operator's commands need.
FROM debian:bookworm-slim
COPY --from=quay.io/coreos/etcd:v3.6.4 /usr/local/bin/etcdctl /usr/bin/

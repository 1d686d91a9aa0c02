# Made by `npm run docs`. Copy this file to change it.
# What `--target containers:starrocks@VERSION` starts.
frontend:
  image: starrocks/fe-ubuntu:{version}
  command:
    - bash
    - -ec
    - flags=; sed -i -E 's/-Xmx[0-9]+[mg]/-Xmx2g/' /opt/starrocks/fe/conf/fe.conf; if [ -f /opt/starrocks/fe/conf/next_restore.yaml ]; then mv /opt/starrocks/fe/conf/next_restore.yaml /opt/starrocks/fe/conf/cluster_snapshot.yaml; flags=--cluster_snapshot; fi; printf "\n%s" "$@" "" >>/opt/starrocks/fe/conf/fe.conf; exec /opt/starrocks/fe/bin/start_fe.sh $flags --logconsole
    - fe
    - tablet_sched_checker_interval_seconds = 1
    - tablet_collect_interval_seconds = 2
  environment:
    TZ: UTC
  memoryGiB: 3
  queryPort: 9030
backends:
  count: 4
  image: starrocks/be-ubuntu:{version}
  command:
    - bash
    - -ec
    - flags=; printf "\n%s" "$@" "" >>/opt/starrocks/be/conf/be.conf; exec /opt/starrocks/be/bin/start_be.sh $flags --logconsole
    - be
    - mem_limit = 1536M
    - report_tablet_interval_seconds = 2
  environment:
    TZ: UTC
  memoryGiB: 2
  heartbeatPort: 9050
outages:
  - kill
  - pause
  - disconnect
clones:
  port: 8040
  image: nicolaka/netshoot:v0.13
startSeconds: 300

# Made by `npm run docs`. Copy this file to change it.
# What `--target containers:starrocks-shared-data@VERSION` starts.
frontend:
  image: starrocks/fe-ubuntu:{version}
  command:
    - bash
    - -ec
    - flags=; sed -i -E 's/-Xmx[0-9]+[mg]/-Xmx2g/' /opt/starrocks/fe/conf/fe.conf; if [ -f /opt/starrocks/fe/conf/next_restore.yaml ]; then mv /opt/starrocks/fe/conf/next_restore.yaml /opt/starrocks/fe/conf/cluster_snapshot.yaml; flags=--cluster_snapshot; fi; printf "\n%s" "$@" "" >>/opt/starrocks/fe/conf/fe.conf; exec /opt/starrocks/fe/bin/start_fe.sh $flags --logconsole
    - fe
    - run_mode = shared_data
    - cloud_native_storage_type = S3
    - enable_load_volume_from_conf = true
    - aws_s3_endpoint = http://store:9000
    - aws_s3_region = us-east-1
    - aws_s3_path = tabletproof/cluster
    - aws_s3_access_key = {accessKey}
    - aws_s3_secret_key = {secretKey}
    - automated_cluster_snapshot_interval_seconds = 60
  environment:
    TZ: UTC
    AWS_EC2_METADATA_DISABLED: "true"
  memoryGiB: 3
  queryPort: 9030
  restoreFile: /opt/starrocks/fe/conf/next_restore.yaml
computeNodes:
  count: 3
  image: starrocks/cn-ubuntu:{version}
  command:
    - bash
    - -ec
    - flags=; rm -rf /opt/starrocks/cn/storage/*; printf "\n%s" "$@" "" >>/opt/starrocks/cn/conf/cn.conf; exec /opt/starrocks/cn/bin/start_cn.sh $flags --logconsole
    - cn
    - mem_limit = 1536M
  environment:
    TZ: UTC
    AWS_EC2_METADATA_DISABLED: "true"
  memoryGiB: 2
  heartbeatPort: 9050
store:
  image: chrislusf/seaweedfs:4.18
  command:
    - server
    - -s3
    - -s3.port=9000
    - -s3.domainName=store
    - -master.volumePreallocate=false
    - -master.telemetry=false
  environment:
    AWS_ACCESS_KEY_ID: "{accessKey}"
    AWS_SECRET_ACCESS_KEY: "{secretKey}"
  memoryGiB: 1
  port: 9000
  bucket: tabletproof
startSeconds: 300

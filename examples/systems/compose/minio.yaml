# MinIO on four nodes, with two data and two parity shards for each object. With PARITY=0, one lost disk loses objects.
x-minio: &minio
  image: minio/minio:RELEASE.2025-01-20T14-49-07Z
  command: server http://minio{1...4}/data
  volumes: [/data]
  environment:
    MINIO_ROOT_USER: example-user
    MINIO_ROOT_PASSWORD: example-password
    MINIO_STORAGE_CLASS_STANDARD: EC:${PARITY:-2}
    MINIO_BROWSER: "off"
    MINIO_UPDATE: "off"

services:
  minio1: *minio
  minio2: *minio
  minio3: *minio
  minio4: *minio

x-tabletproof:
  client: s3
  nodes: [minio1, minio2, minio3, minio4]
  quorum: 3
  dynamicQuorum: false
  lazyRepair: true
  settleMs: 45000
  repair:
    - service: minio1
      run: MC_HOST_own="http://$$MINIO_ROOT_USER:$$MINIO_ROOT_PASSWORD@127.0.0.1:9000" mc admin heal --recursive --force own

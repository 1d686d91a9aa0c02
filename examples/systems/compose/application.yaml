# An application with a database, a queue of jobs and an object store, which get one verdict. By default Valkey syncs its
# log once a second, so a power loss takes jobs that were acknowledged. With FSYNC=always, it keeps them.
services:
  web:
    image: example/shop
    environment:
      DATABASE_URL: postgres://shop:example-password@db/shop
      REDIS_URL: redis://jobs/2
      S3_ENDPOINT: http://files:9000
      S3_BUCKET: uploads
  db:
    image: postgres:18
    environment: { POSTGRES_DB: shop, POSTGRES_USER: shop, POSTGRES_PASSWORD: example-password }
    volumes: [db:/var/lib/postgresql]
  jobs:
    image: valkey/valkey:9
    command: valkey-server --appendonly yes --appendfsync ${FSYNC:-everysec}
    volumes: [jobs:/data]
  files:
    image: minio/minio:RELEASE.2025-01-20T14-49-07Z
    command: server /data
    environment: { MINIO_ROOT_USER: example-user, MINIO_ROOT_PASSWORD: example-password }
    volumes: [files:/data]

volumes: { db: {}, jobs: {}, files: {} }

x-tabletproof:
  client: postgres
  nodes: [db]
  skip: [web, jobs, files]
  stores:
    jobs: { client: redis, nodes: [jobs] }
    files: { client: s3, nodes: [files] }

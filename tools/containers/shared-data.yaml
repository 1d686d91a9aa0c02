# The reference with shared data: its objects lie in a store of their own, which the kit reads to judge snapshots and restores.
# The image comes from `node tools/containers/build.ts`.
$schema: ../../fixtures/schemas/containers.schema.json
frontend:
  image: tabletproof-reference:local
  command:
    - dist/cli/main.js
    - serve
    - --host=0.0.0.0
    - --shared-data
    - --s3-endpoint=http://store:9000
  environment:
    TABLETPROOF_S3_ACCESS_KEY: '{accessKey}'
    TABLETPROOF_S3_SECRET_KEY: '{secretKey}'
  queryPort: 9030
computeNodes:
  count: 3
  image: tabletproof-reference:local
  command: [dist/cli/main.js, serve-backend, --host=0.0.0.0]
  heartbeatPort: 9050
store:
  image: tabletproof-reference:local
  command: [store.mjs, '9000']
  environment:
    S3_ACCESS_KEY: '{accessKey}'
    S3_SECRET_KEY: '{secretKey}'
  port: 9000
  bucket: tabletproof
startSeconds: 60

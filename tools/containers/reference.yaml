# The reference in the roles of StarRocks, from the image that `node tools/containers/build.ts` makes without any registry.
# It notices and repairs within seconds what takes a release minutes.
$schema: ../../fixtures/schemas/containers.schema.json
frontend:
  image: tabletproof-reference:local
  command:
    - dist/cli/main.js
    - serve
    - --host=0.0.0.0
    - --clock=real
    - --backend-processes
    - --config=heartbeat_timeout_second=1
    - --config=tablet_sched_checker_interval_seconds=1
    - --config=tablet_sched_repair_delay_factor_second=1
    - --config=tablet_sched_be_down_tolerate_time_s=10
  queryPort: 9030
backends:
  count: 3
  image: tabletproof-reference:local
  command: [dist/cli/main.js, serve-backend, --host=0.0.0.0]
  memoryGiB: 0.5
  heartbeatPort: 9050
outages: [kill, pause, disconnect]
startSeconds: 60

# NATS JetStream, for which the kit has no client: one stream with three replicas, and the command-line client `nats`.
services:
  n1:
    image: nats:2-alpine
    command: --name n1 --jetstream --store_dir /data --cluster_name demo --cluster nats://0.0.0.0:6222 --routes nats://n2:6222,nats://n3:6222
    volumes: [n1:/data]
  n2:
    image: nats:2-alpine
    command: --name n2 --jetstream --store_dir /data --cluster_name demo --cluster nats://0.0.0.0:6222 --routes nats://n1:6222,nats://n3:6222
    volumes: [n2:/data]
  n3:
    image: nats:2-alpine
    command: --name n3 --jetstream --store_dir /data --cluster_name demo --cluster nats://0.0.0.0:6222 --routes nats://n1:6222,nats://n2:6222
    volumes: [n3:/data]
  box:
    image: natsio/nats-box
    command: sleep infinity
    environment:
      NATS_URL: nats://n1:4222,nats://n2:4222,nats://n3:4222
      NATS_TIMEOUT: 2s

volumes: { n1: {}, n2: {}, n3: {} }

x-tabletproof:
  client: commands
  nodes: [n1, n2, n3]
  quorum: 2
  service: box
  setup:
    - service: box
      run: nats stream add ids --subjects 'ids.*' --replicas 3 --storage file --defaults
  write: nats publish --jetstream ids.$$ID ''
  read: all=$$(nats stream subjects ids --names) && echo "$$all" | sed -n 's/^ids\.//p'
  # A leader that has been cut off goes on listing its subjects.
  staleReads: true

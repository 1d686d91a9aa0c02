# PostgreSQL with two standbys, one of which must have each commit. With SYNCHRONOUS_COMMIT=off, the primary
# acknowledges commits that are nowhere but in its memory.
x-standby: &standby
  image: postgres:15
  user: postgres
  volumes: [/var/lib/postgresql/data]
  environment:
    PGPASSWORD: example-password
  command:
    - sh
    - -ec
    - |
      until [ -e "$$PGDATA/standby.signal" ]; do
        find "$$PGDATA" -mindepth 1 -delete
        pg_basebackup --host primary --username postgres --pgdata "$$PGDATA" --write-recovery-conf --checkpoint fast || sleep 1
      done
      chmod 700 "$$PGDATA"
      exec postgres -c wal_retrieve_retry_interval=500ms

services:
  primary:
    image: postgres:15
    volumes: [/var/lib/postgresql/data]
    environment:
      POSTGRES_PASSWORD: example-password
    configs: [{ source: hba, target: /etc/pg_hba.conf }]
    command: >-
      -c hba_file=/etc/pg_hba.conf -c wal_keep_size=1GB
      -c synchronous_standby_names='ANY 1 (*)' -c synchronous_commit=${SYNCHRONOUS_COMMIT:-on}
  standby1: *standby
  standby2: *standby

configs:
  hba:
    content: |
      local all all trust
      host all,replication all all scram-sha-256

x-tabletproof:
  client: postgres
  nodes: [primary, standby1, standby2]
  leader: primary
  quorum: 2

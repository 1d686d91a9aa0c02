# One PostgreSQL with a nightly backup, which conforms. With PIPEFAIL=off, a failed dump replaces the last good one.
services:
  db:
    image: postgres:15
    restart: unless-stopped
    environment: { POSTGRES_PASSWORD: example }
    volumes: [data:/var/lib/postgresql/data]
  backup:
    image: postgres:15
    restart: unless-stopped
    command: [bash, -c, "while sleep 86400; do bash /scripts/nightly.sh; done"]
    environment: { PGHOST: db, PGUSER: postgres, PGPASSWORD: example, PIPEFAIL: "${PIPEFAIL:-on}" }
    volumes: [./nightly.sh:/scripts/nightly.sh:ro, backups:/backups]
volumes: { data: {}, backups: {} }

x-tabletproof:
  client: postgres
  nodes: [db]
  backup:
    service: backup
    run: bash /scripts/nightly.sh
    list: ls /backups
    restore: gunzip -c /backups/$$SNAPSHOT | psql -v ON_ERROR_STOP=1
    keep: 1

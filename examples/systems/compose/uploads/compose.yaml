# An application with a database and uploaded files, whose backup conforms. With ORDER=files-first, it has rows without their files.
services:
  web:
    image: example/shop:1
    environment: { DATABASE_URL: "postgres://postgres:example@db/postgres" }
    volumes: [uploads:/srv/uploads]
  db:
    image: postgres:15
    restart: unless-stopped
    environment: { POSTGRES_PASSWORD: example }
    volumes: [data:/var/lib/postgresql/data]
  backup:
    image: postgres:15
    restart: unless-stopped
    command: [bash, -c, "while sleep 86400; do bash /scripts/nightly.sh; done"]
    environment: { PGHOST: db, PGUSER: postgres, PGPASSWORD: example, ORDER: "${ORDER:-database-first}" }
    volumes: [./nightly.sh:/scripts/nightly.sh:ro, uploads:/uploads:ro, backups:/backups]
volumes: { data: {}, uploads: {}, backups: {} }

x-tabletproof:
  client: postgres
  nodes: [db]
  skip: [web]
  backup:
    service: backup
    run: bash /scripts/nightly.sh
    list: ls /backups
    restore: cd /backups/$$SNAPSHOT && gunzip -c db.sql.gz | psql -v ON_ERROR_STOP=1 && tar -xf uploads.tar.gz -C /uploads
    files: [/uploads]

#!/usr/bin/env bash
# Dumps the database, and deletes the older dumps only when the new one is whole and on the disk.
set -eu
[ "$PIPEFAIL" = off ] || set -o pipefail
cd /backups
name=$(date +%Y-%m-%dT%H%M%S).sql.gz

# `ls` leaves this name out, so nobody takes an unfinished dump for a backup.
pg_dump | gzip >.unfinished
sync .unfinished
mv .unfinished "$name"
sync .

find . -name '*.sql.gz' ! -name "$name" -delete

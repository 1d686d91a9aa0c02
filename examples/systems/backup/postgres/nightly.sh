#!/usr/bin/env bash
# To see it fail, remove the next line.
set -euo pipefail

cd "$BACKUP_DIR"
exec 9<. && flock 9
pg_dump --format=custom >.unfinished
sync .unfinished
mv .unfinished "$(date +%Y%m%d-%H%M%S).dump"

find . -name '*.dump' -mtime +7 -delete

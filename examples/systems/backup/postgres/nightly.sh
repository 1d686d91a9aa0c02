#!/usr/bin/env bash
# To see it fail, remove the next line.
set -euo pipefail

cd "$BACKUP_DIR"
exec 9<. && flock 9
# Without the pipe, pg_dump reports success if the disk fills up at the end of the dump.
pg_dump --format=custom | cat >.unfinished
sync .unfinished
mv .unfinished "$(date +%Y%m%d-%H%M%S).dump"

find . -name '*.dump' -mtime +7 -delete

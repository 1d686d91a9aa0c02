#!/usr/bin/env bash
set -euo pipefail

cd "$BACKUP_DIR"
exec 9<. && flock 9
copy=$(mktemp)
trap 'rm -f "$copy"' EXIT
# Without -readonly, sqlite3 would create a missing database. To see it fail, use `cp` instead.
sqlite3 -readonly "$SOURCE" ".backup '$copy'"
gzip <"$copy" >.unfinished
sync .unfinished
mv .unfinished "$(date +%Y%m%d-%H%M%S).db.gz"

find . -name '*.db.gz' -mtime +7 -delete

#!/usr/bin/env bash
# To see it fail, remove the next line.
set -euo pipefail

cd "$BACKUP_DIR"
exec 9<. && flock 9
mysqldump --single-transaction --routines --events "$MYSQL_DATABASE" | gzip >.unfinished
sync .unfinished
mv .unfinished "$(date +%Y%m%d-%H%M%S).sql.gz"

find . -name '*.sql.gz' -mtime +7 -delete

#!/usr/bin/env bash
set -euo pipefail

cd "$BACKUP_DIR"
exec 9<. && flock 9
rm -rf .unfinished .expired
pg_basebackup --pgdata=.unfinished --format=tar --wal-method=fetch --gzip --compress=1 --checkpoint=fast
sync .unfinished/* .unfinished
mv .unfinished "$(date +%Y%m%d-%H%M%S)"
sync .

# A folder is not deleted in one step, so it first loses the name by which it is listed.
ls | sort -r | tail -n +3 | while read -r old; do
  mv "$old" .expired
  sync .
  rm -r .expired
done

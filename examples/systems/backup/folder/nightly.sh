#!/usr/bin/env bash
set -euo pipefail

# After a failed mount, empty backups would replace the good ones.
[[ -n $(ls -A "$SOURCE") ]]

cd "$BACKUP_DIR"
exec 9<. && flock 9
tar -czf .unfinished -C "$SOURCE" .
# To see it fail, remove the next line.
sync .unfinished
mv .unfinished "$(date +%Y%m%d-%H%M%S).tar.gz"

ls | sort -r | tail -n +3 | xargs -r rm --

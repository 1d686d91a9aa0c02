#!/usr/bin/env bash
# To see it fail, remove the next line.
set -euo pipefail
source ./s3.sh

# After a failed mount, empty backups would replace the good ones.
[[ -n $(ls -A "$SOURCE") ]]

archive=$(mktemp)
trap 'rm -f "$archive"' EXIT
tar -czf "$archive" -C "$SOURCE" .
s3 "db1/$(date +%Y%m%d-%H%M%S).tar.gz" -T "$archive"

./list.sh | sort -r | tail -n +3 | while read -r old; do
  s3 "db1/$old" -X DELETE
done

#!/usr/bin/env bash
# Saves the database and the uploads into one folder, which gets its name only when both are whole and on the disk.
set -euo pipefail
cd /backups
name=$(date +%Y-%m-%dT%H%M%S)
rm -rf .unfinished
mkdir .unfinished

save_database() {
  pg_dump | gzip >.unfinished/db.sql.gz
}

save_files() {
  tar -czf .unfinished/uploads.tar.gz -C /uploads .
}

# The application writes a file before its row, so only a later copy of the files has all that the dump refers to.
if [ "$ORDER" = files-first ]; then
  save_files
  save_database
else
  save_database
  save_files
fi

sync .unfinished/* .unfinished
mv .unfinished "$name"
sync .

find . -mindepth 1 -maxdepth 1 ! -name "$name" -exec rm -r {} +

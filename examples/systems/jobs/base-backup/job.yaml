# A physical backup of PostgreSQL. The kit compares rows, so the restore starts a second server from the copy.
# Needs pg_basebackup, pg_ctl, pg_dump and psql on the PATH, all of the release of the server.
source: postgres
store: folder
keep: 2
backup: ./nightly.sh
list: ls "$BACKUP_DIR"
restore: ./restore.sh

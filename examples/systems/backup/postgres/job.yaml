# A job that dumps PostgreSQL into the folder $BACKUP_DIR. Put your own commands in their place.
# The kit starts a server, and sets PGHOST, PGPORT, PGUSER, PGPASSWORD and PGDATABASE.
source: postgres
store: folder                                    # without this line, the job gets an S3 bucket
keepDays: 7
consistent: true                                 # the dump has all tables as they were at one instant
backup: ./nightly.sh                             # dumps the database, and cleans up
list: ls "$BACKUP_DIR"                           # prints the id of each backup, one a line
restore: pg_restore -d "$PGDATABASE" "$BACKUP_DIR/$SNAPSHOT"    # loads into the emptied database
# If your script has fixed names or paths, give them:
# env: {PGDATABASE: shop, PGUSER: backup}
# paths: {/var/backups/shop: $BACKUP_DIR}

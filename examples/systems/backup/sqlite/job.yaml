# A job that saves the SQLite database $SOURCE into the folder $BACKUP_DIR. Put your own commands in their place.
# An application keeps the database open, so its latest rows are only in the write-ahead log.
source: sqlite
store: folder                                    # without this line, the job gets an S3 bucket
keepDays: 7
consistent: true                                 # the copy has all tables as they were at one instant
backup: ./nightly.sh                             # copies the database, and cleans up
list: ls "$BACKUP_DIR"                           # prints the id of each backup, one a line
restore: gunzip <"$BACKUP_DIR/$SNAPSHOT" >"$DESTINATION"
# If your script has fixed paths, name them:
# paths: {/var/lib/shop/shop.db: $SOURCE, /var/backups/shop: $BACKUP_DIR}

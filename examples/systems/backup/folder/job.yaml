# A job that saves $SOURCE into the folder $BACKUP_DIR. Put your own commands in their place.
store: folder
keep: 2
backup: ./nightly.sh                                        # saves $SOURCE, and cleans up
list: ls "$BACKUP_DIR"                                      # prints the id of each backup, one a line
restore: tar -xzmf "$BACKUP_DIR/$SNAPSHOT" -C "$DESTINATION"
# If your script has fixed paths, name them:
# paths: {/data: $SOURCE, /backup: $BACKUP_DIR}

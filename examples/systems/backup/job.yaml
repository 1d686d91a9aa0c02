# A backup job as three commands. Put your own in their place.
# They get $BUCKET, $AWS_ENDPOINT_URL, AWS' other variables and a scratch $HOME.
keep: 2
backup: ./nightly.sh     # saves $SOURCE, and cleans up
list: ./list.sh          # prints the id of each backup that it offers, one a line
restore: ./restore.sh    # restores $SNAPSHOT into $DESTINATION

# A job that dumps MySQL or MariaDB into the folder $BACKUP_DIR. Put your own commands in their place.
# The kit starts a server, writes ~/.my.cnf, and sets MYSQL_HOST, MYSQL_PORT, MYSQL_USER, MYSQL_PASSWORD and MYSQL_DATABASE.
source: mysql
store: folder                                    # without this line, the job gets an S3 bucket
keepDays: 7
consistent: true                                 # the dump has all tables as they were at one instant
backup: ./nightly.sh                             # dumps the database, and cleans up
list: ls "$BACKUP_DIR"                           # prints the id of each backup, one a line
restore: set -o pipefail; gunzip <"$BACKUP_DIR/$SNAPSHOT" | mysql "$MYSQL_DATABASE"    # loads into the emptied database
# If your script has fixed names or paths, give them:
# env: {MYSQL_DATABASE: shop, MYSQL_USER: backup, MYSQL_PASSWORD: secret}
# paths: {/var/backups/shop: $BACKUP_DIR}

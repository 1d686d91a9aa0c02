# MariaDB. As in the published image, a first start runs a temporary server with the user's options but without TCP.
# The application's account has rights on its own database alone, and root's password may be random.
case $1 in -*) set -- mariadbd "$@" ;; esac
[ "$1" = mariadbd ] || exec "$@"
leave_root /var/lib/mysql "$@"
[ ! -d /var/lib/mysql/mysql ] || exec "$@"

of_root=$(setting MARIADB_ROOT_PASSWORD MYSQL_ROOT_PASSWORD)
[ -z "$(setting MARIADB_RANDOM_ROOT_PASSWORD MYSQL_RANDOM_ROOT_PASSWORD)" ] || of_root=$(cat /proc/sys/kernel/random/uuid)
user=$(setting MARIADB_USER MYSQL_USER)
database=$(setting MARIADB_DATABASE MYSQL_DATABASE)
# To build the system tables at each first start would take seconds.
cp -a /usr/seed/. /var/lib/mysql

"$@" --skip-networking --skip-slave-start &
temporary=$!
until mariadb --user root --execute '' 2>/dev/null; do kill -0 "$temporary"; sleep 0.1; done
{
  echo "SET sql_log_bin = 0;
    ALTER USER root@localhost IDENTIFIED BY '$of_root';
    GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '$of_root' WITH GRANT OPTION;
    SET sql_log_bin = 1;"
  # These go into the binary log, and so wait for a semi-synchronous replica.
  [ -z "$database" ] || echo "CREATE DATABASE IF NOT EXISTS $database;"
  [ -z "$user" ] || echo "GRANT ALL ON $database.* TO $user@'%' IDENTIFIED BY '$(setting MARIADB_PASSWORD MYSQL_PASSWORD)';"
} | mariadb --user root
run_init_scripts mariadb --user root --password="$of_root" --database "$database"
kill "$temporary"
wait "$temporary"
exec "$@"

# PostgreSQL. As in the published image, a first start runs a temporary server with the user's options but without TCP,
# so a setting that waits for a standby holds up the creation of POSTGRES_DB for ever.
case $1 in -*) set -- postgres "$@" ;; esac
[ "$1" = postgres ] || exec "$@"

# From release 18 on, the volume is the folder above, and data at the older place would be passed over.
if [ "$PGDATA" = /var/lib/postgresql/18/docker ] && grep -q ' /var/lib/postgresql/data ' /proc/mounts; then
  cat >&2 <<END
Error: this release keeps its data below /var/lib/postgresql,
       but a volume is mounted at /var/lib/postgresql/data.

       The manual of the image says how to upgrade.
END
  exit 1
fi
mkdir -p "$PGDATA"
leave_root "$PGDATA" "$@"
[ ! -e "$PGDATA/PG_VERSION" ] || exec "$@"

user=$(setting POSTGRES_USER)
user=${user:-postgres}
database=$(setting POSTGRES_DB)
database=${database:-$user}
setting POSTGRES_PASSWORD >/tmp/password
initdb --username "$user" --pwfile /tmp/password --no-locale
echo "listen_addresses = '*'" >>"$PGDATA/postgresql.conf"
echo 'host all all all scram-sha-256' >>"$PGDATA/pg_hba.conf"

"$@" -c listen_addresses= &
temporary=$!
until pg_isready --quiet --username "$user" --dbname postgres; do kill -0 "$temporary"; sleep 0.1; done
[ "$database" = postgres ] || psql --username "$user" --dbname postgres --command "CREATE DATABASE \"$database\""
run_init_scripts psql --username "$user" --dbname "$database" --set ON_ERROR_STOP=1
kill -INT "$temporary"
wait "$temporary"
exec "$@"

#!/bin/sh
# Shows without the kit that DuckDB does not open again if it could not cut off a torn commit. Needs strace and a python3 with duckdb.
set -e
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
# It commits a row for each argument, and ends without a checkpoint, as at a kill.
cat >store.py <<'END'
import duckdb, os, sys
db = duckdb.connect('db')
db.execute('CREATE TABLE IF NOT EXISTS t (id text, value text)')
print('rows:', db.execute('SELECT id FROM t').fetchall(), flush=True)
for id in sys.argv[1:]:
    try:
        db.execute('INSERT INTO t VALUES (?, ?)', (id, 'x' * 5000))
        print('committed', id, flush=True)
    except duckdb.Error as error:
        print(error, flush=True)
os._exit(0)
END
python3 store.py a torn
# A power loss in the last commit would leave this.
truncate -s -2000 db.wal
strace -f -o /dev/null -e inject=ftruncate:error=EIO:when=1 python3 store.py b c
python3 store.py 2>&1 | tail -n 1

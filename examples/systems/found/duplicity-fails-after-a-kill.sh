#!/usr/bin/env bash
# Kills duplicity once it has stored its signatures, and runs it again. Needs only duplicity, and its Python as $PYTHON.
cd "$(mktemp -d)" || exit
trap 'rm -rf "$PWD"' EXIT
mkdir data && echo hello >data/file
backup=(--no-encryption --no-print-statistics --archive-dir cache data file://store)

# Like the backends for S3, this one then uploads by a copy.
"${PYTHON:-/usr/bin/python3}" - "$(command -v duplicity)" "${backup[@]}" <<'END'
import os, runpy, sys
from duplicity.backends.localbackend import LocalBackend
put = LocalBackend._put
def put_and_die(self, source, name):
    put(self, source, name)
    if b"signatures" in name:
        os.kill(os.getpid(), 9)
LocalBackend._put = put_and_die
del LocalBackend._move
sys.argv.pop(0)
runpy.run_path(sys.argv[0], run_name="__main__")
END

ls cache/* store
for night in 1 2 3; do
  duplicity "${backup[@]}" >log 2>&1
  echo "night $night: exit code $? $(grep 'assert ' log)"
done
rm -r cache
duplicity "${backup[@]}" >log 2>&1
echo "without the cache: exit code $?"

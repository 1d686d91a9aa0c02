#!/bin/sh
# Shows without the kit that a power loss during a checkpoint garbles committed rows of Kuzu.
# Needs root, mkfs, strace and a python3 with kuzu. usage: unshare --mount sh THIS-FILE ext4|xfs [kill-only]
set -e
work=$(realpath "$(mktemp -d)")
trap 'cd /; umount "$work/disk" 2>&- || :; rm -rf "$work"' EXIT
truncate -s 320M "$work/image" && "mkfs.$1" -q "$work/image" && mkdir "$work/disk"
mount -o loop "$work/image" "$work/disk" && cd "$work/disk"
cat >../store.py <<'END'
import kuzu, sys
connection = kuzu.Connection(kuzu.Database('db', buffer_pool_size=2**27))
connection.execute('CREATE NODE TABLE IF NOT EXISTS t (id STRING PRIMARY KEY, value STRING)')
value_of = lambda id: str(id).rjust(5000, 'x')
for id in sys.argv[1:]:
    connection.execute('CREATE (:t {id: $id, value: $value})', {'id': id, 'value': value_of(id)})
rows = connection.execute('MATCH (n:t) RETURN n.id, n.value')
print(sum(value == value_of(id) for id, value in rows), 'rows are right', flush=True)
END
python3 ../store.py $(seq 10) && sync -f .
# Closing makes a checkpoint. The process is killed just before that syncs the main file.
strace -f -o /dev/null -P "$work/disk/db" -e inject=fdatasync:error=EIO:signal=KILL python3 ../store.py $(seq 11 45) || :
[ "$2" != kill-only ] || sync -f .
# This shuts the file system down, and flushes nothing.
python3 -c "import fcntl, os, struct; fcntl.ioctl(os.open('.', os.O_RDONLY), 0x8004587D, struct.pack('I', 2))"
cd / && umount "$work/disk" && mount -o loop "$work/image" "$work/disk" && cd "$work/disk"
python3 ../store.py

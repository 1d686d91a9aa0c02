#!/bin/sh
# Shows without the kit that a power loss takes the latest commit of Tantivy.
# Needs root, mkfs and a python3 with tantivy. usage: unshare --mount sh THIS-FILE ext4|xfs [fixed]
set -e
work=$(mktemp -d)
trap 'cd /; umount "$work/disk" 2>&- || :; rm -rf "$work"' EXIT
truncate -s 320M "$work/image" && "mkfs.$1" -q "$work/image" && mkdir "$work/disk"
mount -o loop "$work/image" "$work/disk" && cd "$work/disk"
python3 - "$@" <<'END'
import fcntl, os, struct, sys, tantivy
schema = tantivy.SchemaBuilder().add_text_field('id', stored=True).build()
writer = tantivy.Index(schema, path='.').writer(num_threads=1)
for id in 'abc':
    writer.add_document(tantivy.Document(id=id))
    writer.commit()
folder = os.open('.', os.O_RDONLY)
if 'fixed' in sys.argv:  # The control: sync the folder after the commit.
    os.fsync(folder)
fcntl.ioctl(folder, 0x8004587D, struct.pack('I', 2))  # Shuts the file system down, and flushes nothing.
os._exit(0)
END
cd / && umount "$work/disk" && mount -o loop "$work/image" "$work/disk" && cd "$work/disk"
python3 -c "import tantivy; print(tantivy.Index.open('.').searcher().num_docs, 'of 3 committed documents')"

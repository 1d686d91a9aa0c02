#!/bin/sh
# Shows without the kit that H2 loses synced commits after one failed sync. Needs root, mkfs.ext4 and a JDK.
# The image of an ext4 lies on a tmpfs, which is full during one write.
# usage: unshare --mount sh THIS-FILE /ABSOLUTE/h2-2.4.240.jar [NUMBER-OF-THE-FAILING-WRITE]
set -e
work=$(mktemp -d) failing=${2:-21}
mount -t tmpfs -o size=48m none "$work"
trap 'cd /; umount -l "$work"; rmdir "$work"' EXIT
javac -d "$work" "$(dirname "$0")/h2/Store.java"
cd "$work" && mkdir disk && mkfifo ids answers
export DATA="$work/disk" CLASSPATH="$1:$work"
head -c 32M /dev/zero >image
mkfs.ext4 -q -b 4096 -E nodiscard,lazy_itable_init=0,lazy_journal_init=1 image
fallocate -l 32M image && mount -o loop image disk && fstrim disk

java Store write <ids >answers &
exec 3>ids 4<answers
for number in $(seq 10 $((failing + 6))); do
  [ "$number" != "$failing" ] || cat /dev/zero >filler 2>/dev/null || :
  echo "w$number $(printf '%02400d' "$number")" >&3
  read -r answer <&4 && echo "answer: $answer"
  rm -f filler
done
kill -9 $! && wait $! 2>/dev/null || :
# Unmounting drops the pages that the failed sync has left in the cache.
umount disk && mount -o loop image disk
echo "held:" $(java Store read | cut -d ' ' -f 1)

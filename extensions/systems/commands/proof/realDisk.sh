# Searches for the failure on a loop disk.
for program in strace xfs_io "mkfs.$file_system"; do
  command -v $program >/dev/null || { echo "This needs $program (from strace, xfsprogs or e2fsprogs)." >&2; exit 2; }
done
find_program "$@"
mkdir "$work/disk" "$work/backing"
export DATA="$work/disk/store"
image=$work/backing/image
new_lines 1 14 >"$work/lines"
lines() { sed -n "$1,$2p" "$work/lines"; }

# usage: new_disk SIZE
new_disk() {
  umount "$work/disk" 2>/dev/null
  rm -f "$image"
  truncate -s "$1" "$image"
  if [ "$file_system" = xfs ]; then mkfs.xfs -q "$image"; else mkfs.ext4 -q -b 4096 -m 0 -E nodiscard "$image"; fi
  mount -o loop "$image" "$work/disk" && mkdir "$DATA" || exit 2
  : >"$work/answers"
  set_up >/dev/null 2>&1
}

# An earlier run of the program leaves some ids, and all of them reach the disk.
first_life() {
  [ "$moment" = first-start ] || lines 1 8 | store >"$work/answers" 2>/dev/null
  sync -f "$DATA"
}

second_life() {
  if [ "$moment" = compaction ]; then run "$compact_command" </dev/null >/dev/null; else lines 9 11 | store; fi
}

# The file system stops at once, and drops all that it has not written.
cut_power() {
  xfs_io -x -c shutdown "$work/disk"
  umount "$work/disk"
  mount -o loop "$image" "$work/disk" || exit 2
}

# A sync by any other program commits the journal, and with it new names and lengths.
commit_journal() { xfs_io -f -c 'pwrite -q 0 1' -c fsync "$work/disk/other"; }

# Ends the script if the read shows the finding. usage: check WHAT_HAPPENED
check() {
  attempts=$((attempts + 1))
  grep -ax 'w[0-9]*' "$work/answers" >"$work/acknowledged"
  judge "$work/acknowledged" "$work/lines" /dev/null >"$work/verdict"
  grep -q "^$symptom:" "$work/verdict" || return 0
  echo "On a real $file_system disk, $1."
  echo "acknowledged: $(tr '\n' ' ' <"$work/acknowledged")"
  cat "$work/verdict"
  exit 1
}

# Prints the calls that change or sync the folder, each with its number among those of its name in its thread.
list_calls() {
  new_disk 320M
  first_life
  calls='/^(p?write|f(data)?sync|msync|rename|unlink|link|ftruncate|fallocate)'
  (tracer="strace -f -y -o $work/trace -e trace=$calls" && second_life) >/dev/null 2>&1
  awk -v folder="$DATA" '$2 ~ /^[a-z0-9]+\(/ {
    call = $2; sub(/\(.*/, "", call); nth = ++seen[$1 " " call]
    if ((index($0, folder) || call == "msync") && !told[call " " nth]++) print call ":" nth
  }' "$work/trace" | tail -n 60
}

# usage: kill_at CALL:NUMBER
kill_at() {
  new_disk 320M
  first_life
  rm -rf "$work/before" && cp -a "$DATA" "$work/before"
  (tracer="strace -f -o /dev/null -e trace=${1%:*} -e inject=${1%:*}:signal=KILL:when=${1#*:}" && second_life) \
    >>"$work/answers" 2>/dev/null
  killed="the program was killed at its ${1%:*} number ${1#*:}"
}

# Prints the offset and the file of each page that the second run has changed.
changed_pages() {
  (cd "$DATA" && find . -type f | sort) | while read -r file; do
    cp --sparse=always "$work/before/$file" "$work/old" 2>/dev/null || : >"$work/old"
    truncate -r "$DATA/$file" "$work/old"
    cmp -l "$work/old" "$DATA/$file" | awk '{ print int(($1 - 1) / 4096) * 4096 }' | uniq | sed "s|\$| ${file#./}|"
  done
}

try_kills() {
  for call in $(list_calls); do kill_at "$call" && check "$killed"; done
}

try_power_losses() {
  points=$(list_calls)
  for call in $points; do
    kill_at "$call" && cut_power && check "$killed, and the power was cut"
    kill_at "$call" && commit_journal && cut_power && check "$killed, another file was synced, and the power was cut"
  done
  # The kernel writes pages back in any order. Here the script chooses which: that shows a possibility, not a likelihood.
  for call in $(echo "$points" | grep sync) $(echo "$points" | tail -n 1); do
    for nth in $(seq 1 40); do
      kill_at "$call"
      changed_pages >"$work/pages"
      page=$(sed -n "${nth}p" "$work/pages")
      [ -n "$page" ] || break
      sed "${nth}d" "$work/pages" | while read -r offset file; do
        xfs_io -c "sync_range -w $offset 4096" -c "sync_range -a $offset 4096" "$DATA/$file"
      done
      commit_journal && cut_power
      check "$killed, all pages but the one at byte ${page%% *} of ${page#* } were written back, and the power was cut"
    done
  done
}

# Sends one id to a writer that stays open, and waits a while for its answer.
send() {
  answers=$(wc -l <"$work/answers")
  lines "$1" "$1"
  for _ in $(seq 50); do [ "$(wc -l <"$work/answers")" -gt "$answers" ] && break || sleep 0.1; done
}

# A filler takes all room during one write. usage: write_while_full FILLER NUMBER LATER_WRITES cut|end
write_while_full() {
  {
    for number in $(seq 9 $(($2 - 1))); do send "$number"; done
    sync -f "$DATA"
    [ "$way" != failed-sync ] || fallocate --dig-holes "$image"
    for size in 1M 4096 4096; do dd if=/dev/zero bs=$size >>"$1" 2>/dev/null; sync -f "$1"; done
    send "$2"
    rm "$1"
    for number in $(seq $(($2 + 1)) $(($2 + $3))); do send "$number"; done
    [ "$4" = end ] || xfs_io -x -c shutdown "$work/disk"
  } | store >>"$work/answers" 2>/dev/null
  [ "$4" = end ] || cut_power 2>/dev/null
}

try_full_disks() {
  for ending in end cut; do
    for number in 10 11 9; do
      new_disk 64M && first_life && write_while_full "$work/disk/filler" $number 3 $ending
      check "the disk was full during the write of w$number$([ $ending = end ] || echo ', and later the power was cut')"
    done
  done
}

# The disk is thin, as a virtual one often is. When the space behind it runs out, a sync really fails.
try_failed_syncs() {
  mount -t tmpfs -o size=96M backing "$work/backing" || exit 2
  for later in 3 0 1; do
    for number in 10 11 9; do
      new_disk 64M
      # The journal gets its space now, so that only the data of files fails.
      umount "$work/disk" && head -c 64M /dev/zero | tr '\0' x >"$image"
      mkfs.ext4 -q -F -b 4096 -E nodiscard,lazy_journal_init=1 "$image"
      mount -o loop "$image" "$work/disk" && mkdir "$DATA" || exit 2
      cat /dev/zero >"$work/disk/zeros" 2>/dev/null
      sync -f "$DATA" && rm "$work/disk/zeros"
      set_up >/dev/null 2>&1
      first_life && write_while_full "$work/backing/filler" $number $later cut
      check "the disk failed to store the write of w$number, $later more ids were sent, and the power was cut"
    done
  done
}

attempts=0
case $way in
  kill) try_kills ;;
  power-loss) try_power_losses ;;
  full-disk) try_full_disks ;;
  failed-sync) try_failed_syncs ;;
esac
echo "None of $attempts attempts on a real $file_system disk showed the failure. It may need more data, or another order of writes."

# Reads a copy of the kept state.
trap 'rm -rf "$work" "$made"' EXIT
trap 'exit 130' INT TERM HUP
made=
if [ -e "$here/withheld.txt" ]; then
  echo 'The state is not as the crash left it, since it held secrets. Ask for a finding from a test without them.' >&2
  cat "$here/withheld.txt" >&2
  exit 2
fi
find_program "$@"

# Under a wrong key, any state looks damaged.
if [ -d "$here/sound" ]; then
  export DATA="$work/sound"
  cp -a "$here/sound/store" "$DATA" || exit 2
  judge "$here/sound/written.txt" "$here/sound/written.txt" /dev/null >"$work/verdict"
  if [ -s "$work/verdict" ]; then
    cat "$work/verdict" >&2
    echo 'The commands cannot even read the undamaged store in sound/. Check what you have supplied, such as a key.' >&2
    exit 2
  fi
fi

# The copy gets the path that the folder had, since its files may name that path.
if mkdir "$(dirname "$first_data")" 2>/dev/null; then made=$(dirname "$first_data"); fi
export DATA="${made:-$work}/store"
cp -a "$here/store" "$DATA" || exit 2

if [ "$symptom" = unwritable ]; then
  # The program gets a second try, as it does for a read.
  for number in 9999998 9999999; do
    new_lines $number $number | store 2>"$work/errors" | tee "$work/answers" | grep -qx w$number &&
      { echo 'The store takes a write. The failure does not show.'; exit 0; }
  done
  echo 'unwritable: no write was acknowledged, also at a second try'
  cat "$work/answers" "$work/errors" | head -n 20 | cut -c 1-300
  exit 1
fi

judge "$here/acknowledged.txt" "$here/written.txt" "$here/invented.txt" "$here/keys.txt" >"$work/verdict"
[ -s "$work/verdict" ] || { echo 'The read has every acknowledged id. The failure does not show.'; exit 0; }
cat "$work/verdict"
grep -q "^$symptom:" "$work/verdict" && exit 1
echo "This is another failure than the one that was found, which was: $symptom." >&2
exit 2

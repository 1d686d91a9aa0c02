# Reads a copy of the kept state.
trap 'rm -rf "$work" "$made"' EXIT
trap 'exit 130' INT TERM
made=
find_program "$@"

# The copy gets the path that the folder had, since its files may name that path.
if mkdir "$(dirname "$first_data")" 2>/dev/null; then made=$(dirname "$first_data"); fi
export DATA="${made:-$work}/store"
cp -a "$here/store" "$DATA" || exit 2

judge "$here/acknowledged.txt" "$here/written.txt" "$here/invented.txt" >"$work/verdict"
[ -s "$work/verdict" ] || { echo 'The read has every acknowledged id. The failure does not show.'; exit 0; }
cat "$work/verdict"
exit 1

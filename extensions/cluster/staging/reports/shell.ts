/** The parts of bash that a script of a bug report is made of. */

/** Stands around what the shell is to expand within a text. The kit's formats allow it in no name or value. */
const MARK = '\u0000';

/** Marks a variable or a call of the script's own, for {@link word}. */
export function expanded(expression: string): string {
  return `${MARK}${expression}${MARK}`;
}

/** One word for the shell, in which nothing is expanded but what was marked. */
export function word(text: string): string {
  const parts = text
    .split(MARK)
    .map((part, nth) => (nth % 2 === 1 ? `"${part}"` : `'${part.replaceAll("'", `'\\''`)}'`));
  return parts.filter((part) => part !== "''").join('') || "''";
}

/** Whether a value could pass for such a mark. */
export function hasMark(value: unknown): boolean {
  return JSON.stringify(value).includes(JSON.stringify(MARK).slice(1, -1));
}

/** The database of a script. */
export const DATABASE = 'd1';

/** Each may call those before it. */
const functions: Readonly<Record<string, string>> = {
  sql: `{ mysql -h "$FE" -P 9030 -u root --batch --init-command='SET insert_timeout = 15' "\${@:2}" -e "$1"; }`,
  columns: String.raw`{ sql "$1" | awk -F'\t' -v names="$2" 'NR == 1 { for (i = 1; i <= NF; i++) at[$i] = i; n = split(names, name, " "); next }
  { for (i = 1; i <= n; i++) printf "%s%s", $at[name[i]], i < n ? " " : "\n" }'; }`,
  txn: String.raw`{ curl -sS --location-trusted -u root: -H Expect:100-continue -H db:${DATABASE} -H "table:$2" -H "label:$3" "${'$'}{@:4}" \
  "http://$FE:8030/api/transaction/$1" | tr -s ' \n' ' ' | cut -c 1-400; }`,
  on_host: '{ $RSH "$1" "cd $STARROCKS && $2"; }',
  id_of: `{ columns 'SHOW BACKENDS' 'IP BackendId' | awk -v host="$1" '$1 == host { print $2 }'; }`,
  replicas_of: `{ columns "SHOW TABLET FROM ${DATABASE}.$1" "TabletId ReplicaId $2" | sort -k 1,1n -k 2,2n; }`,
  tablet_id: `{ replicas_of "$1" | cut -d ' ' -f 1 | uniq | sed -n "$2p"; }`,
  host_of_replica: `{ columns 'SHOW BACKENDS' 'BackendId IP' | sed -n "s/^$(replicas_of "$1" BackendId | sed -n "$2s/.* //p") //p"; }`,
  empty_host_except: `{ columns 'SHOW BACKENDS' 'TabletNum IP' | sort -n | awk -v named=" $* " '!index(named, " " $2 " ") { print $2; exit }'; }`,
  versions_of: `{ replicas_of "$1" 'State Version' | cut -d ' ' -f 3- | sed 's/CLONE.*/CLONE/' | LC_ALL=C sort | paste -s -d ,; }`,
  living_backends: `{ columns 'SHOW BACKENDS' Alive | grep -c true; }`,
  shown_dead: `{ columns 'SHOW BACKENDS' 'IP Alive' | grep -c -x "$1 false"; }`,
  wait_for: `{ while [ $SECONDS -lt $LIMIT ]; do [ "$("\${@:2}" 2>/dev/null)" = "$1" ] && return; sleep 0.5; done
  echo "the situation did not arise: \${*:2} is $("\${@:2}"), not $1"; exit 2; }`,
  bug_shows: '{ echo "BUG: $1"; exit 1; }',
};

/** The definitions of the functions that these lines call. */
export function functionsFor(lines: readonly string[]): readonly string[] {
  const needed: string[] = [];
  for (const [name, body] of Object.entries(functions).toReversed())
    if ([...lines, ...needed].some((line) => new RegExp(`\\b${name}\\b`).test(line)))
      needed.unshift(`${name}() ${body}`);
  return needed;
}

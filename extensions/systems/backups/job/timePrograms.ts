/**
 * Installs shell scripts that stand in for `date`, `stat` and `find` on a backup job's PATH, so that the job sees the
 * kit's simulated clock. Each script finds the real program in `$real`, and the seconds by which that clock is ahead in
 * `$TABLETPROOF_OFFSET`.
 */

import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { quote } from 'shell-quote';
import { locate } from '../../../host/processes/guard.ts';
import type { Workplace } from './fence/workplace.ts';

/** A `date` that calls GNU's. That refuses a second date or time, which tells a relative `--date` from an absolute one. */
export const DATE = `moved="$TABLETPROOF_OFFSET seconds" given= last=
for word; do
  case $word in -r* | -ur* | -f* | --reference* | --file*) exec "$real" "$@" ;; esac
done
for word; do
  shift
  case $last in -d | -[uR]d | -[uR][uR]d | --date) given=$word last=; continue ;; esac
  last=$word
  case $word in
    -d | --date) ;;
    -[uR]d | -[uR][uR]d) set -- "$@" "\${word%d}" ;;
    --date=*) given=\${word#*=} ;;
    -d*) given=\${word#-d} ;;
    *) set -- "$@" "$word" ;;
  esac
done
[ -n "$given" ] || exec "$real" -d "$moved" "$@"
now=$("$real" -u -d "$moved" '+%F %T')
# GNU date ignores a weekday beside a date, so a weekday that stands without a date is resolved here.
case $given in *[Ss][AaUu]* | *[Mm][Oo][Nn]* | *[Tt][HhUu]* | *[Ww][Ee]* | *[Ff][Rr]*)
  pattern='((last|this|next|first|third|fourth|[0-9])[ -]+)?(sun|mon|tues?|wed(nes)?|thu(rs?)?|fri|sat(ur)?)(day)?'
  phrase=$(printf ' %s ' "$given" | grep -oiE " $pattern[ ,]" | tr -d ,)
  if [ -n "$phrase" ] && "$real" -d "$given \${now% *}" >/dev/null 2>&1; then
    name=$(printf %s "\${phrase% }" | sed 's/.*[ -]//')
    ahead=$(( ($("$real" -d "$name" +%w) - $("$real" -d "$moved" +%w) + 7) % 7 ))
    case $(printf %s "$phrase" | tr A-Z a-z) in
      *last*) nth=-1 ;; *next* | *first*) nth=1 ;; *third*) nth=3 ;; *fourth*) nth=4 ;;
      *[0-9]*) nth=$(printf %s "$phrase" | tr -dc 0-9) ;; *) nth=0 ;;
    esac
    day=$("$real" -d "$("$real" -d "$moved" +%F) $(( ahead + 7 * (nth - (nth > 0 && ahead > 0)) )) days" +%F)
    exec "$real" -d "$day $(printf ' %s ' "$given" | sed "s/\${phrase% },*/ /")" "$@"
  fi
esac
"$real" -d "$given $now UTC" "$@" 2>/dev/null || "$real" -d "$given \${now% *}" "$@" 2>/dev/null || exec "$real" -d "$given" "$@"
`;

/*
 * The files in a folder of backups have their ages by the real clock, which suits `find -mtime` and every program that
 * asks the system for the time. The following scripts translate where a job compares a file's time with its `date`.
 */

/** Tells the time of a file by the job's clock. A file that has the time of its source has such a time already. */
const MOVED_TIME = `limit=$(( $("$date" +%s) + 86400 ))
moved_time() { echo $(( $1 > limit ? $1 : $1 + TABLETPROOF_OFFSET )); }
`;

/** For `date -r FILE`. */
const DATE_OF_FILE = `case $1 in -r | -ur)
  ${MOVED_TIME}  seconds=$("$real" -r "$2" +%s) || exit
  [ "$1" = -r ] && utc= || utc=-u
  shift 2; exec "$real" $utc -d "@$(moved_time "$seconds")" "$@"
esac
`;

/** For the formats %Y and %Z. The time of a file's last change cannot be set, so that of its content stands for it. */
const STAT = String.raw`case "$*" in *%Y* | *%Z*) ;; *) exec "$real" "$@" ;; esac
${MOVED_TIME}for word; do shift; set -- "$@" "$(printf %s "$word" | sed 's/%[YZ]/<time %Y>/g')"; done
told=$("$real" "$@"); status=$?
[ -z "$told" ] || printf '%s\n' "$told" | while IFS= read -r line; do
  while seconds=$(expr "x$line" : '.*<time \([0-9]*\)>'); do
    line=$(printf %s "$line" | sed "s/<time $seconds>/$(moved_time "$seconds")/g")
  done
  printf '%s\n' "$line"
done
exit $status
`;

/** For `-ctime`, `-cmin`, and `-newermt` with a date from the job's clock. */
const FIND = `case "$*" in *-ctime* | *-cmin* | *-newer?t*) ;; *) exec "$real" "$@" ;; esac
${MOVED_TIME}last=
for word; do
  shift
  case $last:$word in
    *:-ctime) word=-mtime ;;
    *:-cmin) word=-mmin ;;
    -newer[mc]t:*)
      seconds=$("$date" -d "$word" +%s) || exit
      [ "$seconds" -le "$limit" ] || word=@$(( seconds - TABLETPROOF_OFFSET )) ;;
    *:-newerct) word=-newermt ;;
  esac
  last=$word; set -- "$@" "$word"
done
exec "$real" "$@"
`;

/**
 * Writes the scripts into the folder that comes first on the job's PATH.
 * @param storesFiles adds those that translate the times of files.
 */
export async function installTimePrograms(place: Workplace, storesFiles: boolean): Promise<void> {
  const bodies = storesFiles ? { date: DATE_OF_FILE + DATE, stat: STAT, find: FIND } : { date: DATE };
  const { overlay } = place;
  const realOf = (name: string): string => (overlay ? join(place.folder('programs'), name) : locate(name));
  for (const [name, body] of Object.entries(bodies)) {
    if (overlay) copyFileSync(locate(name), realOf(name));
    writeFileSync(join(place.folder('bin'), name), scriptOf(body, realOf(name), realOf('date')), { mode: 0o755 });
  }
  // Scripts for cron often set a PATH of their own, or call `/bin/date`.
  const replacements = Object.keys(bodies).flatMap((name) =>
    ['/bin', '/usr/bin'].map((folder) => ({ path: join(folder, name), by: join(place.folder('bin'), name) })),
  );
  await overlay?.replace(replacements);
}

/** A whole script, given the paths of the program that it stands for and of the real `date`. */
export function scriptOf(body: string, real: string, date: string): string {
  return `#!/bin/sh\nreal=${quote([real])} date=${quote([date])}\n: "\${TABLETPROOF_OFFSET:=0}"\n${body}`;
}

/**
 * Makes the program `date` tell a later day in each run of a backup job. A job that names its backups by the day would
 * otherwise overwrite the last one at each of the kit's runs.
 */

import { execute } from '../../../host/containers/exec.ts';
import type { Stack } from '../stack.ts';
import { PROGRAMS } from './layout.ts';

const DAY_SECONDS = 86_400;
const FRIDAY = 5;
/** It keeps its name, by which BusyBox knows what to do. */
const MOVED = '/.tabletproof-real/date';

/**
 * Seconds since 1970, and dates that are computed, stay real, since they are compared with the times of files. No
 * backup thus looks older than it is.
 */
const DATE = `#!/bin/sh
for word; do case $word in -d* | -ud* | -r* | -f* | -s* | --date* | --ref* | --file* | --set* | *%s*) exec "$real" "$@" ;; esac; done
exec "$real" -d "@$(($("$real" +%s) + seconds))" "$@"`;

/** Begins the script of a run, which needs `variablesFor`. */
export const WITH_DATE = `real=${MOVED}
  [ -e $real ] || real=$(command -v date)
  printf '#!/bin/sh\\nreal=%s seconds=%s\\n%s\\n' "$real" "$KIT_SECONDS" "$KIT_DATE" >${PROGRAMS}/date
  chmod +x ${PROGRAMS}/date
  PATH=${PROGRAMS}:$PATH`;

/**
 * How many days ahead of the real clock the day before the first run is. That run falls on a Saturday, 30 December, so
 * that the next two nights cross the ends of a week, a month and a year.
 */
export function daysToStart(nowMs = Date.now()): number {
  const today = Math.floor(nowMs / (1000 * DAY_SECONDS));
  for (let year = new Date(nowMs).getUTCFullYear() + 1; ; year += 1) {
    const eve = new Date(Date.UTC(year, 11, 29));
    if (eve.getUTCDay() === FRIDAY) return eve.getTime() / (1000 * DAY_SECONDS) - today;
  }
}

/** The variables of a run that is so many days ahead. */
export const variablesFor = (days: number) => ({ KIT_DATE: DATE, KIT_SECONDS: `${days * DAY_SECONDS}` });

const DIVERT = `path=$(command -v date)
  mkdir \${1%/*}
  if [ -L "$path" ]; then ln -s "$(readlink -f "$path")" $1; else cp -p "$path" $1; fi
  printf '#!/bin/sh\\n[ -z "$KIT_SECONDS" ] || exec %s "$@"\\nexec %s "$@"\\n' ${PROGRAMS}/date $1 >"$path.new"
  chmod 755 "$path.new"
  mv -f "$path.new" "$path"`;

/**
 * Many scripts set a PATH of their own, or call /bin/date, so the container's own `date` is made to lead to the kit's
 * during a run. That fails in a container that is read-only, where the PATH alone must do.
 */
export async function divertDate(stack: Pick<Stack, 'containerOf'>, service: string): Promise<void> {
  await execute(await stack.containerOf(service), { command: ['sh', '-ec', DIVERT, 'sh', MOVED], user: '0' });
}

/** The time as a job sees it. Runs follow each other within a second, while the job expects a night between them. */

export const DAY_MS = 86_400_000;

/** Moves `date`, $NOW and the times of objects. A program that asks the operating system still gets the real time. */
export class JobClock {
  /** How many days have passed. They are counted even if the clock is not moved. */
  day = 0;
  offsetMs = 0;
  /** The last time that more than a night passed. */
  #gap = { atMs: 0, offsetMs: 0 };
  /** The year ends within the first nights, which shows dates that are sorted wrongly. */
  readonly #firstMs = Date.UTC(new Date().getUTCFullYear() + 1, 11, 24, 2);

  constructor(readonly isMoved: boolean) {
    this.advance(0);
  }

  get nowMs(): number {
    return Date.now() + this.offsetMs;
  }

  /** Each night begins a few seconds later than the last, so that the time of day differs too. */
  advance(days: number): void {
    this.day += days;
    if (!this.isMoved) return;
    this.offsetMs = 1000 * Math.round((this.#firstMs + this.day * (DAY_MS + 5000) - Date.now()) / 1000);
    if (days > 1) this.#gap = { atMs: this.nowMs, offsetMs: this.offsetMs };
  }

  /** Gives a run that starts beside another a time of its own. */
  tick(): void {
    if (this.isMoved) this.offsetMs += 2000;
  }

  /** The time that the store tells for an object. One from before a gap has its age even by the real clock. */
  shown(writtenMs: number): Date {
    return new Date(writtenMs < this.#gap.atMs ? writtenMs - this.#gap.offsetMs : writtenMs);
  }
}

/** Whether a name has today's real date or the real time in whole seconds, so that two runs in one second would share it. */
export function hasRealTime(name: string, nowMs = Date.now()): boolean {
  const today = new Date(nowMs).toISOString().slice(2, 10).replaceAll('-', '\\D?');
  const seconds = name.match(/(?<!\d)\d{10}(?!\d)/g) ?? [];
  return new RegExp(today).test(name) || seconds.some((each) => Math.abs(1000 * Number(each) - nowMs) < DAY_MS);
}

/** A `date` that calls GNU's. That refuses a second date or time, which tells a relative `--date` from an absolute one. */
export const DATE_SCRIPT = `#!/bin/sh
real=$TABLETPROOF_DATE moved="$TABLETPROOF_OFFSET seconds" given= last=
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

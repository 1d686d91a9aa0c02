import type { Cell, Reply } from '../protocol/index.ts';
import type { Statement } from '../sql/index.ts';

/** Two names mean something else in StarRocks than everywhere else. */
const aliases: Readonly<Record<string, string>> = { CST: 'Asia/Shanghai', PRC: 'Asia/Shanghai' };

const MINUTE_MS = 60_000;
const WESTMOST_MINUTES = -12 * 60;
const EASTMOST_MINUTES = 14 * 60;

/** Whether a session may have this time zone: an offset such as `+08:00`, or a name. */
export function isTimeZone(zone: string): boolean {
  const minutes = offsetOf(zone);
  if (minutes !== undefined) return minutes >= WESTMOST_MINUTES && minutes <= EASTMOST_MINUTES;
  try {
    return formatFor(zone) !== undefined;
  } catch {
    return false;
  }
}

/** A moment as `yyyy-MM-dd HH:mm:ss`, given so in UTC. */
export function inZone(moment: string, zone: string): string {
  const date = new Date(`${moment.replace(' ', 'T')}Z`);
  const minutes = offsetOf(zone);
  if (minutes === undefined) return formatFor(zone).format(date);
  return new Date(date.getTime() + minutes * MINUTE_MS).toISOString().slice(0, 19).replace('T', ' ');
}

/** What a release shows of its own moments, it shows in the time zone of the session; what tables hold stays as it is. */
export function replyInZone(reply: Reply, statement: Statement, zone: string): Reply {
  if (reply.kind !== 'rows' || !showsMoments(statement) || offsetOf(zone) === 0 || zone === 'UTC') return reply;
  const shown = (cell: Cell): Cell =>
    typeof cell === 'string' && /^\d{4}-\d\d-\d\d \d\d:\d\d:\d\d$/.test(cell) ? inZone(cell, zone) : cell;
  return { ...reply, rows: reply.rows.map((row) => row.map(shown)) };
}

function showsMoments(statement: Statement): boolean {
  if (statement.kind === 'select') return statement.from?.table.database?.toLowerCase() === 'information_schema';
  return statement.kind.startsWith('show') || statement.kind.startsWith('adminShow');
}

/** Minutes east of Greenwich; undefined for a name. */
function offsetOf(zone: string): number | undefined {
  const [, sign, hours, minutes] = /^([+-]?)(\d{1,2}):(\d{2})$/.exec(zone) ?? [];
  if (hours === undefined) return undefined;
  return (sign === '-' ? -1 : 1) * (Number(hours) * 60 + Number(minutes));
}

const formats = new Map<string, Intl.DateTimeFormat>();

/** Throws a RangeError for an unknown name. Swedes write moments as databases do. */
function formatFor(zone: string): Intl.DateTimeFormat {
  const known = formats.get(zone);
  if (known !== undefined) return known;
  const timeZone = aliases[zone] ?? zone;
  const format = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'medium' });
  formats.set(zone, format);
  return format;
}

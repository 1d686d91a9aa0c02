import type { LinesWithReason, RunResult } from '../engine/index.ts';
import { counted } from './text.ts';

/** So many places are named for one reason, unless all are asked for. `report.json` always has all. */
const PLACES_TOLD = 12;

/** How much of a recorded session was read and judged, and where and why the rest was not. Nothing for other targets. */
export function sessionLines({ session }: Pick<RunResult, 'session'>, tellsAll = false): readonly string[] {
  if (session === undefined) return [];
  const told = (what: string, groups: readonly LinesWithReason[]): readonly string[] =>
    groups.map(({ reason, lines }) => `${what}, ${placesText(lines, tellsAll)}: ${reason}`);
  return [
    `read ${counted(session.answers, 'answer')} in ${counted(session.lines, 'line')}, checked ${session.judged}`,
    ...told('warning: checked in part', session.judgedInPart),
    ...told('warning: not checked', session.notJudged),
    ...told('not read', session.notRead),
  ];
}

const explainHint = 'To learn why the cluster is stuck, give the same file to `tabletproof explain`.';

/** What a session can say of the properties that have not failed. */
export function sessionOutcome({ properties, verdict }: RunResult): readonly string[] {
  const passed = properties.filter((property) => property.verdict === 'pass').map(({ id }) => id);
  return [
    ...(passed.length === 0 ? [] : [`no violation of ${passed.join(', ')}`]),
    ...(verdict === 'unknown' ? ['A session can show violations, but it cannot certify a system.'] : []),
    explainHint,
  ];
}

/** For example `lines 1-3, 9`. */
function placesText(lines: readonly number[], tellsAll: boolean): string {
  const ranges: [from: number, to: number][] = [];
  for (const line of lines) {
    const last = ranges.at(-1);
    if (last !== undefined && line <= last[1] + 1) last[1] = line;
    else ranges.push([line, line]);
  }
  const told = tellsAll ? ranges : ranges.slice(0, PLACES_TOLD);
  const places = told.map(([from, to]) => (from === to ? `${from}` : `${from}-${to}`)).join(', ');
  const more = ranges.length > told.length ? ` and ${ranges.length - told.length} more places (see --verbose)` : '';
  return `${/\D/.test(places) ? 'lines' : 'line'} ${places}${more}`;
}

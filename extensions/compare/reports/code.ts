import { posix } from 'node:path';
import { grouped } from '../../../model/util/lists.ts';
import { counted, plain } from '../../../reports/text.ts';
import type { CodeChange, MethodCoverage } from '../index.ts';

/** So many of each list are named. The file `comparison.json` has all. */
const MOST_NAMED = 12;
const WIDEST_GAP = 4;

/** How much of the changed code has run, to stand beside "no change" or "not checked". */
export function codeShare(code: CodeChange): string {
  const { methods, otherFiles, byMethod = [] } = code;
  const { lines, ran } = lineCounts(code);
  if (lines > 0 && ran === 0) {
    const unmeasured =
      otherFiles.length > 0 ? `, and ${counted(otherFiles.length, 'changed file')} went unmeasured` : '';
    return `${lines === 1 ? 'the changed line' : `the ${lines} changed lines`} ran in no scenario${unmeasured}`;
  }
  const untaken = byMethod.flatMap((each) => each.untaken).length;
  const doubts = [
    ...(untaken > 0 ? [`${counted(untaken, 'edited or deleted condition')} never went both ways`] : []),
    ...(otherFiles.length > 0 ? [`${counted(otherFiles.length, 'changed file')} went unmeasured`] : []),
  ];
  const but = doubts.length === 0 ? '' : `, but ${doubts.join(' and ')}`;
  if (lines > 0) return `${ran} of ${counted(lines, 'changed line')} ran${but}`;
  return methods.length + otherFiles.length === 0 ? 'no method differs' : 'the changed code is not measured';
}

/** As in a diff, old and new lines both count. */
function lineCounts({ lines, neverRan, byMethod = [] }: CodeChange): { lines: number; ran: number } {
  const old = byMethod.filter(({ side }) => side === 'base');
  const count = (linesOf: (method: MethodCoverage) => readonly number[]): number =>
    new Set(old.flatMap((each) => linesOf(each).map((line) => `${each.file}:${line}`))).size;
  return {
    lines: lines + count((each) => each.lines),
    ran: lines - neverRan.length + count((each) => each.lines.filter((line) => !each.neverRan.includes(line))),
  };
}

/** Where the code of two builds differs, and what of that has not run. */
export function codeLines(code: CodeChange): string[] {
  return [
    ...listed('changed code', code.methods),
    ...(code.byMethod === undefined ? byLine(code) : byMethod(code.byMethod)),
    ...listed('other files that differ, and are not measured', code.otherFiles),
  ];
}

/** All that a comparison of an earlier release knows. */
function byLine({ lines, neverRan, partlyRan }: CodeChange): string[] {
  return [
    ...listed(`${neverRan.length} of ${counted(lines, 'changed line')} ran in no scenario`, neverRan),
    ...listed('changed lines with a branch that was never taken', partlyRan),
  ];
}

function byMethod(all: readonly MethodCoverage[]): string[] {
  const groups = [...grouped(all, ({ method }) => method)];
  const isUnrun = (sides: readonly MethodCoverage[]): boolean =>
    sides.every(({ lines, neverRan }) => neverRan.length === lines.length);
  const unrun = (isAtStart: boolean): string[] =>
    groups.flatMap(([name, sides]) => (isUnrun(sides) && sides.some(isOfStart) === isAtStart ? name : []));
  const gaps = groups.flatMap(([name, sides]) => {
    const own = isUnrun(sides) ? [] : sides.flatMap(gapsOf);
    return own.length === 0 ? [] : `${plain(name)}: ${own.join('; ')}`;
  });
  return [
    ...gaps.slice(0, MOST_NAMED),
    ...(gaps.length > MOST_NAMED
      ? [`comparison.json has ${counted(gaps.length - MOST_NAMED, 'more such method')}`]
      : []),
    ...listed('no changed line ran in', unrun(false)),
    ...listed('ran at most while the frontend started', unrun(true)),
  ];
}

/** The managers of a frontend are built by a static initialiser, in which no probe counts. */
function isOfStart({ method, atStart }: MethodCoverage): boolean {
  return atStart.length > 0 || method.endsWith('.<init>');
}

function gapsOf({ side, lines, neverRan, atStart, untaken }: MethodCoverage): string[] {
  const describeLines = (some: readonly number[], what: string): string[] =>
    some.length === 0
      ? []
      : [`${side === 'base' ? 'old' : 'new'} ${some.length === 1 ? 'line' : 'lines'} ${rangesOf(some, lines)} ${what}`];
  return [
    ...describeLines(
      untaken.filter((line) => !neverRan.includes(line)),
      'ran with a branch untaken',
    ),
    ...describeLines(
      neverRan.filter((line) => !atStart.includes(line)),
      'never ran',
    ),
  ];
}

/** Neighbours among the changed lines are joined, across blank lines and braces. */
function rangesOf(some: readonly number[], all: readonly number[]): string {
  const ranges: [first: number, last: number][] = [];
  for (const line of some) {
    const open = ranges.at(-1);
    if (open !== undefined && all[all.indexOf(line) - 1] === open[1] && line - open[1] <= WIDEST_GAP) open[1] = line;
    else ranges.push([line, line]);
  }
  return ranges.map(([first, last]) => (first === last ? first : `${first}-${last}`)).join(', ');
}

function listed(title: string, paths: readonly string[]): string[] {
  const names = paths.slice(0, MOST_NAMED).map((path) => plain(posix.basename(path)));
  const rest = paths.length > MOST_NAMED ? `, and ${paths.length - MOST_NAMED} more` : '';
  return paths.length === 0 ? [] : [`${title}: ${names.join(', ')}${rest}`];
}

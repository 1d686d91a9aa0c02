/** Says what the untried lines of a method need, by the conditions at which the scenarios have turned away from them. */

import type { ChangedMethod, SourceLine } from '../../../adapters/adapter.ts';
import type { Approach, Edit } from './aim.ts';
import { probesOf } from './tried.ts';

/** So many conditions before a line are looked at, since the nearest may only be the end of a longer one. */
const MOST_CONDITIONS = 3;
const MOST_NEEDS = 3;

/**
 * @param edit with only the lines that were not tried
 * @param approaches its callers, the nearest first
 * @param ran the probes that any scenario has hit, also in those callers
 */
export function needsOf(edit: Edit, approaches: readonly Approach[], ran: ReadonlySet<number>): readonly string[] {
  const { needs = [], sharedDataLines = [] } = edit.surroundings ?? {};
  const textsAt = ({ method }: ChangedMethod, numbers: readonly number[]): readonly string[] =>
    numbers
      .flatMap((number) => needs.filter((need) => need.method === method.name && need.line === number))
      .map(({ text }) => text);
  const way = [edit, ...approaches];
  const entered = way.find(({ method }) => method.lines.some(({ probe }) => ran.has(probe)));
  const unentered = way.filter((_, nth) => entered === undefined || nth < way.indexOf(entered));
  const texts = [
    ...unentered.flatMap((each) => textsAt(each, [0])),
    ...(entered === undefined ? [] : textsAt(entered, obstaclesIn(entered, ran))),
    ...textsAt(
      edit,
      edit.lines.map(({ number }) => number),
    ),
  ];
  const lacksSharedData =
    entered !== edit && edit.lines.every(({ number }) => sharedDataLines.some(({ line }) => line === number));
  return [...new Set([...(lacksSharedData ? ['shared data'] : []), ...texts])].slice(0, MOST_NEEDS);
}

/** The numbers of the lines that have run and left a way untaken. A line that ran is its own obstacle. */
function obstaclesIn({ method, lines }: ChangedMethod, ran: ReadonlySet<number>): readonly number[] {
  const isObstacle = (line: SourceLine): boolean =>
    ran.has(line.probe) && !probesOf(line).every((probe) => ran.has(probe));
  return lines.flatMap((line) => {
    if (ran.has(line.probe)) return line.number;
    const earlier = method.lines.slice(0, method.lines.indexOf(line)).filter(isObstacle);
    return earlier
      .slice(-MOST_CONDITIONS)
      .map(({ number }) => number)
      .reverse();
  });
}

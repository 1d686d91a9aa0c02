/** Decides which differences between a restore and its source are a loss, and which the job is allowed. */

import { distinctBy } from '../../../../../model/util/lists.ts';
import { type DataSort, dataSorts, optionalSorts } from '../../data.ts';
import type { JobFile } from '../file.ts';
import type { Comparison } from './source.ts';

/** One thing that a restore has not given as the source had it. */
export interface Difference {
  /** It never quotes the content of a user's sample. */
  readonly text: string;
  /** What is unusual about the thing. */
  readonly sorts: readonly DataSort[];
}

const MOST_TOLD = 8;

/** The sorts of data that a job may lose. */
export function excusedSorts({ restores = [], notPromised = {} }: JobFile): readonly DataSort[] {
  const unpromised = optionalSorts.filter((sort) => !restores.includes(sort));
  return [...unpromised, ...dataSorts.filter((sort) => notPromised[sort] !== undefined)];
}

/** The result of a restore that has given the plain data of a version, and has these differences in the rest. */
export function comparisonWith(version: number, all: readonly Difference[], excused: readonly DataSort[]): Comparison {
  const notRestored = excused.filter((sort) => all.some(({ sorts }) => sorts.includes(sort)));
  const lost = all.filter(({ sorts }) => !sorts.some((sort) => excused.includes(sort)));
  const known = { version, ...(notRestored.length > 0 && { notRestored }) };
  if (lost.length === 0) return { restorable: true, ...known };
  // After one example of each sort comes the ordinary data, which a second missing index must not crowd out.
  const ordinary = lost.filter(({ sorts }) => sorts.length === 0);
  const eachSortFirst = [...new Set([...distinctBy(lost, ({ sorts }) => sorts.join()), ...ordinary, ...lost])];
  const told = eachSortFirst
    .slice(0, MOST_TOLD)
    .map(({ text, sorts }) => (sorts.length > 0 ? `${text} (${sorts.join(', ')})` : text));
  const more = lost.length > MOST_TOLD ? [`and ${lost.length - MOST_TOLD} more`] : [];
  return { restorable: false, ...known, isIncomplete: true, problem: [...told, ...more].join(', ') };
}

/** The rows of a table of scenario sources, and the shares of the runs that they take. */

import type { Scenario } from '../../model/scenario.ts';
import type { Random } from './random.ts';

/** One way to make scenarios. */
export interface Source {
  /** What a finding says. The seed of the source follows from it, so another name gives other scenarios. */
  readonly name: string;
  /** How many it takes of so many runs that the sources above it have left. */
  readonly share: (runs: number) => number;
  /** Its nth scenario, from 0; undefined if the target cannot run that one. */
  readonly draw: (nth: number, random: Random) => Scenario | undefined;
}

/** A source, and whether it applies to the target. */
export type Row = readonly [name: string, isFor: boolean, share: Source['share'], draw: Source['draw']];

/** The sources of the rows that apply. */
export function table(rows: readonly Row[]): readonly Source[] {
  return rows.filter(([, isFor]) => isFor).map(([name, , share, draw]) => ({ name, share, draw }));
}

/** So many `of` so many runs, evenly spread and beginning with the first, until the source has had `most`. */
export function share(taken: number, of: number, most = Number.POSITIVE_INFINITY): Source['share'] {
  return (runs) => Math.min(most, Math.ceil((runs * taken) / of));
}

/** So many `first` runs, and then one `of` so many, until the source has had `most`. */
export function early(first: number, of: number, most: number): Source['share'] {
  return (runs) => Math.min(most, runs, first + Math.floor(runs / of));
}

/** All runs after the `first` so many, until the source has had `most`. */
export function past(first: number, most: number): Source['share'] {
  return (runs) => Math.min(most, Math.max(0, runs - first));
}

/** After how many runs a source at the top of its table has had so many turns. It must get them some time. */
export function runsFor(turns: number, taken: Source['share']): number {
  let runs = turns;
  while (taken(runs) < turns) runs += 1;
  return runs;
}

/** These runs, and then each multiple of `every`. */
export function atRuns(first: readonly number[], every: number): Source['share'] {
  return (runs) => first.filter((run) => run <= runs).length + Math.floor(runs / every);
}

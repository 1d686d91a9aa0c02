import { isDeepStrictEqual } from 'node:util';
import type { Observation } from '../../../adapters/adapter.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import { Aliases } from './aliases.ts';
import { sharedDataRows } from './sharedDataRows.ts';
import { tabletRows } from './tabletRows.ts';
import type { Moment, Row, Timeline } from './types.ts';

/** One look at a target. */
export interface Sample {
  readonly step: number;
  readonly seen: Observation;
  /** Taken in another execution, in the middle of a wait: the tasks that it saw end are in the next sample too. */
  readonly isProbe?: true;
}

/** What changed from each sample to the next. */
export function timelineOf(samples: readonly Sample[], isFine: boolean): Timeline {
  const names = new Aliases();
  let history: readonly TaskRow[] = [];
  let before: ReadonlyMap<string, Row> = new Map();
  const moments = samples.map(({ step, seen, isProbe }): Moment => {
    const ended = [...history, ...seen.ended];
    const rows = rowsOf(seen, ended, names);
    const changed = [...rows.values()].filter(({ name, cells }) => !isDeepStrictEqual(cells, before.get(name)?.cells));
    const gone = [...before.keys()].filter((name) => !rows.has(name));
    if (isProbe !== true) history = ended;
    before = rows;
    return { step, atMs: seen.nowMs, changed, gone };
  });
  return { moments, aliases: names.all, isFine };
}

/** The rows of an observation by name. A faulty target may list a thing twice; both rows are kept. */
export function rowsOf(seen: Observation, history = seen.ended, names = new Aliases()): ReadonlyMap<string, Row> {
  names.learn(seen);
  const rows = new Map<string, Row>();
  for (const row of seen.sharedData === undefined
    ? tabletRows(seen, history, names)
    : sharedDataRows(seen.sharedData, names)) {
    let { name } = row;
    for (let nth = 2; rows.has(name); nth += 1) name = `${row.name} (${nth})`;
    rows.set(name, { ...row, name });
  }
  return rows;
}

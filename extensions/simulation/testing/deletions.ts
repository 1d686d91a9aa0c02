/** Plays made-up stocks to the check of deletions, as the frontends with some known bugs, or with their neighbours, would give them. */

import type { Incident } from '../../../adapters/adapter.ts';
import { fullVacuumOn, snapshotsOn } from '../../../model/commands/script.ts';
import type { Command } from '../../../model/scenario.ts';
import type { CleanUp } from '../backends/computeNodes/bucket.ts';
import { DeletionCheck } from '../sharedData/stepped/deletions/check.ts';
import type { Stock, StockedJob, StockedTablet } from '../sharedData/stepped/deletions/stock.ts';

/** A command, and what there is after it. Snapshots are given by their names. */
export interface Moment extends Partial<Stock> {
  readonly command?: Command;
  readonly begun?: readonly string[];
  readonly listed?: readonly string[];
}

/** One of the table t1. */
export function tablet(more: Partial<StockedTablet>): StockedTablet {
  return { id: 1, table: 't1', isShadow: false, keys: [], ...more };
}

/** One of the table t1. */
export function job(state: string, message = '', id = '1'): StockedJob {
  return { id, table: 't1', state, message };
}

/** What the check finds. */
export function found(...moments: readonly Moment[]): readonly Incident[] {
  const check = new DeletionCheck();
  const rows = (names: readonly string[]) => names.map((name) => ({ SNAPSHOT_NAME: name }));
  for (const { command = { do: 'heal' } as const, listed = [], begun = listed, ...stock } of moments) {
    check.note(command, { kind: 'done' });
    const whole = { tablets: [], jobs: [], stored: new Set<string>(), cleanUps: new Map(), ...stock };
    check.judge(whole, { snapshots: rows(listed), jobs: rows(begun) });
  }
  return check.inspect().incidents;
}

const tablets = [tablet({ id: 1, keys: ['table'] }), tablet({ id: 2, keys: ['rollup'] })];
const stored = new Set(['table', 'rollup']);
const twoJobs = [job('FINISHED'), job('FINISHED', '', '2')];

/** What happens to a table with a rollup once a snapshot holds both, and the object that is deleted then. */
export interface AlteredMoment extends Moment {
  readonly lost: 'table' | 'rollup';
}

/** A job replaces the tablet of the table. */
export const alteredOnce: AlteredMoment = {
  tablets: [tablet({ id: 3 }), tablet({ id: 2 })],
  jobs: [job('FINISHED')],
  lost: 'table',
};
/** The same after an earlier job. */
export const alteredTwice: AlteredMoment = { ...alteredOnce, jobs: twoJobs };
/** Two jobs replace nothing. */
export const twoRollups: AlteredMoment = {
  tablets: [tablet({ id: 1 }), tablet({ id: 2 })],
  jobs: twoJobs,
  lost: 'table',
};

/** The table keeps its own tablet. */
export function rollupDropped(lost: AlteredMoment['lost']): AlteredMoment {
  return { command: { do: 'unmodelled', action: 'dropRollup', table: 't1' }, tablets: [tablet({ id: 1 })], lost };
}

/** The moments up to the first snapshot, s1. */
export function snapshotted(jobs: readonly StockedJob[] = []): readonly Moment[] {
  return [
    { command: snapshotsOn, tablets, stored },
    { listed: ['s1'], tablets, stored, jobs },
  ];
}

/** The moment after a deletion, while s1 is kept. */
export function deletion({ lost, ...moment }: AlteredMoment, by: CleanUp): Moment {
  const left = new Set([...stored].filter((key) => key !== lost));
  return { listed: ['s1'], stored: left, cleanUps: new Map([[lost, by]]), ...moment };
}

/** What is found after a snapshot, an alteration and a deletion. */
export function afterSnapshot(alteration: AlteredMoment, by: CleanUp): readonly Incident[] {
  return found(...snapshotted(), deletion(alteration, by));
}

/** A job waits for its publication while s1 is made. Then the kept snapshot loses an object. */
export function publishedLate(kept: 's1' | 's2', by: CleanUp): readonly Incident[] {
  const listed = [kept];
  const waiting = snapshotted([job('FINISHED_REWRITING')]);
  return found(...waiting, { listed, tablets, stored }, { ...deletion(alteredOnce, by), listed });
}

/** With full vacuums switched on, a job misses an object. */
export function jobLacks(key: string, by: CleanUp): readonly Incident[] {
  return found({
    command: fullVacuumOn,
    tablets: [tablet({ isShadow: true, miss: `Not found: ${key}` })],
    jobs: [job('FINISHED_REWRITING')],
    cleanUps: new Map([[key, by]]),
  });
}

import { expect, test } from 'vitest';
import { isOver, type JobActivity, type Wait } from './waiting.ts';

const jobs = (...states: readonly string[]) => states.map((STATE, nth) => ({ SNAPSHOT_NAME: `s${nth}`, STATE }));
const tidy = jobs('DELETED', 'FINISHED');
const wait: Wait = {
  startMs: 0,
  limitMs: 60_000,
  jobs: tidy,
  isOn: true,
  hasFailed: false,
  intervalMs: 600_000,
  cleanUpDeadlineMs: 0,
};
const course: JobActivity = { nowMs: 1_000, jobs: tidy, usedMs: 0, isArmed: false, stored: new Set(['s1']) };
const both = new Set(['s0', 's1']);

test.each<[string, boolean, Partial<Wait>, Partial<JobActivity>]>([
  ['nothing is left to happen', true, {}, {}],
  ['a job is under way', false, {}, { jobs: jobs('FINISHED', 'UPLOADING') }],
  ['the store has just been used', false, {}, { usedMs: 900 }],
  ['an old snapshot has files', false, {}, { stored: both }],
  ['a snapshot is left after OFF', false, { isOn: false }, {}],
  ['a dropped table may be erased soon', false, { cleanUpDeadlineMs: 30_000 }, {}],
  ['a job is due', false, { intervalMs: 10_000 }, {}],
  ['a job would be due but for OFF', false, { intervalMs: 1_000, isOn: false, jobs: [] }, { jobs: [] }],
  [
    'none has come an interval after OFF',
    true,
    { intervalMs: 1_000, isOn: false, jobs: [] },
    { jobs: [], nowMs: 4_000 },
  ],
  ['a job has ended, whatever it has left', true, { jobs: jobs('FINISHED', 'UPLOADING') }, { stored: both }],
  ['a deletion has failed', true, { hasFailed: true }, { stored: both }],
  ['the next job is to meet a fault', false, { hasFailed: true, intervalMs: 1_000 }, { isArmed: true }],
])('when %s, a wait is over: %s', (_, expected, begun, now) => {
  expect(isOver({ ...wait, ...begun }, { ...course, ...now })).toBe(expected);
});

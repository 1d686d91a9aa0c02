import { expect, test } from 'vitest';
import { snapshotsOff, snapshotsOn } from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import { DeletionCheck } from './check.ts';
import type { Stock, StockedJob, StockedTablet } from './stock.ts';

/** A command, and what there is after it. Snapshots are given by their names. */
interface Moment extends Partial<Stock> {
  readonly command?: Command;
  readonly begun?: readonly string[];
  readonly listed?: readonly string[];
}

const tablet = (more: Partial<StockedTablet>): StockedTablet => ({ table: 't1', isShadow: false, keys: [], ...more });
const job = (state: string, message = '', id = '1'): StockedJob => ({ id, table: 't1', state, message });
const holding = (key: string, ...others: string[]) => ({
  tablets: [tablet({ keys: [key] })],
  stored: new Set([key, ...others]),
});
const noShard = 'failed to get shard 7: shard 7 not exist';

function found(...moments: readonly Moment[]) {
  const check = new DeletionCheck();
  const rows = (names: readonly string[]) => names.map((name) => ({ SNAPSHOT_NAME: name }));
  for (const { command = { do: 'heal' } as const, listed = [], begun = listed, ...stock } of moments) {
    check.note(command, { kind: 'done' });
    check.judge({ tablets: [], jobs: [], stored: new Set(), ...stock }, { snapshots: rows(listed), jobs: rows(begun) });
  }
  return check.inspect().incidents;
}

/** The snapshot s1 holds the object `old`. */
const snapshotted: readonly Moment[] = [
  { command: snapshotsOn, ...holding('old') },
  { listed: ['s1'], ...holding('old') },
];

/** Frontends that delete too much, each with whom that hits. */
const mutants: readonly (readonly [name: string, victim: string, moments: readonly Moment[]])[] = [
  ['replaced tablets go at once', 'the kept snapshot', [...snapshotted, { listed: ['s1'], ...holding('new') }]],
  ['a visible version is vacuumed', 'a table', [{ tablets: [tablet({ lack: 'Not found: meta/1_2.meta' })] }]],
  [
    'new shards pass for garbage',
    'a job',
    [{ tablets: [tablet({ isShadow: true, lack: noShard })], jobs: [job('RUNNING')] }],
  ],
  [
    'the version to rewrite is vacuumed',
    'a job',
    [{ jobs: [job('CANCELLED', 'task failed: Not found: meta/1_2.meta')] }],
  ],
  [
    'the log of a job is vacuumed',
    'a job',
    [{ tablets: [tablet({ miss: 'Not found: log/2_5.log' })], jobs: [job('FINISHED_REWRITING')] }],
  ],
];

test.each(mutants)('it is found once when %s', (_, victim, moments) => {
  expect(found(...moments, ...moments.slice(-1))).toMatchObject([
    { check: 'deletion', kind: `${victim} has lost what it needs`, table: 't1' },
  ]);
});

test.each<readonly [string, readonly Moment[]]>([
  [
    'a newer snapshot is kept',
    [...snapshotted, { listed: ['s1'], ...holding('new', 'old') }, { listed: ['s2'], ...holding('new') }],
  ],
  ['snapshots are off', [...snapshotted, { command: snapshotsOff, listed: ['s1'], ...holding('new') }]],
  [
    'it was replaced while the snapshot was made',
    [
      { command: snapshotsOn, ...holding('old') },
      { begun: ['s1'], ...holding('old') },
      { listed: ['s1'], ...holding('new') },
    ],
  ],
  [
    'its job was cancelled',
    [{ tablets: [tablet({ isShadow: true, lack: noShard })], jobs: [job('CANCELLED', 'user cancelled')] }],
  ],
])('something may go when %s', (_, moments) => {
  expect(found(...moments)).toEqual([]);
});

test('the known loss after a second job does not excuse one after the first', () => {
  const after = (...jobs: StockedJob[]) =>
    found(...snapshotted, { listed: ['s1'], jobs, ...holding('new') })[0]?.facts?.after;
  expect([after(job('FINISHED')), after(job('FINISHED'), job('FINISHED', '', '2'))]).toEqual([
    'at most one job',
    'several jobs',
  ]);
});

test('a job that no view lists counts among the jobs of its table', () => {
  const command: Command = { do: 'unmodelled', action: 'switchFileBundling', table: 't1' };
  const [loss] = found(...snapshotted, { command, listed: ['s1'], jobs: [job('FINISHED')], ...holding('new') });
  expect(loss?.facts?.after).toBe('several jobs');
});

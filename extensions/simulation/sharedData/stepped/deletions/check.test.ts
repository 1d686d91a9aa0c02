import { expect, test } from 'vitest';
import { snapshotsOff, snapshotsOn } from '../../../../../model/commands/script.ts';
import * as Deletions from '../../../testing/deletions.ts';
import { found, job, type Moment, tablet } from '../../../testing/deletions.ts';

const holding = (key: string, ...others: string[]) => ({
  tablets: [tablet({ keys: [key] })],
  stored: new Set([key, ...others]),
});
const noShard = 'failed to get shard 7: shard 7 not exist';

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

test('a job that no view lists counts among the jobs of its table', () => {
  const command = { do: 'unmodelled', action: 'switchFileBundling', table: 't1' } as const;
  const [loss] = Deletions.afterSnapshot({ ...Deletions.alteredOnce, command }, 'a deletion of tablets');
  expect(loss?.facts?.after).toBe('several jobs');
});

test('a known loss does not hide a later one of the same table', () => {
  const first = Deletions.deletion(Deletions.rollupDropped('rollup'), 'a deletion of tablets');
  const second = Deletions.deletion({ tablets: [tablet({})], lost: 'table' }, 'a vacuum');
  expect(found(...Deletions.snapshotted(), first, second).map(({ facts }) => facts)).toMatchObject([
    { deletedBy: 'a deletion of tablets', after: 'a dropped rollup' },
    { deletedBy: 'a vacuum', after: 'no change of the tablet' },
  ]);
});

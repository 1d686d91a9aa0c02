import { describe, expect, test } from 'vitest';
import { profiles } from '../../model/profile.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import { basisOf } from '../questions/index.ts';
import { restoreProperties, snapshotProperties } from '../suites.ts';
import { catalog, folder, jobRow, look, type Patch, snapshotRow, table } from './testing/looks.ts';
import { pair, testPairs } from './testing/pairs.ts';
import { act, captured, judged, type Move, off, on, refuse, restored, wait } from './testing/runs.ts';

const finished = [on, wait(110, '1:FINISHED')];
const later = { catalog: { tables: [{ ...table, loads: ['l1', 'l2'] }] } };
const write = { do: 'writeTable', table: 't1', load: 'l2' } as const;
const shorten = { do: 'setConfig', name: 'automated_cluster_snapshot_interval_seconds', value: '1' } as const;
const oneFile = {
  bucket: { folders: [folder(1, { files: [{ path: 'image', bytes: 9, etag: 'e' }], feJournalId: 0 })] },
};
const failedAndDeleted = { jobs: [{ ...jobRow(1, 'ERROR'), STATE: 'DELETED' }] } as const;
const short = { intervalMs: 1_000 };

const added = { name: 'v3', location: 's3://bucket/v3', isDefault: false, comment: '' };
const madeLast = { ...jobRow(1, 'FINISHED'), JOB_ID: '3' };
const allFinished = { jobs: [1, 2, 3].map((nth) => jobRow(nth, 'FINISHED')) };
const litterAfterOff = [off('1:DELETED 2:ERROR', litter()), wait(400, '1:DELETED 2:ERROR', litter())];

/** The folders of these snapshots, and what the second job has left. */
function litter(...whole: readonly number[]): Patch {
  return { bucket: { folders: [...whole.map((nth) => folder(nth)), folder(2, {}, 'VERSION')] } };
}

/** Longer than a deletion may take, but not under one leader. */
function underTwoLeaders(jobs: string): readonly Move[] {
  return [wait(120, jobs), act({ do: 'changeLeader' }, jobs), wait(120, jobs)];
}

function startedAt(nth: number, seconds: number, state: ClusterSnapshotJobRow['STATE']): ClusterSnapshotJobRow {
  return { ...jobRow(nth, state), CREATED_TIME: seconds * 1000 };
}

function withData(etag: string): { readonly data: ReadonlyMap<string, string> } {
  return { data: new Map([[`${table.path}/0000000003.meta`, etag]]) };
}

/** What the page on snapshots allows and the reference does not do, with the properties that once took it for a fault. */
const freedoms: readonly (readonly [about: string, ids: readonly string[], moves: readonly Move[]])[] = [
  [
    'the cluster is captured while the job is SNAPSHOTING',
    ['RS-2'],
    [
      on,
      wait(100, '1:SNAPSHOTING'),
      act(write, '1:SNAPSHOTING', later),
      wait(10, '1:FINISHED', later),
      restored({}, '1:FINISHED', later),
    ],
  ],
  [
    'a new leader begins the pause before a deletion anew',
    ['SN-4', 'SN-5'],
    [...finished, wait(100, '1:EXPIRED 2:FINISHED'), ...underTwoLeaders('1:EXPIRED 2:FINISHED')],
  ],
  [
    'a new leader begins the pause before the purge anew',
    ['SN-8'],
    [...finished, off('1:EXPIRED'), ...underTwoLeaders('1:EXPIRED'), wait(1, '1:DELETED')],
  ],
  [
    'a snapshot is one file',
    ['SN-2', 'SJ-8', 'SP-3'],
    [on, wait(110, '1:FINISHED', oneFile), wait(1, '1:FINISHED', oneFile)],
  ],
  [
    'a shorter interval counts from the next job on',
    ['SN-1'],
    [...finished, act(shorten, '1:FINISHED', short), wait(89, '1:FINISHED', short), wait(10, '2:FINISHED', short)],
  ],
  [
    'a failed job is DELETED once its files are gone',
    ['SJ-1', 'SJ-4', 'SJ-6', 'SN-2', 'SN-3'],
    [on, wait(110, '1:ERROR'), wait(1, '', failedAndDeleted), wait(1, '', failedAndDeleted)],
  ],
  [
    'what OFF has given up expires a moment later, when ON has come again',
    ['SJ-10'],
    [...finished, off('1:FINISHED'), act(on.command, '1:FINISHED'), wait(1, '1:EXPIRED')],
  ],
  [
    'a job goes on through a short OFF',
    ['SN-9'],
    [on, wait(101, '1:SNAPSHOTING'), off('1:SNAPSHOTING'), act(on.command, '1:SNAPSHOTING'), wait(60, '1:FINISHED')],
  ],
  [
    'snapshots follow the default volume',
    ['SN-12'],
    [
      act({ do: 'enableSnapshots' }, ''),
      act({ do: 'setDefaultVolume', volume: 'v2' }, ''),
      wait(110, '1:FINISHED', { snapshots: [snapshotRow(1, { STORAGE_VOLUME: 'v2' })] }),
    ],
  ],
  [
    'the volume of the snapshots can be dropped, and they stop',
    ['SN-14'],
    [
      on,
      act({ do: 'dropVolume', volume: 'v1' }, '', { catalog: { volumes: [] } }),
      wait(400, '', { catalog: { volumes: [] } }),
    ],
  ],
  [
    'a restored cluster deletes a snapshot that it has never heard of',
    ['SP-2', 'SP-5'],
    [
      ...captured(),
      wait(100, '1:EXPIRED 2:FINISHED'),
      restored({}, '1:FINISHED', { bucket: { folders: [folder(1), folder(2)] } }),
      wait(1, '1:FINISHED'),
    ],
  ],
  [
    'a restored cluster has its snapshot, but no jobs',
    ['RS-8', 'SN-5', 'SN-6'],
    [
      ...captured(),
      restored({}, '1:FINISHED', { jobs: [] }),
      ...[1, 400].map((seconds) => wait(seconds, '1:FINISHED', { jobs: [] })),
    ],
  ],
  [
    'a late job shortens the next gap of a fixed grid',
    ['SJ-12'],
    [on, wait(310, '', { jobs: [startedAt(1, 150, 'DELETED'), jobRow(2, 'DELETED'), jobRow(3, 'FINISHED')] })],
  ],
  [
    'the newer job has the smaller id',
    ['SJ-10', 'SN-1', 'SN-6'],
    [
      ...finished,
      wait(100, '1:EXPIRED 2:FINISHED', { jobs: [jobRow(1, 'EXPIRED'), { ...jobRow(2, 'FINISHED'), JOB_ID: '0' }] }),
    ],
  ],
  [
    'jobs stay FINISHED when their snapshots are deleted',
    ['SJ-8', 'SN-4', 'SN-8', 'SN-18', 'SP-2', 'SP-5', 'SP-8'],
    [
      ...finished,
      ...[200, 400].map((seconds) => wait(seconds, '3:FINISHED', allFinished)),
      off('', allFinished),
      ...[1, 400].map((seconds) => wait(seconds, '', allFinished)),
    ],
  ],
  [
    'the files of a failed upload stay',
    ['SN-5', 'SN-8'],
    [...finished, ...[100, 400].map((seconds) => wait(seconds, '1:FINISHED 2:ERROR', litter(1))), ...litterAfterOff],
  ],
  [
    'every checkpoint makes a snapshot',
    ['SJ-12'],
    [
      ...finished,
      act({ do: 'checkpoint' }, '', { jobs: [jobRow(1, 'FINISHED'), startedAt(2, 110, 'INITIALIZING')] }),
      wait(90, '', { jobs: [jobRow(1, 'DELETED'), startedAt(2, 110, 'FINISHED'), startedAt(3, 200, 'INITIALIZING')] }),
    ],
  ],
  [
    'a clock that was set back gives a job the name of a deleted snapshot',
    ['SJ-9', 'SN-6', 'SN-17'],
    [
      on,
      wait(210, '1:DELETED 2:FINISHED'),
      act({ do: 'stepClock', seconds: -200 }, '1:DELETED 2:FINISHED'),
      wait(100, '1:FINISHED', {
        jobs: [jobRow(1, 'DELETED'), jobRow(2, 'DELETED'), madeLast],
      }),
    ],
  ],
  [
    'the snapshot that was made last is restored from meta, though the clock has given it the earlier name',
    ['RS-5'],
    [
      on,
      wait(210, '2:FINISHED'),
      act({ do: 'stepClock', seconds: -200 }, '2:FINISHED'),
      wait(100, '2:EXPIRED 1:FINISHED', { jobs: [jobRow(2, 'EXPIRED'), madeLast] }),
      restored({ source: { from: 'meta' } }, '1:FINISHED', { jobs: [madeLast] }),
    ],
  ],
  [
    'a restore makes a volume that only the file knows',
    ['RS-1', 'RS-12'],
    [
      ...captured(),
      restored({ volumes: [added] }, '1:FINISHED', { catalog: { volumes: [...catalog.volumes, added] } }),
    ],
  ],
  ...(['leaderListed', 'duplicateHost', 'wrongSuffix'] as const).map(
    (flaw) =>
      [`a restore overlooks the flaw ${flaw}`, ['RS-7'], [...captured(), restored({ flaw }, '1:FINISHED')]] as const,
  ),
];

test.each(freedoms)('no certificate is lost when %s', (_about, ids, moves) => {
  const properties = [...snapshotProperties, ...restoreProperties].filter(({ id }) => ids.includes(id));
  const accusations = properties.flatMap((property) =>
    judged(property.id, moves)
      .kinds.filter((kind) => basisOf(property, kind)?.is !== 'convention')
      .map((kind) => `${property.id}: ${kind}`),
  );
  expect(properties).toHaveLength(ids.length);
  expect(accusations).toEqual([]);
});

describe('what is still demanded beside these freedoms', () => {
  testPairs([
    pair(
      'RS-2: captured late',
      [on, wait(100, '1:SNAPSHOTING'), act(write, '1:SNAPSHOTING', later), wait(10, '1:FINISHED', later)],
      restored({}, '1:FINISHED', later),
      restored({}, '1:FINISHED'),
    ),
    pair(
      'SJ-6: error of a job that was over',
      finished,
      act({ do: 'changeLeader' }, '', { jobs: [{ ...jobRow(1, 'FINISHED'), ERROR_MESSAGE: 'interrupted' }] }),
      wait(100, '1:FINISHED 2:ERROR'),
    ),
    pair(
      'SJ-12: cycle too short',
      on,
      wait(210, '', { jobs: [jobRow(1, 'DELETED'), startedAt(2, 150, 'DELETED'), startedAt(3, 200, 'FINISHED')] }),
      wait(310, '1:DELETED 2:DELETED 3:FINISHED'),
    ),
    pair(
      'RS-7: flawed file accepted',
      captured(),
      restored({ flaw: 'duplicateHost' }, '1:FINISHED', { computeNodes: ['cn1', 'cn1'] }),
      refuse({ do: 'restore', source: { from: 'snapshot', job: 1 }, flaw: 'duplicateHost' }, '1:FINISHED'),
    ),
    pair(
      'SN-5: folder left behind',
      [...finished, wait(100, '1:EXPIRED 2:FINISHED')],
      wait(400, '1:EXPIRED 2:FINISHED'),
      wait(400, '1:DELETED 2:FINISHED'),
    ),
    pair(
      'SN-16: time outside the job',
      [],
      wait(110, '1:FINISHED', { clockMs: 110_000, snapshots: [snapshotRow(1, { CREATED_TIME: 50_000 })] }),
      wait(110, '1:FINISHED', { clockMs: 110_000 }),
      look('', { clockMs: 0 }),
    ),
  ]);
});

describe('an excuse lasts as long as its cause', () => {
  const setBack = act({ do: 'stepClock', seconds: -60 }, '');
  const backwards = { jobs: [{ ...jobRow(2, 'FINISHED'), FINISHED_TIME: 199_000 }] };

  test('times are judged again once a clock that was set back has caught up', () => {
    expect(judged('SJ-5', [setBack, wait(30, '', backwards)])).toMatchObject({
      kinds: [],
      reasons: ['the clock was set'],
    });
    expect(judged('SJ-5', [setBack, wait(61, ''), wait(200, '', backwards)]).kinds).toEqual([
      'finished before created',
    ]);
  });

  test('3.5 may leave an upload on the former volume, also if its first file comes after ON', () => {
    const left = { bucket: { folders: [folder(1)] } };
    const kindsAfterOn = (volume: string, release: keyof typeof profiles) => {
      const switched = [off('1:UPLOADING'), act({ do: 'enableSnapshots', volume }, '1:UPLOADING')];
      const moves = [on, wait(100, '1:UPLOADING'), ...switched, wait(200, '1:DELETED', left), off('1:DELETED', left)];
      return judged('SJ-9', [...moves, wait(1, '1:DELETED', left)], look(''), profiles[release]).kinds;
    };
    expect(kindsAfterOn('v2', 'starrocks-3.5')).toEqual([]);
    expect(kindsAfterOn('v1', 'starrocks-3.5')).toEqual(['deleted but there']);
    expect(kindsAfterOn('v2', 'starrocks-main')).toEqual(['deleted but there']);
  });

  test('only the objects that a restore has found may be overwritten', () => {
    const found = [...captured(), restored({}, '1:FINISHED', { bucket: withData('found') })];
    const deleting = (etag: string): readonly Move[] => [
      wait(100, '1:EXPIRED 2:FINISHED', { bucket: withData(etag) }),
      wait(5, '1:DELETED 2:FINISHED', { bucket: withData('other') }),
    ];
    expect(judged('SP-5', [...found, ...deleting('found')]).kinds).toEqual([]);
    expect(judged('SP-5', [...found, ...deleting('written since')]).kinds).toEqual(['data rewritten']);
  });
});

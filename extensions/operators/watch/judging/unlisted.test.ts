import { expect, test } from 'vitest';
import { unlistedAfter } from '../../../../adapters/observing/unlisted.ts';
import type { ClusterSnapshotJobRow, ClusterSnapshotRow } from '../../../../model/views/snapshot.ts';
import type { Unlisted } from '../../../../model/views/unlisted.ts';
import { judgeUnlisted } from './unlisted.ts';

function finishedJob(nth: number): ClusterSnapshotJobRow {
  const times = { CREATED_TIME: 1000 * nth, FINISHED_TIME: 1000 * nth + 500 };
  return {
    SNAPSHOT_NAME: `s${nth}`,
    JOB_ID: String(nth),
    ...times,
    STATE: 'FINISHED',
    DETAIL_INFO: '',
    ERROR_MESSAGE: '',
  };
}

function listedSnapshot(nth: number): ClusterSnapshotRow {
  const journals = { FE_JOURNAL_ID: nth, STARMGR_JOURNAL_ID: nth };
  const place = { STORAGE_VOLUME: 'v1', STORAGE_PATH: `s3://bucket/service/meta/image/s${nth}` };
  return {
    SNAPSHOT_NAME: `s${nth}`,
    SNAPSHOT_TYPE: 'AUTOMATED',
    CREATED_TIME: 1000 * nth,
    ...journals,
    PROPERTIES: '',
    ...place,
  };
}

/** What is said of looks at these seconds, of which each has the jobs and lists the snapshots of these numbers. */
function said(looks: readonly (readonly [seconds: number, finished: readonly number[], listed: readonly number[]])[]) {
  const kinds: string[] = [];
  let unlisted: Unlisted | undefined;
  for (const [seconds, finished, listed] of looks) {
    const jobs = finished.map(finishedJob);
    unlisted = unlistedAfter(unlisted, 1000 * seconds, { jobs, snapshots: listed.map(listedSnapshot) });
    judgeUnlisted(jobs, unlisted, {
      exercised: () => undefined,
      skipped: () => undefined,
      violated: (kind) => void kinds.push(kind),
    });
  }
  return kinds;
}

test('a snapshot that was finished after OFF is found when nothing has listed it for half a minute', () => {
  expect(
    said([
      [0, [1], []],
      [15, [1], []],
      [36, [1], []],
    ]),
  ).toEqual(['finished though OFF']);
});

test('one snapshot after the other may be unlisted for a moment', () => {
  expect(
    said([
      [0, [1], []],
      [10, [1], [1]],
      [40, [1, 2], [1]],
      [50, [2], [2]],
      [90, [2, 3], [2]],
    ]),
  ).toEqual([]);
});

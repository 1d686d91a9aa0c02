import { expect, test } from 'vitest';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../model/views/snapshot.ts';
import type { Wire } from '../connection/wire.ts';
import { createLocations } from './locations.ts';
import { SharedReader } from './look.ts';
import { chaosMeans } from './means.ts';

const at = '2026-03-04 10:00:00';

/** A frontend whose only job finishes after so many statements. */
function finishingAfter(statements: number): Wire {
  let asked = 0;
  const ask: Wire['ask'] = async (sql) => {
    asked += 1;
    const isDone = asked > statements;
    const [view, rows] = sql.endsWith('_jobs')
      ? [clusterSnapshotJobsView, [['s', '1', at, at, isDone ? 'FINISHED' : 'UPLOADING', '', '']]]
      : [clusterSnapshotsView, isDone ? [['s', 'AUTOMATED', at, '1', '1', '', 'v', 'p']] : []];
    return { kind: 'rows', columns: Object.keys(view.columns), rows };
  };
  return { ask, isOpen: () => true, close: () => undefined };
}

test.each([1, 2])('a job that finishes after statement %i of a look is seen with its snapshot', async (statements) => {
  const locations = createLocations('bucket', 'run');
  const bucket = { list: () => expect.unreachable(), view: () => expect.unreachable() };
  const reader = new SharedReader(locations, bucket, { ...chaosMeans(locations), isInRealTime: true });
  expect(await reader.snapshotsAndJobs(finishingAfter(statements))).toMatchObject({
    jobs: [{ STATE: 'FINISHED' }],
    snapshots: [{ SNAPSHOT_NAME: 's' }],
  });
});

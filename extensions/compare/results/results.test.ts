import { describe, expect, test } from 'vitest';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { steppingLike } from '../../../adapters/testing/doubles.ts';
import { inspectedAdapter, nullPointer, upon } from '../../../adapters/testing/inspected.ts';
import { compareBuilds } from '../compare.ts';
import { type ComparisonOptions, withoutRealTime } from '../index.ts';
import { codeChangeOf } from '../scenarios/changeCoverage.ts';
import { clustersFor } from '../scenarios/clusters.ts';
import { mergedResults } from './merge.ts';

const [sound, faulty] = [inspectedAdapter(() => []), inspectedAdapter(upon('createTable', nullPointer))];

/** A build whose fresh processes behave as another, and log these exceptions. */
function whenFresh(usual: AsyncAdapter, fresh: AsyncAdapter, ...exceptions: string[]): AsyncAdapter {
  return { ...usual, stepping: steppingLike(fresh, exceptions) };
}

const compare = (base: AsyncAdapter, target: AsyncAdapter, more: Partial<ComparisonOptions> = {}) =>
  compareBuilds({ base, target, suites: ['replication'], runs: 1, length: 12, shrinkExecutions: 0, ...more });

describe('a violation', () => {
  test('is announced once, then confirmed, and gets the exceptions that only the target logs', async () => {
    const logged = (text: string) => `2025-01-01 00:00:00.000Z WARN failed\n${text}\n  at a.A.run(A.java:1) ~[a.jar:?]`;
    const events: string[] = [];
    const { changes } = await compare(
      whenFresh(sound, sound, logged('IOException: tablet 1')),
      whenFresh(faulty, faulty, logged('IOException: tablet 2'), logged('SchedException: no slot')),
      { onFinding: ({ severity }) => events.push(severity), onActivity: (activity) => events.push(activity) },
    );
    expect(events).toEqual(['examining', 'violation', 'confirming']);
    expect(changes[0]?.symptoms[0]).toMatchObject({
      isConfirmed: true,
      example: {
        exceptions: [nullPointer.stacks?.[0], { title: 'SchedException: no slot', frames: ['a.A.run(A.java:1)'] }],
      },
    });
  });

  test.each([
    ['a fresh target lacks it', sound, whenFresh(faulty, sound)],
    ['a fresh base has it too', whenFresh(sound, faulty), faulty],
  ])('gives no verdict if %s', async (_, base, target) => {
    expect(await compare(base, target)).toMatchObject({
      verdict: 'unknown',
      changes: [],
      reason: expect.stringContaining('fresh'),
    });
  });

  test('says so if it was not tried', async () => {
    const { changes } = await compare(sound, whenFresh(faulty, sound), { confirm: false });
    expect(changes[0]?.symptoms[0].isConfirmed).toBe(false);
  });
});

test.each([
  [[], ['replicas']],
  [[{ line: 2, isWhole: true }], ['replicas']],
  [[{ line: 1, isWhole: true }], ['snapshots']],
  [[{ line: 1, isWhole: false }], ['replicas', 'snapshots']],
])('a change of line 1, where %j needs shared data, is compared with %j', (sharedDataLines, kinds) => {
  const file = 'com/starrocks/transaction/PublishVersionDaemon.java';
  const lines = [{ number: 1, digest: 1, targets: [], probe: 0, branches: [] }];
  const method = { file, name: 'PublishVersionDaemon.publish', digest: 1, lines };
  const surroundings = { guards: [], mentions: [], sharedDataLines };
  expect(clustersFor([file], [{ method, lines, surroundings }])).toEqual(kinds);
});

test.each([
  [[], ['replicas']],
  [['clone/TabletScheduler'], ['replicas']],
  [['lake/snapshot/ClusterSnapshotMgr', 'server/StorageVolumeMgr'], ['snapshots']],
  [['leader/CheckpointController'], ['replicas', 'snapshots']],
  [
    ['lake/vacuum/AutovacuumDaemon', 'common/Config'],
    ['replicas', 'snapshots'],
  ],
])('a change of %j is compared with %j', (classes, kinds) => {
  expect(clustersFor(classes.map((name) => `com/starrocks/${name}.java`))).toEqual(kinds);
});

test('two comparisons have the worse verdict, and leave open only what both do', async () => {
  const code = (otherFiles: string[], neverRan: number[]) =>
    codeChangeOf(['A.run'], otherFiles, [
      { side: 'target', file: 'A.java', method: 'A.run', lines: [1, 2, 3], neverRan, atStart: [], untaken: [] },
    ]);
  const one = { ...(await compare(sound, sound)), code: code(['B.java', 'C.java'], [1, 2]) };
  const other = { ...(await compare(sound, faulty)), code: code(['C.java'], [2, 3]) };
  expect(mergedResults(one, other)).toMatchObject({
    verdict: 'violates',
    runs: 2,
    code: { lines: 3, neverRan: ['A.java:2'], otherFiles: ['C.java'] },
  });
});

test('no message advises a clock that a comparison cannot have', () => {
  expect(withoutRealTime('it cannot be stepped, so use ?clock=real: no rest')).toMatch(
    /^it cannot be stepped: no rest\. .*certify/,
  );
});

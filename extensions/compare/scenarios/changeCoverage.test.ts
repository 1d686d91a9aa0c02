import { expect, test } from 'vitest';
import type { Method, Surroundings } from '../../../adapters/adapter.ts';
import { untriedLines } from '../reports/code.ts';
import { ChangeCoverage } from './changeCoverage.ts';

/** A method of two lines. The first has a condition, and the second is the changed one. Its probes begin at `first`. */
function methodOf(path: string, first = 0, call?: string): Method {
  const lines = [
    { number: 1, digest: 1, targets: [], probe: first, branches: [first + 1, first + 2] },
    { number: 2, digest: 2, targets: [], probe: first + 3, branches: [], ...(call && { call }) },
  ];
  return { file: `com/starrocks/${path.replace(/\..*/, '')}.java`, name: path.replace(/.*\//, ''), digest: 1, lines };
}

function summaryOf(
  changed: readonly Method[],
  hit: readonly number[],
  more?: Partial<Surroundings>,
  callers: readonly Method[] = [],
) {
  const surroundings = { guards: [], mentions: [], ...more };
  const target = changed.map((method) => ({ method, lines: method.lines.slice(1), surroundings }));
  const code = { methods: [...changed, ...callers], others: {} };
  const coverage = new ChangeCoverage({ methods: [], others: {} }, code, { base: [], target });
  coverage.note('target', new Map(hit.map((probe) => [probe, 1])));
  return coverage.summary(['target']);
}

test.each([
  ['clone/TabletScheduler.schedulePendingTablets', true],
  ['transaction/DatabaseTransactionMgr.finishTransaction', true],
  ['lake/vacuum/AutovacuumDaemon.shouldVacuum', true],
  ['catalog/PartitionInfo.getQuorumNum', true],
  ['server/LocalMetastore.setReplicaStatus', true],
  ['server/LocalMetastore.createView', undefined],
  ['clone/DynamicPartitionScheduler.scheduleDynamicPartition', undefined],
  ['sql/optimizer/Utils.isReplica', undefined],
])('an untried change of %s counts against the subjects: %s', (path, counts) => {
  expect(summaryOf([methodOf(path)], []).subjectsUntried).toBe(counts);
});

test('only what was tried in the subjects makes up for their untried code', () => {
  const methods = [methodOf('clone/TabletChecker.check'), methodOf('sql/Planner.plan', 10)];
  expect([[13], [3]].map((hit) => summaryOf(methods, hit).subjectsUntried)).toEqual([true, undefined]);
});

test.each([
  ['the condition before it', [10, 13, 0, 1], '. That depends on the table property colocate_with'],
  ['the condition before its call', [10, 11], '. That depends on a running schema change or rollup'],
  ['no condition that went both ways', [10, 11, 12], ''],
])('an untried line is put down to %s', (_, hit, hint) => {
  const guards = [
    { kind: 'caller', name: 'A.run', distance: 0 },
    { kind: 'caller', name: 'B.round', distance: 1 },
  ] as const;
  const needs = [
    { method: 'A.run', line: 1, text: 'the table property colocate_with' },
    { method: 'B.round', line: 1, text: 'a running schema change or rollup' },
  ];
  const code = summaryOf([methodOf('a/A.run')], hit, { guards, needs }, [methodOf('a/B.round', 10, 'A.run')]);
  expect(untriedLines(code)).toEqual([`not tried in A.run: no changed line ran${hint}`]);
});

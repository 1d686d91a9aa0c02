import { expect, test } from 'vitest';
import { incidentOfDifference } from './incidents.ts';
import { type Difference, type Hop, reportIn } from './report.ts';

const vocabulary = { commands: [{ do: 'advance', seconds: 5 }], nameOfBackend: (id: string) => `b${id}` } as const;
const toReplicas: readonly Hop[] = [
  { key: '10', type: 'Database', expected: { fullQualifiedName: 'd1' } },
  { key: '11', type: 'OlapTable', expected: { name: 't1' } },
  { key: '12', type: 'Partition', expected: { name: 'p1' } },
  { key: '13', type: 'PhysicalPartition', expected: { name: 'p1_13', visibleVersion: '3' } },
  { key: '14', type: 'LocalTablet', place: 0 },
  { key: 'replicas', field: 'LocalTablet.replicas' },
];
const sound = { backendId: '2', version: '3', lastSuccessVersion: '3', lastFailedVersion: '-1' };
const common = { check: 'follower', since: 0, step: 0, how: 'lower', expected: '3', actual: '2' } as const;

function lower(key: string, onLeader: Hop['expected'] = {}, rest: Partial<Difference> = {}) {
  const replica = { key: '15', type: 'Replica', expected: { ...sound, ...onLeader }, actual: { ...sound, [key]: '2' } };
  const path = [...toReplicas, replica, { key, field: `Replica.${key}` }];
  return incidentOfDifference({ ...common, operations: ['OP_ADD_REPLICA_V2'], path, ...rest }, vocabulary);
}

test("a difference is told in the scenario's words, and its kind has no id", () => {
  expect(lower('minReadableVersion')).toMatchObject({
    kind: 'Replica.minReadableVersion lower',
    message:
      'replica t1.p1[0] on b2: Replica.minReadableVersion is 3 on the leader, but 2 on a follower. It goes back to step 1 (advance), which journaled OP_ADD_REPLICA_V2',
  });
});

test('an oldest readable version of -1 is harmless only while the leader allows every version too', () => {
  const beside = (expected: string) => lower('minReadableVersion', {}, { expected, actual: '-1' }).isHarmless;
  expect(['0', '1', '2'].map(beside)).toEqual([true, true, undefined]);
});

test('a follower may lag only in a failed replica, or in an invisible version that is not journaled', () => {
  expect(lower('version', { version: '4', lastSuccessVersion: '4' }).isHarmless).toBe(true);
  expect(lower('version', { lastFailedVersion: '4' }).isHarmless).toBe(true);
  expect(lower('version').isHarmless).toBeUndefined();
  expect(lower('minReadableVersion').isHarmless).toBeUndefined();
  expect(lower('minReadableVersion', { lastFailedVersion: '4' }).isHarmless).toBe(true);
});

test('what a follower may lack, an image may not lose', () => {
  expect(lower('rowCount').isHarmless).toBe(true);
  expect(lower('rowCount', {}, { check: 'image' }).isHarmless).toBeUndefined();
});

test('a follower may lack a clone, but no finished replica', () => {
  const path = [...toReplicas, { key: '15', type: 'Replica', expected: sound }];
  const missing = (state: string) => lower('', {}, { path, how: `missing ${state}`, actual: '' }).isHarmless;
  expect(['CLONE', 'NORMAL'].map(missing)).toEqual([true, undefined]);
});

test('a report in another form is refused', () => {
  expect(() => reportIn('{"checked":["leak"],"differences":[],"failures":[]}')).toThrow(/checked/);
});

test('only in a broker load may a follower count other tries', () => {
  const inJob = (type: string) =>
    lower(
      '',
      {},
      {
        path: [
          { key: '20', type, expected: {} },
          { key: 'retryTime', field: 'LoadJob.retryTime' },
        ],
      },
    );
  expect(['BrokerLoadJob', 'InsertLoadJob'].map((type) => inJob(type).isHarmless)).toEqual([true, undefined]);
});

test('a follower may lack what only a running optimize job reads of its tasks, but no task', () => {
  const isHarmless = (field: string, how: string, expected: string, actual: string) =>
    lower('', {}, { path: [{ key: 'tasks', field }], how, expected, actual }).isHarmless;
  expect(isHarmless('OptimizeJobV2.rewriteTasks', 'missing UNKNOWN', 'OptimizeTask[id=1]', '')).toBe(true);
  expect(isHarmless('TaskManager.nameToTaskMap', 'different', 'OptimizeTask[id=1]', 'Task[id=1]')).toBe(true);
  expect(isHarmless('TaskManager.nameToTaskMap', 'different', 'OtherTask[id=1]', 'Task[id=1]')).toBeUndefined();
  expect(isHarmless('TaskManager.nameToTaskMap', 'missing UNKNOWN', 'OptimizeTask[id=1]', '')).toBeUndefined();
});

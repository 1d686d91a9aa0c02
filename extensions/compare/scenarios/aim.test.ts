import { expect, test } from 'vitest';
import type { Guard, Mention } from '../../../adapters/adapter.ts';
import { seeded } from '../../../engine/scenarios/seeded.ts';
import { createTable } from '../../../model/commands/script.ts';
import { activities } from '../../../model/commands/unmodelled.ts';
import { subjects, subjectsToCompare } from '../../../model/grammar/grammar.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { countOf } from '../../../model/util/lists.ts';
import { oneByCues } from '../../simulation/scenarios/cues.ts';
import { subjectsToward } from '../../simulation/scenarios/everyStatement.ts';
import { concurrencyOf, cuesOf, type Edit } from './aim.ts';
import { otherValuesOf, propertiesNamedBy, withGuards } from './guards.ts';

/** Line 10 of a method, with this digest. */
function edit(mentions: readonly Mention[], guards: readonly Guard[] = [], digest = 1): Edit {
  const lines = [{ number: 10, digest, targets: [], probe: 0, branches: [], call: 'B.b' }];
  return { method: { file: 'A.java', name: 'A.check', digest, lines }, lines, surroundings: { guards, mentions } };
}

test.each([
  ['a caller', edit([], [{ kind: 'caller', name: 'RollupJobV2.runRunningJob', distance: 1 }]), 'rollup'],
  ['the edited line', edit([{ line: 10, symbol: 'ReplicaState.DECOMMISSION' }]), 'decommission'],
])('the activity that %s names is drawn most, and the others still are', (_, edited, activity) => {
  const random = seeded(1);
  const drawn = Array.from({ length: 400 }, () => oneByCues(random, cuesOf([edited]), activities, (name) => name));
  expect(countOf(drawn, (each) => each === activity)).toBeGreaterThan(200);
  expect(new Set(drawn).size).toBe(activities.length);
});

test('a setting and a table property on the way are turned alone and together', () => {
  const guards: readonly Guard[] = [
    { kind: 'setting', name: 'enable_it', distance: 0, value: 'true' },
    { kind: 'property', name: 'write_quorum', distance: 0 },
  ];
  const scenario = { profile: '', suite: '', topology: plainCluster(3), commands: [createTable()], choices: [[]] };
  const random = seeded(1);
  const drawn = Array.from({ length: 40 }, () =>
    withGuards(scenario, guards, 2, random)
      .commands.map((each) => each.do)
      .join(' '),
  );
  expect(new Set(drawn)).toEqual(
    new Set([
      'createTable',
      'setConfig createTable',
      'createTable alterWriteQuorum',
      'setConfig createTable alterWriteQuorum',
    ]),
  );
});

test.each([
  ['keep_job_second', '86400', ['2', '10']],
  ['wait_ms', '1000', ['60000']],
  ['max_tasks', '500', ['1', '2']],
  ['max_tasks', '-1', ['1']],
  ['share', '0.4', ['0.04', '0.8']],
  ['check_interval_ms', '20000', []],
  ['tablet_sched_min_clone_task_timeout_sec', '10', ['5']],
])('%s = %s is tried with %j', (name, value, others) => {
  expect(otherValuesOf(name, value)).toEqual(others);
});

test('the subject of a statement that reaches the change comes first', () => {
  const [first = 0] = subjectsToward([{ kind: 'statement', name: 'CreateResourceGroupStmt', distance: 2 }]);
  expect(subjectsToCompare[first]).toBe(subjects.resourceGroups);
});

test('races are for a change that touches a lock or shared state, or moves a line in a method with a lock', () => {
  const at = (line: number, role: NonNullable<Mention['role']>): readonly Mention[] => [{ line, symbol: 'B.b', role }];
  const ofTarget = (changed: Edit, ...base: Edit[]) => concurrencyOf({ base, target: [changed] });
  expect([
    ofTarget(edit(at(10, 'lock'))),
    ofTarget(edit(at(10, 'state'))),
    ofTarget(edit(at(3, 'lock')), edit(at(3, 'lock'), [], 2)),
    ofTarget(edit(at(3, 'lock')), edit(at(3, 'lock'))),
    ofTarget({ ...edit([]), surroundings: undefined }),
  ]).toEqual(['lock', 'state', 'nothing', 'lock', 'lock']);
});

test('one more copy of a finally block, and a deleted method, touch no lock', () => {
  const unlocking = edit([{ line: 10, symbol: 'Locker.unlock', role: 'lock' }]);
  const copies = [...unlocking.lines, ...unlocking.lines.map((line) => ({ ...line, probe: 1 }))];
  const copied = { ...unlocking, method: { ...unlocking.method, lines: copies } };
  expect(concurrencyOf({ base: [], target: [copied] })).toBe('nothing');
  expect(concurrencyOf({ base: [unlocking], target: [] })).toBe('nothing');
  expect(concurrencyOf({ base: [{ ...unlocking, bordering: [] }], target: [] })).toBe('lock');
});

test('a table property that an edited line only names is a guard too', () => {
  const namedAt = (line: number) => propertiesNamedBy(cuesOf([edit([{ line, symbol: 'Index.isColocateTable' }])]));
  expect([namedAt(10), namedAt(30)]).toEqual([[{ kind: 'property', name: 'colocate_with', distance: 0 }], []]);
});

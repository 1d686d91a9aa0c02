import { expect, test } from 'vitest';
import type { AsyncAdapter, Method, Surroundings } from '../../../adapters/adapter.ts';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { asAsync, stubStepping } from '../../../adapters/testing/doubles.ts';
import { profiles } from '../../../model/profile.ts';
import { recordBase } from '../bases.ts';
import { compareBuilds } from '../compare.ts';
import { untriedLines } from '../reports/code.ts';
import { verdictLine } from '../reports/words.ts';
import { mergedResults } from '../results/merge.ts';
import { gateVerdict } from '../results/verdict.ts';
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

test.each([
  ['a lambda in a method that only the subjects call', 'lambda$send', 'Utils.send', 'PublishVersionDaemon.run', true],
  ['an anonymous class in a method with a name of the subjects', 'run', 'Utils.publish', 'Planner.plan', true],
  ['a lambda whose method is called by an inner class', 'lambda$send', 'Utils.send', 'TabletScheduler$Slot.take', true],
  ['a lambda in any other method', 'lambda$send', 'Utils.send', 'Planner.plan', undefined],
])('%s counts as that method does', (_, member, name, caller, counts) => {
  const owners = [{ name, callers: [caller] }];
  expect(summaryOf([methodOf(`lake/Utils.${member}`)], [], { owners }).subjectsUntried).toBe(counts);
});

const reference = memoryAdapter(profiles['documented-3.4']);
const search = { suites: ['replication'], runs: 1, length: 2 } as const;

/** A build of which every scenario hits these probes. Each of its methods stands in one that the scheduler calls. */
function buildOf(methods: readonly Method[], hit: readonly number[] = [], others = {}): AsyncAdapter {
  const owners = [{ name: 'Utils.send', callers: ['TabletScheduler.schedule'] }];
  return {
    ...asAsync(reference, () => ({ hits: async () => new Map(hit.map((probe) => [probe, 1])) })),
    target: 'stepped',
    stepping: {
      ...stubStepping,
      code: async () => ({ methods, others }),
      surroundings: async (asked) => asked.map(() => ({ guards: [], mentions: [], owners })),
    },
  };
}

test('an untried lambda of the subjects is no pass against a recorded base either', { tags: 'long' }, async () => {
  const base = await recordBase(buildOf([]), search);
  const result = await compareBuilds({ base, target: buildOf([methodOf('lake/Utils.lambda$send')]), ...search });
  expect(gateVerdict(result)).toBe('unknown');
});

const tried = methodOf('clone/TabletChecker.check');
const triedProbes = [0, 1, 2, 3];
const repair = methodOf('clone/TabletChecker.repair', 10);
const plainRepair = { ...repair, lines: repair.lines.slice(1) };

test.each([
  ['a condition of the subjects that never ran', repair, [], ['unknown', 'unknown']],
  ['one that went only one way', repair, [10, 11, 13], ['unknown', 'unknown']],
  ['one that went both ways', repair, [10, 11, 12], ['unchanged', 'unchanged']],
  ['an untried condition elsewhere', methodOf('sql/Planner.plan', 10), [], ['unchanged', 'unknown']],
  ['a line without a condition that never ran', plainRepair, [], ['unknown', 'unknown']],
  ['one that ran', plainRepair, [13], ['unchanged', 'unchanged']],
  ['a constructor that runs at the start', methodOf('clone/TabletChecker.<init>', 10), [], ['unchanged', 'unchanged']],
])('a method that was tried, and %s', { tags: 'long' }, async (_, other, hit, [byDefault, everywhere]) => {
  const target = buildOf([tried, other], [...triedProbes, ...hit]);
  const result = await compareBuilds({ base: buildOf([]), target, ...search });
  expect([undefined, true, false].map((choice) => gateVerdict(result, choice))).toEqual([
    byDefault,
    everywhere,
    'unchanged',
  ]);
  expect(verdictLine(result)).toContain(everywhere === 'unknown' ? `not checked: ${other.name} was not` : 'no change');
});

test('a method that was tried says nothing about an unmeasured file of the subjects', { tags: 'long' }, async () => {
  const target = buildOf([tried], triedProbes, { 'com/starrocks/lake/vacuum/Vacuum.java': 1 });
  const result = await compareBuilds({ base: buildOf([]), target, ...search });
  expect(gateVerdict(result)).toBe('unknown');
  expect(verdictLine(result)).toMatch(/^not checked: Vacuum.java was not tried/);
});

const bare = { ...tried, digest: 2, lines: tried.lines.slice(1) };
const declaration = { ...methodOf('clone/TabletChecker.<declaration>'), lines: [] };

test.each([
  ['a deleted condition, against a recorded base', () => recordBase(buildOf([tried]), search), bare],
  ['a changed field', async () => buildOf([declaration]), { ...declaration, digest: 2 }],
])('%s has no line to run, and is no pass in the subjects', { tags: 'long' }, async (_, baseOf, edited) => {
  const result = await compareBuilds({ base: await baseOf(), target: buildOf([edited], triedProbes), ...search });
  expect([result, mergedResults(result, result)].map((each) => gateVerdict(each))).toEqual(['unknown', 'unknown']);
});

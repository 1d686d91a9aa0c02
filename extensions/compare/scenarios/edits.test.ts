import { expect, test } from 'vitest';
import { type Code, changedMethods } from '../../../adapters/adapter.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { Edits } from './edits.ts';

const scenario = { profile: 'documented-3.4', suite: '', topology: plainCluster(3), commands: [], choices: [] };

/** One method. The probe of a line is its index. */
function codeOf(...digests: number[]): Code {
  const lines = digests.map((digest, probe) => ({ number: probe, digest, targets: [], probe, branches: [] }));
  return { methods: [{ file: 'A.java', name: 'A.run', digest: Number(digests.join('')), lines }], others: {} };
}

const editsOf = (own: Code, other: Code): Edits => new Edits(own, changedMethods(own, other));

/** The third line has changed, and ten scenarios have reached only the first. */
function edited(): Edits {
  const edits = editsOf(codeOf(1, 2, 7), codeOf(1, 2, 3));
  for (let run = 0; run < 10; run += 1) edits.add({ scenario }, new Map([[0, 1]]));
  return edits;
}

const lengthsIn = (edits: Edits): number[] => edits.prefixes().map(({ length }) => length);

test('rare lines of the method lead the way until the changed one has run', () => {
  const edits = edited();
  expect(lengthsIn(edits)).toEqual([]);
  edits.add({ scenario }, new Map([[1, 20]]));
  expect(lengthsIn(edits)).toEqual([20]);
  edits.add({ scenario }, new Map([[2, 30]]));
  expect(lengthsIn(edits)).toEqual([30]);
});

test('variations leave a line rare, and the shortest of them are varied next', () => {
  const edits = edited();
  for (let length = 40; length >= 5; length -= 1) edits.add({ scenario, source: 'variation' }, new Map([[2, length]]));
  expect(lengthsIn(edits)).toEqual([5, 6, 7, 8]);
  for (let run = 0; run < 20; run += 1) edits.add({ scenario }, new Map([[2, 9]]));
  expect(lengthsIn(edits)).toEqual([]);
});

test('the nearer a rare line is to a changed one that has not run, the more its way weighs', () => {
  const edits = editsOf(codeOf(1, 2, 3, 7), codeOf(1, 2, 3, 4));
  for (let run = 0; run < 10; run += 1) edits.add({ scenario }, new Map(run < 3 ? [[run, run]] : []));
  const heaviestFirst = edits.prefixes().toSorted((one, other) => other.weight - one.weight);
  expect(heaviestFirst.map(({ length }) => length)).toEqual([2, 1, 0]);
});

test('a source is astray until it enters a changed method, as others do', () => {
  const edits = edited();
  for (let run = 0; run < 3; run += 1) edits.add({ scenario, source: 'statements' }, new Map());
  expect(edits.isAstray('statements')).toBe(true);
  edits.add({ scenario, source: 'statements' }, new Map([[0, 1]]));
  expect(edits.isAstray('statements')).toBe(false);
});

test('the rethrow at the end of a finally block is no line that should have run', () => {
  const lines = [1, 3, 1, 3, 4].map((number, probe) => ({
    number,
    digest: probe,
    targets: [],
    probe,
    branches: [],
    ...(number === 3 && { call: 'Lock.unlock' }),
  }));
  const edits = editsOf({ methods: [{ file: 'A.java', name: 'A.get', digest: 1, lines }], others: {} }, codeOf());
  expect(edits.coverage()).toMatchObject([{ neverRan: [1, 3] }]);
});

test('a method is new only to the first run that enters it', () => {
  const edits = editsOf(codeOf(1, 2, 7), codeOf(1, 2, 3));
  expect(edits.unentered).toHaveLength(1);
  edits.add({ scenario }, new Map([[0, 4]]));
  expect([edits.noveltyAt, edits.unentered]).toEqual([4, []]);
  edits.add({ scenario }, new Map([[0, 2]]));
  expect(edits.noveltyAt).toBeUndefined();
});

test('until a method is entered, the scenarios that came closest in its caller are varied', () => {
  const [edit = expect.unreachable()] = changedMethods(codeOf(7), codeOf(1));
  const lines = [10, 11, 12].map((probe) => ({
    ...{ number: probe, digest: probe, targets: [], probe, branches: [] },
    ...(probe === 12 && { call: 'A.run' }),
  }));
  const code = { methods: [edit.method, { file: 'B.java', name: 'B.check', digest: 2, lines }], others: {} };
  const guards = ['A.run', 'B.check'].map((name, distance) => ({ kind: 'caller', name, distance }) as const);
  const edits = new Edits(code, [{ ...edit, surroundings: { guards, mentions: [] } }]);
  for (let run = 0; run < 10; run += 1) edits.add({ scenario }, new Map([[10, 1]]));
  edits.add({ scenario }, new Map([[11, 20]]));
  expect(lengthsIn(edits)).toEqual([20]);
  edits.add({ scenario }, new Map([[0, 30]]));
  expect(lengthsIn(edits)).toEqual([30]);
});

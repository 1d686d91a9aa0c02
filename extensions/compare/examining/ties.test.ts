import { expect, test } from 'vitest';
import { testScenario } from '../../../engine/testing/index.ts';
import { divergenceOf } from '../traces/divergence.ts';
import { recordedTrace } from '../traces/trace.ts';
import type { CanonicalRow } from '../types.ts';
import { isTie } from './ties.ts';

const commands = [{ do: 'advance', seconds: 1 }] as const;
const scenario = testScenario(commands);

function isStrictTie(before: CanonicalRow[], base: CanonicalRow[], target: CanonicalRow[]): boolean {
  const traceOf = (rows: CanonicalRow[]) =>
    recordedTrace({ scenario, broken: [], timeline: [before, rows].map((changed) => ({ changed, gone: [] })) });
  return isTie(divergenceOf(scenario, { base: traceOf(base), target: traceOf(target) }) ?? expect.unreachable(), true);
}

function task(tablet: string, cells: CanonicalRow['cells']): CanonicalRow {
  return { subject: 'task', name: `task 1 of ${tablet}`, owners: [tablet], cells };
}

function holder(backend: string, Score: string, Version: string): CanonicalRow[] {
  return [
    { subject: 'score', name: `HDD load of ${backend}`, owners: [backend], cells: { Score } },
    { subject: 'replica', name: `replica t on ${backend}`, owners: [backend, 't'], cells: { Version } },
  ];
}

test.each([
  ['VERSION_INCOMPLETE', '0.9', '1', true],
  ['VERSION_INCOMPLETE', '0.5', '2', false],
  ['REPLICA_MISSING', '0.9', '1', false],
  ['REPLICA_MISSING', '0.5', '1', true],
])(
  'for %s, a destination with load %s and version %s equals one with 0.5 and 1: %s',
  (Status, load, version, isEqual) => {
    const before = [...holder('b1', '0.5', '1'), ...holder('b2', load, version)];
    expect(isStrictTie(before, [task('t', { Status, To: 'b1' })], [task('t', { Status, To: 'b2' })])).toBe(isEqual);
  },
);

test.each([
  ['LOW', true],
  ['HIGH', false],
])('a task of priority LOW may start in place of one of %s: %s', (Priority, isEqual) => {
  const tasks = (one: string, other: string) => [
    task('t', { State: one, Priority: 'LOW', Status: 'REPLICA_MISSING' }),
    task('u', { State: other, Priority, Status: 'VERSION_INCOMPLETE' }),
  ];
  expect(isStrictTie([], tasks('PENDING', 'RUNNING'), tasks('RUNNING', 'PENDING'))).toBe(isEqual);
});

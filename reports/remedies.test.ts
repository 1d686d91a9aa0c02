import { expect, test } from 'vitest';
import type { Capability } from '../adapters/adapter.ts';
import type { CampaignResult, PropertyResult } from '../engine/index.ts';
import { remediesOf } from './remedies.ts';

function lacking(target: string, unable: readonly Capability[], more: Partial<PropertyResult> = {}): CampaignResult {
  const described = { id: 'WQ-16', title: '', clauses: [], level: 'must', suite: 'replication', exercised: 0 } as const;
  const properties = [{ ...described, verdict: 'unknown', unable, ...more } as const];
  return {
    verdict: 'unknown',
    target,
    profile: 'documented-3.4',
    seed: 1,
    runs: 1,
    commands: 1,
    properties,
    counterexamples: [],
  };
}

test('a certificate that is withheld for what the target cannot do says what to change', () => {
  expect(remediesOf(lacking('containers:starrocks@3.4', ['stallPublish', 'setConfig']))).toEqual([
    'to check more, use: programs for stallPublish in --faults; --tune',
    'to certify the rest, add --without stallPublish,setConfig',
  ]);
  expect(remediesOf(lacking('mysql://root@fe:9030/', ['laws']))).toEqual([
    expect.stringContaining('--deviations starrocks-3.4'),
  ]);
  expect(remediesOf(lacking('module:mine.ts', ['laws']))).toEqual([
    'to certify the rest, list under `unable` in a file for --deviations: laws',
  ]);
});

test('what stands in nobody’s way needs no remedy', () => {
  expect(remediesOf(lacking('memory', ['laws'], { tolerated: true }))).toEqual([]);
  expect(remediesOf(lacking('memory', ['laws'], { level: 'should' }))).toEqual([]);
});

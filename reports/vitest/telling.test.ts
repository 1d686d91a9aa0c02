import { expect, test } from 'vitest';
import type { CampaignResult, PropertyResult } from '../../engine/index.ts';
import { findingsOf } from '../findings.ts';
import { shardOf } from './options.ts';
import { endingOf, whyNoVerdict } from './telling.ts';
import { Violation } from './violation.ts';

function judged(property: Partial<PropertyResult>, rest: Partial<CampaignResult> = {}) {
  const head = { id: 'SL-4', title: 'a title', clauses: [], level: 'must', suite: 'balancing', exercised: 1 } as const;
  const result: CampaignResult = {
    ...{ verdict: 'conforms', target: 'x', profile: 'documented-3.4', seed: 1, runs: 1, commands: 1 },
    ...{ properties: [{ ...head, verdict: 'pass', ...property }], counterexamples: [] },
    ...rest,
  };
  return findingsOf(result, { out: 'out', named: undefined, complete: true });
}

test('a known deviation is skipped with its reason', () => {
  const known = [{ property: 'SL-4', kinds: ['slot not released'], reason: 'slots leak', seen: true }];
  const deviations = { known, notJudged: [], outdated: [] };
  expect(endingOf('SL-4', judged({ verdict: 'fail', tolerated: true }, { deviations }))).toEqual({
    kind: 'skip',
    why: 'known: slots leak',
  });
});

test('what could not be judged fails a MUST and skips a SHOULD', () => {
  const open = { verdict: 'unknown', reason: 'it broke\noff' } as const;
  expect(endingOf('SL-4', judged(open))).toEqual({ kind: 'fail', why: 'unknown: it broke off' });
  expect(endingOf('SL-4', judged({ ...open, level: 'should' }))).toMatchObject({ kind: 'skip' });
  expect(endingOf('SN-1', judged({}))).toMatchObject({ kind: 'skip', why: expect.stringContaining('not checked') });
});

test('a test waits, and is not merely skipped, if the system has broken off', () => {
  const open = { verdict: 'unknown', reason: 'gone', reasonId: 'interrupted' } as const;
  const findings = judged(open, { interrupted: { fault: 'timeout', message: 'gone' } });
  expect(endingOf('SL-4', findings).kind).toBe('waits');
});

test('a file whose only properties are waived does not pass, also as a shard', () => {
  const { result } = judged({ verdict: 'unknown', reasonId: 'unable', unable: ['laws'] });
  expect(whyNoVerdict(result, true)).toContain('none of the properties');
});

test('shards have every property once', () => {
  const all = [1, 2, 3, 4, 5, 6, 7];
  expect(['1/3', '2/3', '3/3'].flatMap((shard) => shardOf(all, shard)).sort()).toEqual(all);
  for (const shard of ['0/3', '4/3', 'a/b', '1']) expect(() => shardOf(all, shard)).toThrow(/part of a whole/);
});

test('a headline is not called a violation twice', () => {
  expect(new Violation('Violation: writes are lost').stack).toBe('Violation: writes are lost');
});

import { describe, expect, test } from 'vitest';
import type { Capability } from '../../adapters/adapter.ts';
import type { Counterexample } from '../running/findings.ts';
import { recordOf } from '../search/evidence/records.ts';
import type { Deviations, KnownDeviation } from '../tolerating/deviation.ts';
import { judgedWithList } from './deviations.ts';
import type { CampaignResult, PropertyResult } from './types.ts';

const capabilities: ReadonlySet<Capability> = new Set(['laws']);
const circumstances = { today: '2026-06-15', complete: true, capabilities };
const leak: KnownDeviation = { property: 'SL-4', kinds: ['slot not released'], reason: 'slots leak' };
const passing = property('WQ-1', { verdict: 'pass' });

function property(id: string, rest: Partial<PropertyResult>): PropertyResult {
  const head = { id, title: id, clauses: [], level: 'must', suite: 'balancing', exercised: 1 } as const;
  return { ...head, verdict: 'pass', ...rest };
}

function counterexample(id: string, kind: string): Counterexample {
  const evidence = { form: 'law', calls: [] } as const;
  const found = { foundCommands: 1, foundRun: 1, shrinkExecutions: 0 };
  return { property: id, kind, message: kind, clauses: [], evidence, ...found };
}

/** A campaign of 100 runs in which SL-4 failed in these ways. */
function campaign(kinds: readonly string[], rest: readonly PropertyResult[] = [passing]): CampaignResult {
  const head = {
    verdict: 'violates',
    target: 'x',
    profile: 'documented-3.4',
    seed: 1,
    runs: 100,
    commands: 15_000,
  } as const;
  const passingSlots = property('SL-4', {});
  const records = [passingSlots, ...rest].map((each) => ({
    ...recordOf(each.id, each),
    ...(each.unable && { unable: each.unable }),
  }));
  return {
    ...head,
    records,
    properties: [passingSlots, ...rest],
    counterexamples: kinds.map((kind) => counterexample('SL-4', kind)),
  };
}

function known(deviations: readonly KnownDeviation[], unable: Deviations['unable'] = []): Deviations {
  return { profile: 'documented-3.4', deviations, unable };
}

function judged(result: CampaignResult, deviations: Deviations): readonly [string, ...string[]] {
  const { verdict, deviations: list } = judgedWithList(result, deviations, circumstances);
  return [verdict, ...(list?.outdated ?? [])];
}

describe('a known deviation', () => {
  test('is tolerated when it fails as it is listed', () => {
    const result = judgedWithList(campaign(['slot not released']), known([leak]), circumstances);
    expect(result.verdict).toBe('conforms');
    expect(result.properties[0]).toMatchObject({ id: 'SL-4', verdict: 'fail', tolerated: true });
    expect(result.deviations).toEqual({ known: [{ ...leak, seen: true }], notJudged: [], outdated: [] });
  });

  test('does not excuse another kind of divergence of the same property', () => {
    expect(judged(campaign(['slot not released', 'too many moves']), known([leak]))).toEqual(['violates']);
    expect(judged(campaign(['too many moves']), known([leak]))).toEqual([
      'violates',
      'SL-4 (slot not released) is listed, but fails differently: too many moves',
    ]);
  });

  test('does not excuse another kind because it was seen once only', () => {
    const result = campaign(['slot not released', 'too many moves']);
    const [sure, once] = result.counterexamples;
    if (sure === undefined || once === undefined) throw new Error('there are two');
    const counterexamples = [sure, { ...once, repetition: { runs: 3, failures: 0 } }];
    expect(judged({ ...result, counterexamples }, known([leak]))).toEqual(['violates']);
  });

  test('forbids the certificate when it passes', () => {
    expect(judged(campaign([]), known([leak]))).toEqual(['unknown', expect.stringContaining('is listed, but passes')]);
  });

  test('that is seldom seen may stay away in a short campaign, but not in a long one', () => {
    expect(judged(campaign([]), known([{ ...leak, withinRuns: 101 }]))).toEqual(['conforms']);
    expect(judged(campaign([]), known([{ ...leak, withinRuns: 100 }]))[0]).toBe('unknown');
  });

  test('may stay away where the target cannot do what it takes, and only there', () => {
    const needing = (...needs: readonly Capability[]) => known([{ ...leak, needs }]);
    expect(judged(campaign([]), needing('laws'))[0]).toBe('unknown');
    expect(judged(campaign([]), needing('laws', 'virtualTime'))).toEqual(['conforms']);
    const { deviations } = judgedWithList(campaign([]), needing('laws', 'virtualTime'), circumstances);
    expect(deviations?.known).toMatchObject([{ seen: false, lacking: ['virtualTime'] }]);
    expect(judged(campaign(['slot not released']), needing('virtualTime'))).toEqual(['conforms']);
  });

  test('is not missed after many short scenarios in real time', () => {
    expect(judged({ ...campaign([]), commands: 1_500 }, known([{ ...leak, withinRuns: 100 }]))).toEqual(['conforms']);
  });

  test('with onlyThere hides nothing on a target that lacks what it needs', () => {
    const only = (need: Capability) => known([{ ...leak, needs: [need], onlyThere: true }]);
    expect(judged(campaign(['slot not released']), only('laws'))).toEqual(['conforms']);
    expect(judged(campaign(['slot not released']), only('virtualTime'))).toEqual(['violates']);
  });

  test('counts as a violation from the day after the last one', () => {
    const until = (day: string) => known([{ ...leak, until: day }]);
    expect(judged(campaign(['slot not released']), until('2026-06-15'))).toEqual(['conforms']);
    expect(judged(campaign(['slot not released']), until('2026-06-14'))).toEqual([
      'violates',
      'SL-4 (slot not released) was tolerated until 2026-06-14: it still fails; repair it, or give it a new date',
    ]);
  });

  test('forbids the certificate when its property was not exercised', () => {
    const vacuous = property('SL-5', { verdict: 'vacuous', level: 'should', reason: 'nothing to judge' });
    const listed = known([{ ...leak, property: 'SL-5' }]);
    expect(judged(campaign([], [passing, vacuous]), listed)).toEqual([
      'unknown',
      'SL-5 (slot not released) is listed, but was not exercised: the property is vacuous, nothing to judge',
    ]);
  });

  test('of a property that is not among those judged says nothing', () => {
    expect(judged(campaign([]), known([{ ...leak, property: 'SN-1' }]))).toEqual(['conforms']);
  });
});

describe('what a target is unable to do', () => {
  const law = property('WQ-2', { verdict: 'unknown', unable: ['laws', 'choices'] });
  const because = (...capabilities: Deviations['unable'][number]['capabilities']) =>
    known([], [{ capabilities, reason: 'it is a live system' }]);

  test('excuses a property only when all of it is listed', () => {
    expect(judged(campaign([], [passing, law]), because('laws', 'choices'))).toEqual(['conforms']);
    expect(judged(campaign([], [passing, law]), because('laws'))).toEqual(['unknown']);
  });

  test('excuses nothing that is unknown for another reason', () => {
    const broken = property('WQ-2', { verdict: 'unknown', reason: 'the target broke off' });
    const interrupted = { fault: 'disconnected', message: 'the target broke off' };
    expect(judged({ ...campaign([], [passing, broken]), interrupted }, because('laws'))).toEqual(['unknown']);
  });

  test('excuses nothing where the target can do it', () => {
    expect(judged(campaign([]), because('load'))).toEqual(['conforms']);
    expect(judged(campaign(['slot not released']), because('load'))).toEqual(['violates']);
  });

  test('leaves nothing to say about a deviation that cannot be judged there', () => {
    const { unable } = because('laws', 'choices');
    const listed = known([{ property: 'WQ-2', kinds: ['law broken'], reason: 'rounds down' }], unable);
    expect(judged(campaign([], [passing, law]), listed)).toEqual(['conforms']);
  });

  test('is no certificate when nothing is left to judge', () => {
    const result = { ...campaign([]), properties: [law] };
    expect(judged(result, because('laws', 'choices'))).toEqual(['unknown']);
  });
});

test('a campaign that goes on calls nothing outdated, and conforms to nothing yet', () => {
  const open = property('WQ-1', { verdict: 'unknown', reason: 'the run has not ended' });
  const result = judgedWithList(campaign(['slot not released'], [open]), known([leak, { ...leak, property: 'WQ-1' }]), {
    ...circumstances,
    complete: false,
  });
  expect(result.verdict).toBe('unknown');
  expect(result.deviations?.outdated).toEqual([]);
});

test('no habit is expected to show on a running cluster, however long the run', () => {
  const list = { profile: 'documented-3.4', deviations: [{ ...leak, habit: 'leak', withinRuns: 1 }], unable: [] };
  const verdictOn = (able: Capability) =>
    judgedWithList(campaign([]), list, { ...circumstances, capabilities: new Set([able]) }).verdict;
  expect([verdictOn('advance'), verdictOn('virtualTime')]).toEqual(['conforms', 'unknown']);
});

test('a law that the target does not answer is excused only by a listed inability, which excuses no other property', () => {
  const unanswered = (id: string) =>
    campaign([], [property(id, { verdict: 'unknown', reasonId: id === 'WQ-4' ? 'unanswered' : 'limit' })]);
  const listed = known([], [{ capabilities: ['laws'], reason: 'it answers only some' }]);
  expect(judged(unanswered('WQ-4'), listed)).toEqual(['conforms']);
  expect(judged(unanswered('WQ-4'), known([]))).toEqual(['unknown']);
  expect(judged(unanswered('WQ-3'), listed)).toEqual(['unknown']);
});

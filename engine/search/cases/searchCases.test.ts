import { setImmediate } from 'node:timers/promises';
import * as fc from 'fast-check';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { TargetError } from '../../../adapters/adapter.ts';
import { caseResult, caseVerdict } from '../../verdict/cases.ts';
import { runRecords } from '../../verdict/judge.ts';
import { fold } from '../evidence/fold.ts';
import { shardRecords } from '../evidence/shard.ts';
import type { CaseOptions, CasePlace } from './context.ts';
import { obstacles } from './obstacles.ts';
import { emptyResult, mergeResults, pendingGoal } from './result.ts';
import { searchCases } from './searchCases.ts';
import type { CaseFailure, CaseTarget, RunOptions } from './target.ts';

type Target = CaseTarget<number[], boolean>;

const zeroStored = { id: 'zero', text: 'zero was stored' };

function failingIf(
  fails: (numbers: number[], options: RunOptions) => boolean,
  more: Partial<CaseFailure> = {},
): Target {
  const failure = { property: 'P-1', kind: 'lost', message: 'a number is lost', ...more };
  return {
    properties: [{ id: 'P-1', title: 'numbers are kept' }],
    arbitrary: fc.array(fc.nat(100)),
    sizeOf: ({ length }) => length,
    run: async (numbers, options) => fails(numbers, options),
    check: (numbers, hasFailed) => ({
      failures: hasFailed ? [failure] : [],
      exercised: { 'P-1': numbers.length },
      situations: numbers.includes(0) ? [zeroStored.id] : [],
    }),
  };
}

const hasLarge = (numbers: number[]): boolean => numbers.some((each) => each >= 50);
const sound = failingIf(() => false);

async function searched(target: Target, options: Partial<CaseOptions<number[], boolean>> = {}) {
  const result = await searchCases(target, { seed: 1, runs: 40, shrinkExecutions: 500, ...options });
  return { ...result, ...caseVerdict(target.properties, result) };
}

test('a sound target conforms, but only if its property was checked', async () => {
  expect(await searched(sound)).toMatchObject({ verdict: 'conforms', runs: 40 });
  expect(await searched(sound, { runs: 0 })).toMatchObject({
    verdict: 'unknown',
    properties: [{ verdict: 'vacuous' }],
  });
});

test('a property that no case has exercised names what has ended its case', async () => {
  const cases = [{ id: 'empty', name: 'empty', scenario: [] }];
  const goals = [{ situation: zeroStored, decides: ['P-1'], isOptional: true, cases }];
  const check = () => ({ failures: [], exercised: {}, obstacle: 'a node has not rejoined' });
  const { properties } = await searched({ ...sound, goals, check }, { runs: 0 });
  expect(properties[0]?.reason).toBe('no case exercised it; a node has not rejoined');
});

test('the first shard does not pass if its time has ended before a fixed case', async () => {
  const cases = [{ id: 'zero', name: 'zero', scenario: [0] }];
  const goal = { situation: zeroStored, decides: ['P-1'], cases };
  const result = { ...emptyResult(), exercised: { 'P-1': 1 }, goals: [pendingGoal(goal, obstacles.outOfTime)] };
  const records = runRecords(caseResult(sound, result, { target: 'numbers', seed: 1 }));
  expect(fold(shardRecords({ index: 1, count: 2 }, records, 1)).verdict).toBe('unknown');
});

test('a failure is shrunk, also where the arbitrary needs its context for that', async () => {
  const arbitrary = fc.array(fc.nat(50).map((each) => 2 * each));
  expect(await searched({ ...failingIf(hasLarge), arbitrary })).toMatchObject({
    verdict: 'violates',
    runs: 40,
    findings: [{ scenario: [50] }],
  });
});

test('failures with one cause are one finding, the gravest comes first, and one that another explains is folded', async () => {
  const failure = (
    property: string,
    name: string,
    gravity: number,
    ...explainedBy: readonly string[]
  ): CaseFailure => ({
    ...{ property, kind: name, message: name, precedence: gravity },
    cause: { name, gravity, explainedBy },
  });
  const failures = [
    [failure('P-1', 'slight', 5)],
    [failure('P-3', 'echo', 1, 'grave')],
    [failure('P-1', 'grave', 2), failure('P-2', 'grave', 0)],
  ];
  const target: Target = {
    ...sound,
    properties: ['P-1', 'P-2', 'P-3'].map((id) => ({ id, title: id })),
    check: ([nth = 0]) => ({ failures: failures[nth] ?? [], exercised: {} }),
  };
  const search = (...stored: readonly number[]) =>
    searched(target, { runs: 0, shrinkExecutions: 0, stored: stored.map((nth) => [nth]) });
  const whole = await search(0, 1, 2);
  expect(whole.properties.map(({ verdict }) => verdict)).toEqual(['fail', 'fail', 'fail']);
  for (const { findings } of [whole, mergeResults([await search(0, 1), await search(2)])])
    expect(findings.map((each) => [each.failure.kind, each.failure.property, each.alsoBreaks?.toSorted()])).toEqual([
      ['grave', 'P-2', ['P-1', 'P-3']],
      ['slight', 'P-1', undefined],
    ]);
});

test('a shrunk case that passes on a fresh target is not reported', async () => {
  const soiled = failingIf((numbers, { purpose }) => purpose === 'shrink' || hasLarge(numbers));
  expect((await searched(soiled, { runs: 0, stored: [[1, 70]] })).findings).toMatchObject([{ scenario: [1, 70] }]);
});

test('a failure that may be an accident counts only if it recurs', async () => {
  const once = failingIf((_, { purpose }) => purpose === 'search', { mustRecur: true });
  expect(await searched({ ...once, attempts: 3 })).toMatchObject({
    verdict: 'conforms',
    findings: [{ status: 'unconfirmed', repetition: { runs: 3, failures: 0 } }],
  });
  expect((await searched(failingIf(hasLarge, { mustRecur: true }))).verdict).toBe('violates');
});

test.each(['confirm', 'shrink'])(
  'another failure that shows only in a run to %s counts, unless it must recur',
  async (when) => {
    const failure = (kind: string, mustRecur: boolean) => ({ property: 'P-1', kind, message: kind, mustRecur });
    const target: CaseTarget<number[], string> = {
      ...{ properties: sound.properties, arbitrary: sound.arbitrary, sizeOf: sound.sizeOf },
      run: async (_, { purpose }) => purpose,
      check: (_, purpose) => ({
        exercised: {},
        failures:
          purpose === when ? [failure('lost', false), failure('slow', true)] : [failure('first', when === 'confirm')],
      }),
    };
    const { findings } = await searchCases(target, { seed: 1, runs: 0, shrinkExecutions: 1, stored: [[1, 2]] });
    expect(findings).toMatchObject([
      { failure: { kind: 'first' } },
      { failure: { kind: 'lost' }, status: 'violation' },
    ]);
  },
);

test('bail ends the other lanes, which add no second finding of the property', async () => {
  const run: Target['run'] = async ([first], { isOver }) => {
    while (first === 2 && !isOver()) await setImmediate();
    return true;
  };
  const check: Target['check'] = ([first]) => ({
    exercised: {},
    failures: [{ property: 'P-1', kind: `${first}`, message: '' }],
  });
  const { findings } = await searched(
    { ...sound, run, check, lanes: 2 },
    { stored: [[2], [1]], bail: true, shrinkExecutions: 0 },
  );
  expect(findings).toMatchObject([{ scenario: [1] }]);
});

test('a graver failure of a known kind is told while its case runs, and outlives an interruption', async () => {
  const user = new AbortController();
  const told: (number | undefined)[] = [];
  const run: Target['run'] = async ([precedence], { onFailure }) => {
    if (precedence === 6) return true;
    onFailure?.(true);
    user.abort();
    return true;
  };
  const check: Target['check'] = ([precedence]) => ({
    exercised: {},
    failures: [{ property: 'P-1', kind: 'lost', message: '', precedence }],
  });
  const { findings } = await searched(
    { ...sound, run, check },
    {
      stored: [[6], [2]],
      shrinkExecutions: 0,
      signal: user.signal,
      onProgress: (soFar) => user.signal.aborted || told.push(soFar.findings[0]?.failure.precedence),
    },
  );
  expect.soft(told.at(-1)).toBe(2);
  expect(findings).toMatchObject([{ scenario: [2] }]);
});

test('what was not seen is listed, and an optional goal decides nothing once its case has run', async () => {
  // The goals and the evidence word their situations differently, since only the ids count.
  const saw = (each: number) => ({ id: String(each), text: `saw ${each}` });
  const evidenceOf = (each: number) => ({
    situation: `read ${each}`,
    situationId: String(each),
    file: 'history',
    lines: [each],
  });
  const check: Target['check'] = (numbers) => ({
    failures: [],
    exercised: { 'P-1': 1 },
    steps: 1,
    situations: numbers.map(String),
    evidence: numbers.map(evidenceOf),
  });
  const goal = (stored: number, more = {}) => ({
    situation: saw(stored),
    decides: ['P-1'],
    cases: [{ id: `store ${stored}`, name: `store ${stored}`, scenario: [stored] }],
    ...more,
  });
  const goals = [
    goal(1, { proof: [saw(2)] }),
    goal(2, { proof: [saw(8)] }),
    goal(1),
    goal(3, { situation: saw(9), isOptional: true }),
  ];
  const places: string[] = [];
  const onCase = ({ number, total, name }: CasePlace) => places.push(`${number}/${total}: ${name}`);
  expect(await searched({ ...sound, check, goals, attempts: 3 }, { runs: 0, onCase })).toMatchObject({
    verdict: 'conforms',
    claims: [1, 2].map((each) => ({ bug: `saw ${each}`, evidence: [evidenceOf(each)] })),
    unproven: [
      { bug: 'store 2', missing: ['saw 8'] },
      { bug: 'store 3', missing: ['saw 9'] },
    ],
  });
  expect(places).toEqual(['1/3: store 1', '2/3: store 2', '3/3: store 3']);
});

test('a property passes only if a fixed case shows the situation of its goal', async () => {
  const goal = { situation: zeroStored, decides: ['P-1'] };
  const withCases = (...all: number[][]) =>
    searched({
      ...sound,
      goals: [{ ...goal, cases: all.map((scenario) => ({ id: `${scenario}`, name: `${scenario}`, scenario })) }],
    });
  expect(await withCases([1])).toMatchObject({ verdict: 'unknown', caught: [] });
  expect(await withCases([1], [0])).toMatchObject({ verdict: 'conforms', caught: ['zero was stored'], runs: 40 });
});

test('cases are told apart by their ids, so one with the title of another still runs', async () => {
  const goals = [[0], [0, 70]].map((scenario) => ({
    situation: zeroStored,
    decides: ['P-1'],
    cases: [{ id: `store-${scenario.length}`, name: 'numbers are stored', scenario }],
  }));
  expect(await searched({ ...failingIf(hasLarge), goals }, { runs: 0 })).toMatchObject({
    verdict: 'violates',
    findings: [{ source: 'numbers are stored', sourceId: 'store-2' }],
  });
});

test('the other cases of a goal do not run once its property has failed', async () => {
  const cases = [[70], [0]].map((scenario) => ({ id: `${scenario}`, name: `${scenario}`, scenario }));
  const goals = [{ situation: zeroStored, decides: ['P-1'], cases }];
  const names: string[] = [];
  await searched({ ...failingIf(hasLarge), goals }, { runs: 0, onCase: ({ name }) => names.push(name) });
  expect(names).toEqual(['70']);
});

describe('an optional goal', () => {
  const properties = [...sound.properties, { id: 'P-2', title: 'order is kept' }];
  const goalOf = (scenario: number[], ...decides: string[]) => ({
    situation: zeroStored,
    decides,
    isOptional: true,
    cases: [{ id: `${scenario}`, name: `${scenario}`, scenario }],
  });
  const hindered = { failures: [], exercised: { 'P-1': 1, 'P-2': 1 }, obstacle: 'no cut' };

  test.each([
    ['is dropped once all its properties have failed', ['P-1'], {}, ['70']],
    ['still runs for another property', ['P-1', 'P-2'], {}, ['70', '0']],
    ['still runs for a worse harm', ['P-1'], { mayHideWorse: true }, ['70', '0']],
  ])('%s', async (_, decides, more, expected) => {
    const goals = [goalOf([70], 'P-1'), goalOf([0], ...decides)];
    const names: string[] = [];
    const onCase = ({ name }: CasePlace) => names.push(name);
    await searched({ ...failingIf(hasLarge, more), properties, goals }, { runs: 0, onCase });
    expect(names).toEqual(expected);
  });

  test('is tried again if its fault did not strike, and then forbids a certificate', async () => {
    const check = vi.fn(() => ({ ...hindered, isNotInjected: true }));
    const result = await searched({ ...sound, check, attempts: 3, goals: [goalOf([1], 'P-1')] }, { runs: 0 });
    expect(result).toMatchObject({ verdict: 'unknown', properties: [{ reason: expect.stringContaining('no cut') }] });
    expect(check).toHaveBeenCalledTimes(3);
  });

  test('is what a required one becomes where the target allows no check, and its promise is then not kept', async () => {
    const check = () => ({ ...hindered, isImpossible: true, notChecked: { 'P-2': 'no cut' } });
    const goals = [{ ...goalOf([1], 'P-1', 'P-2'), isOptional: false }];
    expect(await searched({ ...sound, properties, check, goals }, { runs: 0 })).toMatchObject({
      verdict: 'conforms',
      properties: [{ verdict: 'pass' }, { verdict: 'unknown', reason: 'no cut' }],
    });
    const alone = { ...sound, properties: properties.slice(1), check, goals };
    expect((await searched(alone, { runs: 0 })).verdict).toBe('unknown');
  });
});

test('a known bug excuses only the goals whose cases it has ended', async () => {
  const withCase = async (scenario: number[]) => {
    const goals = [{ situation: zeroStored, decides: ['P-1'], cases: [{ id: 'one', name: 'one', scenario }] }];
    return (await searched({ ...failingIf(hasLarge, { known: 'large numbers are lost' }), goals })).verdict;
  };
  expect([await withCase([99]), await withCase([1])]).toEqual(['conforms', 'unknown']);
});

test('a failure of a property that the target does not list is its own defect', async () => {
  await expect(searched(failingIf(hasLarge, { property: 'P1' }))).rejects.toThrow('P1, which is not among');
});

test('an old bug does not count, and does not hide a new one of its kind', async () => {
  const baseline = failingIf(hasLarge);
  expect(await searched(baseline, { baseline })).toMatchObject({ verdict: 'conforms', findings: [{ status: 'old' }] });
  const worse = failingIf((numbers) => numbers.some((each) => each >= 10));
  expect(await searched(worse, { baseline, stored: [[99]] })).toMatchObject({
    verdict: 'violates',
    findings: [{ scenario: [10] }],
  });
});

test('an old bug does not excuse a graver harm of its kind, in the same case or a later one', async () => {
  const baseline = failingIf(hasLarge);
  const grave = failingIf(hasLarge, { precedence: -2 });
  expect((await searched(grave, { baseline })).verdict).toBe('violates');
  expect((await searched(baseline, { baseline: grave })).verdict).toBe('conforms');
  const check: Target['check'] = (numbers, run) => (numbers.includes(100) ? grave : baseline).check(numbers, run);
  const options = { baseline: { ...baseline, attempts: 3 }, stored: [[99], [100]], runs: 0 };
  expect((await searched({ ...baseline, check, attempts: 3 }, options)).verdict).toBe('violates');
});

test('an old loss of some data does not excuse that of all', async () => {
  const [some, all] = [failingIf(hasLarge, { extent: 'some' }), failingIf(hasLarge, { extent: 'all' })];
  expect((await searched(all, { baseline: some })).verdict).toBe('violates');
  expect((await searched(some, { baseline: all })).verdict).toBe('conforms');
});

test('a build is no worse than itself if its bug ends the fixed case of another property', async () => {
  const withCase = (scenario: number[]) => {
    const goals = [{ situation: zeroStored, decides: ['P-2'], cases: [{ id: 'one', name: 'one', scenario }] }];
    const build = { ...failingIf(hasLarge), properties: [...sound.properties, { id: 'P-2', title: 'zero is kept' }] };
    return searched({ ...build, goals }, { baseline: build });
  };
  expect(await withCase([99])).toMatchObject({
    verdict: 'conforms',
    properties: [{ verdict: 'fail' }, { verdict: 'unknown', tolerated: true }],
    caught: [],
  });
  expect((await withCase([1])).verdict).toBe('unknown');
});

test('shards add up to the whole search', async () => {
  const options = { seed: 3, runs: 40, shrinkExecutions: 500 };
  const shards = [1, 2, 3].map((index) => searchCases(failingIf(hasLarge), { ...options, shard: { index, count: 3 } }));
  expect(mergeResults(await Promise.all(shards))).toEqual(await searchCases(failingIf(hasLarge), options));
});

test('a target that breaks off, or a signal, leaves the verdict unknown', async () => {
  const gone = { ...sound, run: () => Promise.reject(new TargetError('timeout', 'gone')) };
  expect(await searched(gone)).toMatchObject({ verdict: 'unknown', interrupted: { message: 'gone' } });
  const user = new AbortController();
  const stopped = await searched(sound, { signal: user.signal, onProgress: ({ runs }) => runs === 9 && user.abort() });
  expect(stopped).toMatchObject({ verdict: 'unknown', runs: 9 });
});

describe('where each run takes ten seconds', () => {
  afterEach(() => vi.restoreAllMocks());

  function slow(target: Target) {
    const startMs = performance.now();
    const clock = { seconds: 0 };
    vi.spyOn(performance, 'now').mockImplementation(() => Math.floor(startMs) + 1000 * clock.seconds);
    const run: Target['run'] = (numbers, options) => {
      clock.seconds += 10;
      return target.run(numbers, options);
    };
    return { clock, target: { ...target, run } };
  }

  test('the time limit includes shrinking', async () => {
    const { clock, target } = slow(failingIf(hasLarge));
    const { findings } = await searched(target, { runs: Number.POSITIVE_INFINITY, timeLimitMs: 100_000 });
    expect(findings[0]?.shrinkExecutions).toBeGreaterThan(3);
    expect(clock.seconds).toBeLessThanOrEqual(100);
  });

  test('the time after a violation begins with it, and has room for further cases and for shrinking', async () => {
    const { clock, target } = slow(failingIf(hasLarge));
    const stored = [...Array.from({ length: 50 }, () => [1]), [1, 99, 2, 3]];
    const limits = { runs: Number.POSITIVE_INFINITY, timeLimitMs: 9_000_000, afterViolationMs: 300_000 };
    const { findings, runs } = await searched(target, { ...limits, stored });
    expect(clock.seconds).toBeLessThanOrEqual(810);
    expect(runs).toBeGreaterThan(5);
    expect(findings[0]?.shrinkExecutions).toBeGreaterThan(3);
  });

  test('a known bug does not hide that a fixed case had no time', async () => {
    const { target } = slow(failingIf(hasLarge, { known: 'large numbers are lost' }));
    const goals = [{ situation: zeroStored, decides: ['P-1'], cases: [{ id: 'zero', name: 'zero', scenario: [0] }] }];
    const within = (timeLimitMs: number) => searched({ ...target, goals }, { stored: [[99]], timeLimitMs });
    expect([(await within(5_000)).verdict, (await within(50_000)).verdict]).toEqual(['unknown', 'conforms']);
  });

  test('a target that knows its pace searches until the time is over, and keeps no time that a finding cannot use', async () => {
    const limits = { runs: Number.POSITIVE_INFINITY, timeLimitMs: 1_000_000, shrinkExecutions: 0 };
    for (const fails of [() => false, hasLarge]) {
      const { clock, target } = slow(failingIf(fails));
      await searched({ ...target, rerunMs: () => 10_000 }, limits);
      expect(clock.seconds).toBeGreaterThanOrEqual(980);
      vi.restoreAllMocks();
    }
  });

  test('an optional case that had no time forbids a certificate', async () => {
    const { target } = slow(sound);
    const goal = (number: number) => ({
      situation: zeroStored,
      decides: ['P-1'],
      isOptional: true,
      cases: [{ id: `${number}`, name: `${number}`, scenario: [number] }],
    });
    const within = (timeLimitMs: number) => searched({ ...target, goals: [goal(0), goal(1)] }, { timeLimitMs });
    expect([(await within(5_000)).verdict, (await within(50_000)).verdict]).toEqual(['unknown', 'conforms']);
  });

  test('the usual time limit drops no case, and leaves time to shrink what the others find', async () => {
    const target = failingIf((numbers) => numbers.includes(99));
    const goal = (number: number, more = {}) => ({
      situation: zeroStored,
      decides: ['P-1'],
      cases: [{ id: `${number}`, name: `${number}`, scenario: [0, number, 1] }],
      ...more,
    });
    const limits = { timeLimitMs: 100_000, isTimeUsual: true, runs: 0 };
    const first = Array.from({ length: 20 }, (_, nth) => goal(nth));
    const optional = goal(30, { isOptional: true });
    const kept = await searched({ ...slow(sound).target, goals: [...first, optional] }, { ...limits, runs: 3 });
    expect(kept).toMatchObject({ verdict: 'conforms', runs: 3 });
    expect(kept.goals.filter(({ obstacle }) => obstacle !== undefined)).toEqual([]);
    vi.restoreAllMocks();
    const { findings } = await searched({ ...slow(target).target, goals: [...first, goal(99)] }, limits);
    expect(findings[0]?.shrinkExecutions).toBeGreaterThan(1);
  });

  test('the time after a violation drops no required case', async () => {
    const { target } = slow(failingIf(hasLarge, { mayHideWorse: true }));
    const cases = [99, 1, 2, 3, 4, 5].map((number) => ({ id: `${number}`, name: `${number}`, scenario: [0, number] }));
    const goals = cases.map((each) => ({ situation: zeroStored, decides: ['P-1'], cases: [each] }));
    const names: string[] = [];
    await searched({ ...target, goals }, { runs: 0, afterViolationMs: 15_000, onCase: ({ name }) => names.push(name) });
    expect(names).toEqual(cases.map(({ name }) => name));
  });

  test('generated cases go on until they have had their share of the time', async () => {
    const goals = Array.from({ length: 30 }, (_, number) => ({
      situation: zeroStored,
      decides: ['P-1'],
      isOptional: true,
      cases: [{ id: `${number}`, name: `${number}`, scenario: [number] }],
    }));
    const runsWith = async (runs: number, timeLimitMs?: number) =>
      (await searched({ ...slow(sound).target, goals }, { runs, generatedShare: 0.25, timeLimitMs })).runs;
    expect([await runsWith(2), await runsWith(15), await runsWith(0)]).toEqual([10, 15, 0]);
    expect(await runsWith(2, 350_000)).toBeLessThan(10);
    const totals = new Set<number>();
    const onCase = ({ total }: CasePlace) => totals.add(total);
    await searched({ ...slow(sound).target, goals }, { runs: 2, generatedShare: 0.25, onCase });
    expect([...totals]).toEqual([32]);
  });

  test('bail leaves half a minute for shrinking', async () => {
    const { target } = slow(failingIf(hasLarge));
    expect(await searched(target, { bail: true, stored: [[1, 99, 2, 3]] })).toMatchObject({
      bailed: true,
      runs: 0,
      findings: [{ shrinkExecutions: 3 }],
    });
  });

  test('a failure that there was no time to repeat forbids a certificate', async () => {
    const { target } = slow(failingIf(() => true, { mustRecur: true }));
    expect(await searched(target, { timeLimitMs: 5_000 })).toMatchObject({
      verdict: 'unknown',
      findings: [{ status: 'untried' }],
    });
  });
});

describe('goals that measure something', () => {
  const goal = (name: string, scenario: number[], measureRank?: number) => ({
    ...{ situation: zeroStored, decides: ['P-1'], cases: [{ id: name, name, scenario }] },
    ...(measureRank !== undefined && { measureRank }),
  });
  const goals = [goal('other', [0, 1]), goal('second', [0, 2], 2), goal('first', [0, 50], 1)];

  async function order(bail: boolean): Promise<readonly string[]> {
    const seen: string[] = [];
    const fails = (numbers: number[], { purpose }: RunOptions): boolean => {
      seen.push(`${purpose} ${numbers[1]}`);
      return hasLarge(numbers);
    };
    const onMeasured = () => void seen.push('measured');
    const target = { ...failingIf(fails, { mustRecur: true }), goals };
    await searched(target, { runs: 0, shrinkExecutions: 0, bail, onMeasured });
    return seen;
  }

  test('run first, and before any finding is confirmed', async () => {
    expect(await order(false)).toEqual(['search 50', 'search 2', 'measured', 'confirm 50', 'search 1']);
  });

  test('have the machine to themselves until the last has ended', async () => {
    const seen: string[] = [];
    const plain = failingIf(() => false);
    async function run(numbers: number[], how: RunOptions) {
      seen.push(`begin ${numbers[1]}`);
      await new Promise((go) => setTimeout(go, numbers[1] === 50 ? 30 : 1));
      seen.push(`end ${numbers[1]}`);
      return plain.run(numbers, how);
    }
    await searched({ ...plain, run, goals, lanes: 2 }, { runs: 0 });
    expect(seen.indexOf('begin 1')).toBeGreaterThan(seen.indexOf('end 50'));
  });

  test('keep their places with bail', async () => {
    expect(await order(true)).toEqual(['search 1', 'search 2', 'search 50', 'confirm 50']);
  });
});

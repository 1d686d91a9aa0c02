import { afterEach, expect, onTestFinished, test, vi } from 'vitest';
import type { Incident, Stepping } from '../../../adapters/adapter.ts';
import { inspectedAdapter, lockCycle, nullPointer, upon } from '../../../adapters/testing/inspected.ts';
import { compareBuilds } from '../compare.ts';
import type { ComparisonOptions } from '../index.ts';
import { mergedResults } from '../results/merge.ts';

afterEach(() => vi.restoreAllMocks());

/** Each is examined by itself, which takes many runs. */
const cycles = Array.from({ length: 30 }, (_, nth): Incident => ({ ...lockCycle, kind: `cycle ${nth}` }));

/** Compares on a clock by which each run of the target takes a second. */
async function timed(options: Partial<ComparisonOptions>) {
  const [clock, foundAt]: [{ seconds: number }, number[]] = [{ seconds: 0 }, []];
  vi.spyOn(performance, 'now').mockImplementation(() => 1000 * clock.seconds);
  const adapter = inspectedAdapter(() => cycles);
  const open: typeof adapter.open = (...given) => {
    clock.seconds += 1;
    return adapter.open(...given);
  };
  const { verdict, remarks } = await compareBuilds({
    ...{ base: inspectedAdapter(() => []), target: { ...adapter, open }, suites: ['replication'], length: 2 },
    onFinding: () => foundAt.push(clock.seconds),
    ...options,
  });
  return { verdict, remarks, seconds: clock.seconds, firstFound: foundAt[0] ?? Number.NaN };
}

test('with bail, the examination ends half a minute after the first change, and says so', {
  tags: 'long',
}, async () => {
  const { verdict, remarks, seconds, firstFound } = await timed({ bail: true, runs: 1 });
  expect([verdict, seconds - firstFound]).toEqual(['changed', 30]);
  expect(remarks).toContainEqual(expect.stringContaining('not examined to its end'));
});

test('once something stands, the time limit holds', { tags: 'long' }, async () => {
  expect(await timed({ timeLimitMs: 60_000 })).toMatchObject({ verdict: 'changed', seconds: 58 });
});

test('the first difference is decided even after it', async () => {
  const { verdict, seconds, firstFound } = await timed({ timeLimitMs: 2_000 });
  expect([verdict, seconds]).toEqual(['changed', firstFound]);
});

test.each([
  { incident: nullPointer, takes: 150, verdict: 'violates', ends: 150 },
  { incident: nullPointer, takes: 600, verdict: 'unknown', ends: 158 },
  { incident: lockCycle, takes: 600, verdict: 'changed', ends: 98 },
])(
  'with 100 s, a fresh process that takes $takes s gives $verdict after $ends s',
  async ({ incident, takes, verdict, ends }) => {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
    onTestFinished(() => void vi.useRealTimers());
    const { stepping = expect.unreachable(), ...adapter } = inspectedAdapter(upon('createTable', incident));
    const afresh: Stepping['afresh'] = async (use) => {
      setImmediate(() => vi.advanceTimersToNextTimer());
      await new Promise((resolve) => setTimeout(resolve, 1000 * takes));
      return stepping.afresh(use);
    };
    const builds = { base: inspectedAdapter(() => []), target: { ...adapter, stepping: { ...stepping, afresh } } };
    const result = await compareBuilds({
      ...builds,
      suites: ['replication'],
      runs: 1,
      length: 12,
      timeLimitMs: 100_000,
    });
    expect([result.verdict, result.changes.length, performance.now() / 1000]).toEqual([verdict, 1, ends]);
    expect(mergedResults({ ...result, changes: [] }, result).verdict).toBe(verdict);
  },
);

test.each([
  { during: 'a scenario', incidents: () => [], verdict: 'unchanged' },
  { during: 'an examination', incidents: upon('createTable', nullPointer), verdict: 'unknown' },
])('the hard limit ends $during that hangs, with the verdict $verdict', async ({ incidents, verdict }) => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const adapter = inspectedAdapter(incidents);
  let hangs = false;
  const open: typeof adapter.open = (...given) => {
    if (!hangs) return adapter.open(...given);
    setImmediate(() => vi.advanceTimersToNextTimer());
    return new Promise(() => {});
  };
  const result = await compareBuilds({
    ...{ base: inspectedAdapter(() => []), target: { ...adapter, open }, suites: ['replication'], length: 12 },
    timeLimitMs: 100_000,
    hardLimitMs: 104_000,
    onActivity: () => {
      hangs = true;
    },
  });
  expect([result.verdict, performance.now()]).toEqual([verdict, 104_000]);
});

import { afterEach, expect, test, vi } from 'vitest';
import type { Incident } from '../../../adapters/adapter.ts';
import { inspectedAdapter, lockCycle } from '../../../adapters/testing/inspected.ts';
import { compareBuilds } from '../compare.ts';
import type { ComparisonOptions } from '../index.ts';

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

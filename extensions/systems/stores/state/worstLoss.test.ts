/** When the rounds of one fault have shown enough. */
import { expect, test } from 'vitest';
import type { Round } from './saveInterval.ts';
import { assess } from './worstLoss.ts';

const clock = { servedMs: 0, nowMs: 0, settleMs: 10_000 };

const harmless: Round = {
  purpose: { shows: 'interval' },
  servedMs: undefined,
  loadMs: 1000,
  struckMs: 1000,
  delayMs: 0,
  faultMs: 100,
  beforeMs: 0,
  spanMs: 0,
  writes: 0,
  losesOlder: false,
  hasStalled: true,
  isOpenEnded: false,
  tookMs: 10_000,
  lostMs: 0,
  failoverMs: 0,
  stalledMs: undefined,
};

const losing = (ms: number): Round => ({ ...harmless, beforeMs: ms, spanMs: ms, writes: 5, losesOlder: true });

/** Answers each further round as a store would that saves so seldom, and gives the bound in the end. */
function boundAfter(first: readonly Round[], savesEveryMs: number) {
  const rounds = [...first];
  for (
    let { next } = assess(rounds, clock);
    next !== undefined && rounds.length < 50;
    { next } = assess(rounds, clock)
  ) {
    const { purpose, loadMs } = next;
    const unsavedMs = purpose.shows === 'silence' ? (purpose.pauseMs ?? 0) : Math.min(loadMs, savesEveryMs) - 1;
    rounds.push({ ...(unsavedMs < savesEveryMs ? losing(unsavedMs) : harmless), purpose, loadMs });
  }
  return { bound: assess(rounds, clock).bound, worstMs: Math.max(...rounds.map(({ spanMs }) => spanMs)) };
}

test('three crashes that happen to come soon after a save do not pass for the worst case', () => {
  const small = [90, 170, 120].map(losing);
  expect(assess(small, clock)).toMatchObject({ bound: 'at least', next: { purpose: { shows: 'interval' } } });
  expect(boundAfter(small, 681).worstMs).toBe(680);
});

test('four small losses are the worst case only if the store also saves that soon in a silence', () => {
  const small = [90, 170, 120, 150].map(losing);
  expect(boundAfter(small, 180)).toEqual({ bound: 'known', worstMs: 179 });
  expect(boundAfter(small, 3000).worstMs).toBeGreaterThan(2500);
});

test('failovers that vary are repeated while their spread may reach the budget', () => {
  const isRepeated = (...times: readonly number[]): boolean => {
    const rounds = times.map((failoverMs) => ({ ...harmless, failoverMs, stalledMs: 7000 }));
    return assess(rounds, clock).next !== undefined;
  };
  expect(isRepeated(2100, 4400, 3000)).toBe(true);
  // A store that draws from 1 to 9 s stays below 7 s eight times in a row in one run of ten.
  expect(isRepeated(2100, 4400, 3000, 6400, 1500, 5200, 3900, 2700)).toBe(true);
  expect(isRepeated(4300, 4400, 4350)).toBe(false);
  expect([isRepeated(2100, 7100), isRepeated(2100, 8000)]).toEqual([true, false]);
});

import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { SessionCloser } from './sessionCloser.ts';

const never = new Promise<void>(() => {});
const after = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));

beforeEach(() => {
  vi.useFakeTimers();
  vi.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => void vi.useRealTimers().restoreAllMocks().unstubAllEnvs());

async function waitedMs(closer: SessionCloser, closing: Promise<void>): Promise<number> {
  const began = Date.now();
  const waited = closer.waitFor(closing).then(() => Date.now() - began);
  await vi.runAllTimersAsync();
  return waited;
}

test('a close that never returns is waited for once', async () => {
  const closer = new SessionCloser(true);
  expect([await waitedMs(closer, never), await waitedMs(closer, never)]).toEqual([8000, 0]);
  expect(() => closer.expectNoOverlap()).not.toThrow();
});

test('one that hangs only once is still waited for', async () => {
  const closer = new SessionCloser(false);
  await waitedMs(closer, after(20_000));
  expect([await waitedMs(closer, never), await waitedMs(closer, after(20_000))]).toEqual([60_000, 20_000]);
});

test('one that returns late leaves no verdict, unless it is given the time', async () => {
  const closer = new SessionCloser(true);
  await waitedMs(closer, after(9000));
  expect(() => closer.expectNoOverlap()).toThrow('TABLETPROOF_CLOSE_TIMEOUT_MS');
  vi.stubEnv('TABLETPROOF_CLOSE_TIMEOUT_MS', '10000');
  expect(await waitedMs(new SessionCloser(true), after(9000))).toBe(9000);
});

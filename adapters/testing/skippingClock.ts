import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import type { TimerOptions } from 'node:timers';
import timers from 'node:timers/promises';
import * as fc from 'fast-check';
import { uniformInt } from 'pure-rand/distribution/uniformInt';
import { xorshift128plus } from 'pure-rand/generator/xorshift128plus';
import { vi } from 'vitest';
import { WorkUnderWay } from './workUnderWay.ts';

/** A frontend's rounds fall on whole multiples of their intervals, so the time of day decides what comes first. */
const START_MS = Date.UTC(2026, 0, 1);
/** What a server takes for a request. Nothing else that is done takes time. */
const REQUEST_MS = 1;
const LOOK_MS = 50;

/**
 * Runs something whose parts are all in this thread, such as the kit and a server in real time, and leaves the waiting out: when
 * nothing is at work, the clock jumps to the next timer. So half an hour takes only as long as it computes.
 * Neither the speed of the machine nor the time of day has a part in what the clock shows, and what a server leaves to chance is seeded.
 * Do not `fetch`: it compiles its parser in another thread, where that is not seen.
 */
export async function withoutWaiting<T>(act: () => Promise<T>): Promise<T> {
  vi.useFakeTimers({
    now: START_MS,
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date', 'performance'],
  });
  const spies = [
    vi.spyOn(timers, 'setTimeout').mockImplementation(wait),
    vi.spyOn(crypto, 'randomInt').mockImplementation(seeded()),
  ];
  syncBuiltinESMExports();
  const work = new WorkUnderWay(() => vi.advanceTimersByTime(REQUEST_MS));
  let isOver = false;
  const acting = act().finally(() => {
    isOver = true;
  });
  try {
    const [result] = await Promise.all([acting, keepTime(() => isOver, work)]);
    return result;
  } finally {
    work.end();
    vi.useRealTimers();
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  }
}

/** Waits for something by the clock that skips, and fails if it has not come in time. */
export async function until(isSo: () => Promise<boolean>, limitMs = 30_000): Promise<void> {
  for (const endMs = performance.now() + limitMs; !(await isSo()); await wait(LOOK_MS))
    if (performance.now() > endMs) throw new Error(`it did not happen within ${limitMs} ms`);
}

/** The fake timers of vitest leave out those that are promises. */
function wait<T>(ms?: number, value?: T, { signal }: TimerOptions = {}): Promise<T | undefined> {
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
    setTimeout(() => resolve(value), ms);
  });
}

function seeded(): (count: number) => number {
  const generator = xorshift128plus(fc.readConfigureGlobal().seed ?? 0);
  return (count) => uniformInt(generator, 0, count - 1);
}

async function keepTime(isOver: () => boolean, work: WorkUnderWay): Promise<void> {
  while (!isOver()) {
    await vi.dynamicImportSettled();
    if (!isOver() && work.isIdle()) vi.advanceTimersToNextTimer();
  }
}

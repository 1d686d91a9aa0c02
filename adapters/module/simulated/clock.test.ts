import { AsyncLocalStorage } from 'node:async_hooks';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { NoAnswer } from '../../adapter.ts';
import { onRealClock, realSetImmediate } from '../../realTime.ts';
import { SimulatedClock } from './clock.ts';
import { passUntil } from './waits.ts';

/** What the code comes to on a clock of its own. */
function simulated<T>(code: (clock: SimulatedClock) => Promise<T>): Promise<T> {
  const clock = new SimulatedClock();
  return clock.within(() => clock.answerOf(() => code(clock)));
}

const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

test('time passes while a call waits, for every way to wait and to tell the time', async () => {
  const seen = await simulated(async () => {
    await after(60_000);
    await sleep(1_000);
    await new Promise((resolve) => AbortSignal.timeout(5).addEventListener('abort', resolve));
    await new Promise((resolve) => process.nextTick(() => setImmediate(resolve)));
    return [new Date().toISOString(), performance.now(), process.hrtime.bigint()];
  });
  expect(seen).toEqual(['2024-01-01T00:01:01.005Z', 61_005, 61_005_000_000n]);
});

test('outside its calls everything is real', async () => {
  const real = () => [setTimeout, Date, Math.random, process.nextTick];
  const before = real();
  await simulated(() => after(1));
  expect(real()).toEqual(before);
  expect(Math.abs(performance.timeOrigin + performance.now() - Date.now())).toBeLessThan(60_000);
  await sleep(1);
});

test('a seed gives the same numbers and the same order of timers each time, and other seeds give others', async () => {
  const drawn = (seed?: number) =>
    simulated(async (clock) => {
      if (seed !== undefined) clock.shuffle(seed);
      const order: string[] = [];
      await Promise.all([...'abcdef'].map((name) => after(5).then(() => order.push(name))));
      return { order: order.join(''), number: Math.random() };
    });
  expect(await drawn()).toEqual({ order: 'abcdef', number: (await drawn()).number });
  expect(await drawn(1)).toEqual(await drawn(1));
  expect((await drawn(2)).order).not.toBe((await drawn(1)).order);
  expect((await drawn(2)).number).not.toBe((await drawn(1)).number);
});

test('a seed that comes twice in a scenario does not give the same numbers twice', async () => {
  const numbers = await simulated(async (clock) =>
    [1, 2, 1, 1].map((seed) => {
      clock.shuffle(seed);
      return Math.random();
    }),
  );
  expect(new Set(numbers).size).toBe(4);
});

test("a timer of the kit reads the real clock while a call awaits real I/O, and leaves the call's clock in force", async () => {
  const years: number[] = [];
  const noteYear = (): void => void years.push(new Date().getUTCFullYear());
  noteYear();
  await simulated(async () => {
    realSetImmediate(onRealClock, noteYear);
    while (years.length < 2) await readFile(new URL(import.meta.url));
    noteYear();
  });
  expect(years).toEqual([years[0], years[0], 2024]);
});

test('a timer that is cleared or refreshed at the moment when it is due does not fire', async () => {
  const fired = await simulated(async () => {
    const names: string[] = [];
    setTimeout(() => {
      clearTimeout(cleared);
      refreshed.refresh();
    }, 5);
    const cleared = setTimeout(() => names.push('cleared'), 5);
    const refreshed = setTimeout(() => names.push(`refreshed at ${performance.now()}`), 5);
    await after(20);
    return names;
  });
  expect(fired).toEqual(['refreshed at 10']);
});

test('a wait fires all timers up to its end, and none after it', async () => {
  const clock = new SimulatedClock();
  let ticks = 0;
  await clock.within(async () => {
    setInterval(() => (ticks += 1), 1000);
    await passUntil(clock, 3000);
  });
  expect([ticks, clock.nowMs]).toEqual([3, 3000]);
});

test('time passes for code that polls without a delay', async () => {
  const endMs = await simulated(async () => {
    while (performance.now() < 3) await new Promise((resolve) => setImmediate(resolve));
    while (performance.now() < 6) await after(0);
    return performance.now();
  });
  expect(endMs).toBe(6);
});

test('a call that nothing wakes has no answer, with or without other timers', { tags: 'long' }, async () => {
  const never = () => new Promise(() => undefined);
  await expect(simulated(never)).rejects.toThrow(NoAnswer);
  await expect(simulated(() => Promise.all([never(), setInterval(() => undefined, 60_000)]))).rejects.toThrow(
    'an hour',
  );
});

test('Temporal tells the simulated time', async () => {
  const told = await simulated(async () => {
    await new Promise((resolve) => setTimeout(resolve, 5000));
    return Temporal.Now.instant().toString();
  });
  expect(told).toBe('2024-01-01T00:00:05Z');
});

test('a timer runs in the context in which it was set', async () => {
  const request = new AsyncLocalStorage<string>();
  const seen = await simulated(async () => {
    const names: unknown[] = [];
    const note = () => names.push(request.getStore());
    request.run('interval', () => setInterval(note, 4));
    request.run('timeout', () => setTimeout(note, 5));
    request.run('immediate', () => setImmediate(note));
    await after(9);
    return names;
  });
  expect(seen).toEqual(['immediate', 'interval', 'timeout', 'interval']);
});

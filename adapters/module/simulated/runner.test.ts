import { AsyncLocalStorage } from 'node:async_hooks';
import { readFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { NoAnswer } from '../../adapter.ts';
import { Runner } from './runner.ts';

/** What the code comes to on a clock of its own. */
function simulated<T>(code: (runner: Runner) => Promise<T>, seed?: number): Promise<T> {
  const runner = new Runner(seed);
  return runner.within(() => runner.answerOf(() => code(runner)));
}

const after = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

test('time passes while a call waits, for every way to wait and to tell the time', async () => {
  const seen = await simulated(async () => {
    await after(60_000);
    await sleep(1_000);
    await new Promise((resolve) => AbortSignal.timeout(5).addEventListener('abort', resolve));
    await new Promise((resolve) => process.nextTick(() => setImmediate(resolve)));
    return [new Date().toISOString(), performance.now()];
  });
  expect(seen).toEqual(['2024-01-01T00:01:01.005Z', 61_005]);
});

test('each scenario has its own random numbers, and one without a seed has those that stored fixtures rely on', async () => {
  const first = (seed?: number) => simulated(async () => Math.random(), seed);
  expect(await first()).toBe(0.7612766138253905);
  expect(await first(1)).toBe(await first(1));
  expect(await first(1)).not.toBe(await first(2));
});

test('a seed gives the same numbers and the same order of timers each time, and other seeds give others', async () => {
  const drawn = (seed?: number) =>
    simulated(async (runner) => {
      if (seed !== undefined) runner.timers.shuffle(seed);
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
  const numbers = await simulated(async (runner) =>
    [1, 2, 1, 1].map((seed) => {
      runner.timers.shuffle(seed);
      return Math.random();
    }),
  );
  expect(new Set(numbers).size).toBe(4);
});

test('other code keeps the real clock while a call awaits real I/O', async () => {
  const yearNow = () => new Date().getUTCFullYear();
  const years = [yearNow()];
  setTimeout(() => years.push(yearNow()), 5);
  await simulated(async () => {
    while (years.length < 2) await readFile(new URL(import.meta.url));
    years.push(yearNow());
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
  const runner = new Runner();
  let ticks = 0;
  await runner.within(async () => {
    runner.call(() => setInterval(() => (ticks += 1), 1000));
    await runner.passUntil(3000);
  });
  expect([ticks, runner.nowMs]).toEqual([3, 3000]);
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

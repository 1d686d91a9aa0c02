import { once } from 'node:events';
import { uptime } from 'node:os';
import { hrtime } from 'node:process';
import { scheduler, setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { simulated } from '../testing/differential.ts';

const copiedSetTimeout = setTimeout;

const wallClocks: Record<string, () => number> = {
  'Date.now': () => Date.now(),
  // biome-ignore lint/complexity/useDateNow: the constructor reads the clock by a way of its own.
  'new Date': () => new Date().valueOf(),
  'a subclass of Date': () => new (class extends Date {})().getTime(),
  'Date as a function': () => Date.parse(Date()),
  Temporal: () => Temporal.Now.zonedDateTimeISO('Asia/Tokyo').epochMilliseconds,
  Intl: () =>
    Date.parse(
      new Intl.DateTimeFormat('en', { dateStyle: 'medium', timeStyle: 'medium' }).format().replace(/\s/g, ' '),
    ),
};

const monotonicClocks: Record<string, () => number> = {
  'performance.now': () => performance.now(),
  'performance.mark': () => performance.mark('now').startTime,
  'performance.timeOrigin': () => performance.timeOrigin + performance.now(),
  hrtime: () => hrtime()[0] * 1000,
  'hrtime.bigint': () => Number(hrtime.bigint()) / 1e6,
  'process.uptime': () => process.uptime() * 1000,
  'os.uptime': () => uptime() * 1000,
};

function spanOf(read: () => number): Promise<number> {
  return simulated(async ({ node }) => {
    const before = read();
    node.clock.jump(-20_000);
    await sleep(60_000);
    return read() - before;
  });
}

test.each(Object.entries(wallClocks))('%s follows the time of day, which can jump', async (_, read) => {
  expect(await spanOf(read)).toBe(40_000);
});

test.each(Object.entries(monotonicClocks))('%s follows the time that has passed', async (_, read) => {
  expect(await spanOf(read)).toBe(60_000);
});

test('a clock that drifts takes its timers along', async () => {
  const seen = await simulated(async ({ node, world }) => {
    node.clock.drift(2);
    await sleep(1000);
    const drifted = [world.nowMs, performance.now()];
    node.clock.correct();
    return [...drifted, performance.now(), new Date().toISOString()];
  });
  expect(seen).toEqual([500, 1000, 1000, '2024-01-01T00:00:00.500Z']);
});

const newCell = () => new Int32Array(new SharedArrayBuffer(4));

test.each(
  Object.entries({
    'an early copy of setTimeout': () => new Promise((resolve) => copiedSetTimeout(resolve, 20)),
    'scheduler.wait': () => scheduler.wait(20),
    'AbortSignal.timeout': () => once(AbortSignal.timeout(20), 'abort'),
    'Atomics.wait': () => Atomics.wait(newCell(), 0, 0, 20),
    'Atomics.waitAsync': () => Atomics.waitAsync(newCell(), 0, 0, 20).value,
    'a loop that watches the clock': () => {
      while (performance.now() < 20);
    },
  }),
)('%s waits in simulated time', async (_, wait) => {
  expect(await simulated(({ world }) => Promise.try<unknown, []>(wait).then(() => world.nowMs))).toBe(20);
});

test.each(
  Object.entries({
    'a message to a port': () => {
      const { port1, port2 } = new MessageChannel();
      port2.postMessage(1);
      return once(port1, 'message');
    },
    'Atomics.notify': () => {
      const cell = newCell();
      const { value } = Atomics.waitAsync(cell, 0, 0, 1000);
      Atomics.notify(cell, 0);
      return value;
    },
    'a Web Lock': () => navigator.locks.request('a', () => navigator.locks.request('b', () => undefined)),
    'a Blob': () => new Response(new Blob(['a', 'b']).stream()).text(),
  }),
)('no timer outruns %s', async (_, work) => {
  const endMs = await simulated(async ({ world }) => {
    setInterval(() => undefined, 1);
    await work();
    return world.nowMs;
  });
  expect(endMs).toBe(0);
});

test('a Web Lock belongs to its process', async () => {
  const take = () =>
    new Promise((resolve) => navigator.locks.request('kept', (lock) => new Promise(() => resolve(lock?.name))));
  expect([await simulated(take), await simulated(take)]).toEqual(['kept', 'kept']);
});

test('outside a process the clocks and timers are the real ones', async () => {
  await simulated(() => sleep(1));
  const before = performance.now();
  await sleep(5);
  expect(performance.now() - before).toBeGreaterThan(3);
  expect(new Date().getUTCFullYear()).toBeGreaterThan(2024);
  expect(new Date().constructor).toBe(Date);
});

import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { TargetError } from '../adapter.ts';
import { onRealClock, realNow } from '../realTime.ts';
import { Calls } from './calls.ts';
import { SimulatedClock } from './simulated/clock.ts';
import { passUntil } from './simulated/waits.ts';

test("the kit's own timer may hold the thread for longer than a waiting call may take", { tags: 'long' }, async () => {
  const limitMs = 1_000;
  const saved = Promise.withResolvers<void>();
  const saveSlowly = (): void => {
    const endMs = realNow() + 2 * limitMs;
    const { user } = process.cpuUsage();
    // A busy machine lets the limit pass more slowly.
    while (realNow() < endMs || process.cpuUsage().user < user + 1_200 * limitMs);
    saved.resolve();
  };
  setTimeout(onRealClock, 250, saveSlowly);
  const answer = new Calls(limitMs, false).make('apply query', () => saved.promise.then(() => sleep(150, 'rows')));
  await expect(answer).resolves.toBe('rows');
});

/** Lets simulated time pass beside a timer that touches a real file, until `isOver` or for ever. */
function waitBesideFiles(calls: Calls, isOver: () => boolean): Promise<void> {
  const clock = new SimulatedClock();
  const wait = async (): Promise<void> => {
    setInterval(() => void stat(new URL(import.meta.url)), 100);
    while (!isOver()) await passUntil(clock, clock.nowMs + 100);
  };
  return calls.make('apply advance', () => clock.within(wait));
}

test('a wait may take longer than the limit of a call, as long as timers fire', { tags: 'long' }, async () => {
  const { user } = process.cpuUsage();
  const isOver = () => process.cpuUsage().user > user + 2_000_000;
  await expect(waitBesideFiles(new Calls(1_000, false), isOver)).resolves.toBeUndefined();
});

test('a call that is given up amid real work gives the real clock back for good', async () => {
  const real = { setTimeout, Date };
  const calls = new Calls(10_000, false);
  real.setTimeout(() => calls.abandon(new TargetError('unable', 'given up')), 20);
  await expect(waitBesideFiles(calls, () => false)).rejects.toThrow('given up');
  expect({ setTimeout, Date }).toEqual(real);
  await sleep(30);
  expect({ setTimeout, Date }).toEqual(real);
});

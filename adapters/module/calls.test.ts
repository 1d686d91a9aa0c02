import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { TargetError } from '../adapter.ts';
import { asOwnWork, realNow } from '../realTime.ts';
import { Calls } from './calls.ts';
import { Runner } from './simulated/runner.ts';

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
  setTimeout(asOwnWork, 250, saveSlowly);
  const answer = new Calls(limitMs, true).make('apply query', () => saved.promise.then(() => sleep(150, 'rows')));
  await expect(answer).resolves.toBe('rows');
});

/** Lets simulated time pass beside a timer that touches a real file, until `isOver` or for ever. */
function waitBesideFiles(calls: Calls, isOver: () => boolean, runner = new Runner()): Promise<void> {
  const wait = async (): Promise<void> => {
    runner.call(() => setInterval(() => void stat(new URL(import.meta.url)), 100));
    while (!isOver()) await runner.passUntil(runner.nowMs + 100);
  };
  return calls.make('apply advance', () => runner.within(wait));
}

test('a wait may take longer than the limit of a call, as long as timers fire', { tags: 'long' }, async () => {
  const { user } = process.cpuUsage();
  const isOver = () => process.cpuUsage().user > user + 2_000_000;
  await expect(waitBesideFiles(new Calls(1_000, true), isOver)).resolves.toBeUndefined();
});

test('a call that is given up amid real work does not go on beside the closing of its cluster', async () => {
  const calls = new Calls(10_000, true);
  const runner = new Runner();
  setTimeout(() => calls.abandon(new TargetError('unable', 'given up')), 20);
  await expect(waitBesideFiles(calls, () => false, runner)).rejects.toThrow('given up');
  await runner.within(() => runner.answerOf(() => undefined));
  const { nowMs } = runner;
  await sleep(30);
  expect(runner.nowMs).toBe(nowMs);
});

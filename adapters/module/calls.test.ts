import { setTimeout as sleep } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { onRealClock, realNow } from '../realTime.ts';
import { Calls } from './calls.ts';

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

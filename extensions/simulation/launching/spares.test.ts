import { once } from 'node:events';
import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { drifting } from '../../../adapters/testing/drifting.ts';
import { profiles } from '../../../model/profile.ts';
import { withSpares } from './spares.ts';

function frontend(name: string, closed: string[]) {
  return {
    ...drifting(memoryAdapter(profiles['starrocks-main']), { looks: 1, commands: 1 }),
    logs: { exceptionsBetween: () => [`of ${name}`] },
    remarks: () => ['the same'],
    close: async () => void closed.push(name),
  };
}

test('a spare is started once, when it is asked for; its log counts, and it ends with the first', async () => {
  const [started, closed]: [number[], string[]] = [[], []];
  const all = withSpares(frontend('first', closed), 2, async (nth) => {
    started.push(nth);
    return frontend(`spare ${nth}`, closed);
  });
  const [, second] = all.spares ?? [];
  expect(await second?.()).toBe(await second?.());
  expect([all.logs.exceptionsBetween(), all.remarks()]).toEqual([['of first', 'of spare 2'], ['the same']]);
  await all.close();
  expect([started, closed]).toEqual([[2], ['first', 'spare 2']]);
});

test('a spare that is still starting does not hold up the end', async () => {
  const closed: string[] = [];
  const all = withSpares(frontend('first', closed), 1, async (_, signal) => {
    await once(signal, 'abort');
    throw new Error('stopped');
  });
  const starting = expect(all.spares?.[0]?.()).rejects.toThrow('stopped');
  await all.close();
  await starting;
  expect(closed).toEqual(['first']);
});

import { afterEach, expect, test, vi } from 'vitest';
import { duel } from './duel.ts';
import type { Variant } from './variant.ts';

afterEach(() => vi.restoreAllMocks());

test('totals are compared, without the warm-up and the rounds in which the other side throws', async () => {
  let user = 0;
  vi.spyOn(process, 'cpuUsage').mockImplementation(() => ({ user, system: 0 }));
  const taking = (...seconds: readonly number[]): Variant => ({
    name: 'a side',
    run: async (seed) => {
      const taken = seconds[seed];
      if (taken === undefined) throw new Error('a bug of its day');
      user += taken * 1e6;
      return { commands: 100, failures: [] };
    },
  });
  expect(await duel(taking(50, 1, 1, 1, 50), taking(1, 1, 1, 4), 4, 1)).toEqual({
    commandsPerSecond: [100, 50],
    ratio: 2,
    quarters: [1, 1, 4],
    spoiled: 1,
  });
  await expect(duel(taking(1, 1), taking(), 1, 1)).rejects.toThrow('failed in every turn');
});

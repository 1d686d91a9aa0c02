import { expect, test } from 'vitest';
import { commands, withMark } from './inService.ts';

test('the commands store the word that shows where the data lies, and no read shows it', async () => {
  const stored = new Map<string, string>();
  const calls = withMark(
    {
      async send(id, value = '') {
        stored.set(id, value);
        if (stored.size === 2) throw new Error('no answer');
        return 'ok';
      },
      list: async () => stored,
    },
    undefined,
  );
  for (const id of ['w1', 'w2', 'w3']) expect(await calls.send(id)).toBe('ok');
  const mark = commands.mark?.({});
  expect([...stored.keys()]).toEqual(['w1', `${mark}0`, 'w2', `${mark}1`, 'w3']);
  expect([...(await calls.list()).keys()]).toEqual(['w1', 'w2', 'w3']);
});

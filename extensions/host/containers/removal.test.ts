import { expect, test } from 'vitest';
import { removeAtOnce } from './removal.ts';

test.each([
  ['running', async () => {}],
  ['ended', () => Promise.reject(Object.assign(new Error('it is not running'), { statusCode: 409 }))],
])('a container that is %s gets a kill before its removal, which Podman would otherwise put off', async (_, kill) => {
  const calls: string[] = [];
  await removeAtOnce({
    kill: () => kill().finally(() => calls.push('kill')),
    remove: async () => void calls.push('remove'),
  });
  expect(calls).toEqual(['kill', 'remove']);
});

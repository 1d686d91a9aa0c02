import { expect, test } from 'vitest';
import { persistently } from './attempts.ts';

test.each([
  ['an error within the engine', [{ statusCode: 500 }, { code: 'ECONNRESET' }], 'done', 3],
  ['a wrong request', [{ statusCode: 404 }], 'failed', 1],
  ['an error that lasts', Array.from({ length: 9 }, () => ({ statusCode: 500 })), 'failed', 3],
])('after %s', async (_, errors, expected, expectedCalls) => {
  let calls = 0;
  const call = async () => {
    const error = errors[calls++];
    return error === undefined ? 'done' : Promise.reject(Object.assign(new Error('unable to freeze'), error));
  };
  expect([await persistently(call, [0, 0]).catch(() => 'failed'), calls]).toEqual([expected, expectedCalls]);
});

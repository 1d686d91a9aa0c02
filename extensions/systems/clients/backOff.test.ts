import { expect, test } from 'vitest';
import { BackOff } from './backOff.ts';
import { Connections } from './connections.ts';

test('a server that fails gets one attempt at a time, and all callers again once it has accepted one', async () => {
  let isUp = false;
  let attempts = 0;
  async function connect(): Promise<object> {
    attempts += 1;
    if (!isUp) throw new Error('timeout expired');
    return {};
  }
  const connections = new Connections({ connect, drop() {} });
  const callMany = (count: number) =>
    Promise.all(Array.from({ length: count }, () => connections.use('a', async () => 'ok').catch(String)));

  await callMany(1);
  expect(await callMany(30)).toEqual(Array(30).fill('Error: timeout expired'));
  expect(attempts).toBe(2);
  isUp = true;
  expect(await callMany(30)).toEqual(Array(30).fill('ok'));
});

test('the pauses grow to a limit that hardly shows in a stall, and end with the first success', async () => {
  const pauses: number[] = [];
  const backOff = new BackOff(async (ms) => pauses.push(ms));
  for (let nth = 0; nth < 7; nth += 1) await backOff.attempt(() => Promise.reject(new Error('refused'))).catch(String);
  await backOff.attempt(async () => 'connected');
  await backOff.attempt(async () => 'connected');
  expect(pauses).toEqual([10, 20, 40, 80, 160, 200, 200]);
});

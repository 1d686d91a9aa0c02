import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { sharedViews } from './sharedViews.ts';
import type { Wire } from './wire.ts';

const view = "SHOW PROC '/cluster_balance/history_tablets'";

/** Asks over a new wire each time. An answer is the number of the statement that was sent for it. */
function cluster(failing?: number): (sql: string) => Promise<string> {
  const share = sharedViews();
  let sent = 0;
  const ask: Wire['ask'] = async () => {
    sent += 1;
    const number = sent;
    await setImmediate();
    if (number === failing) throw new Error('lost');
    return { kind: 'ok', info: String(number) };
  };
  return async (sql) => {
    const answer = await share({ ask, isOpen: () => true, close: () => {} }).ask(sql);
    return answer.kind === 'ok' ? answer.info : '';
  };
}

test('sessions share a statement, but none that was sent before they asked', async () => {
  const ask = cluster();
  const early = ask(view);
  await Promise.resolve();
  expect(await Promise.all([early, ask(view), ask(view)])).toEqual(['1', '2', '2']);
});

test('other statements are not shared', async () => {
  const ask = cluster();
  expect(await Promise.all([ask('SHOW TABLES'), ask('SHOW TABLES')])).toEqual(['1', '2']);
});

test('a failure does not reach those who ask later', async () => {
  const ask = cluster(1);
  await expect(ask(view)).rejects.toThrow('lost');
  expect(await ask(view)).toBe('2');
});

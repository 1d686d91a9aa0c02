/** Defines the workload of keys with a time to live. A read must have such a key until that time has passed. */

import { durations } from '../../../host/durations.ts';
import { wrongAnswer } from '../../history/answers.ts';
import type { Workload } from './workload.ts';

const { livesMs, expiryRoundingMs } = durations.load;

/** Keys that the store removes by itself. Each is written once, since stores differ in whether a further write renews its time. */
export const expiry: Workload = {
  title: 'keys that expire',
  needs: ['writeExpiring', 'readExpiring'],
  writeMethods: ['writeExpiring'],
  writers: 1,
  restMs: 100,
  writes(store, numberedAfter = 0) {
    let count = numberedAfter;
    return () => {
      const [key, ttlMs = 0] = [`x${++count}`, livesMs[count % livesMs.length]];
      return { method: 'writeExpiring', args: [key, ttlMs], send: () => store.writeExpiring?.(key, ttlMs) };
    };
  },
  readMethod: () => 'readExpiring',
  async read(store, node) {
    const answer: unknown = await (node === undefined ? store.readExpiring?.() : store.readExpiring?.(node));
    if (Array.isArray(answer) && answer.every((key) => typeof key === 'string')) return answer;
    throw wrongAnswer('readExpiring', answer, 'an array of strings');
  },
  changeOf: ({ method, args: [key, ttlMs] = [] }) =>
    method === 'writeExpiring'
      ? { key: String(key), item: String(key), keptMs: Number(ttlMs) - expiryRoundingMs }
      : undefined,
  keyOf: (key) => key,
};

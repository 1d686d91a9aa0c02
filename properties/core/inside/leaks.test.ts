import { expect, test } from 'vitest';
import { mayBeIndexed } from '../../../extensions/simulation/replicas/audited.ts';
import { History } from './history.ts';
import { isLeakOfCreation } from './leaks.ts';

type Answer = Awaited<ReturnType<Parameters<typeof mayBeIndexed>[0]['ask']>>;

const inTable = (id: string): Answer => ({ kind: 'rows', columns: ['DbId', 'TableId'], rows: [['-1', id]] });

test.each<[string, string, boolean, Answer]>([
  ['crashBackend', 'has left the index', true, inTable('-1')],
  ['crashBackend', 'is still in the index', false, inTable('9')],
  ['crashBackend', 'cannot be looked up', false, { kind: 'error', errno: 1064, message: 'no' }],
  ['truncate', 'has left the index', false, inTable('-1')],
])('after %s, if a dropped tablet %s, a leak is that of a creation: %s', async (event, _, expected, answer) => {
  const history = new History();
  history.happened.add(event);
  history.noteWrite({ transactionId: 5, rows: new Map(), stored: [{ tabletId: 7, backendId: 1 }] });

  const target = { mayBeIndexed: (id: number) => mayBeIndexed({ ask: async () => answer }, id) };
  expect(await isLeakOfCreation(target, { partitions: [], loads: [] }, history)).toBe(expected);
});

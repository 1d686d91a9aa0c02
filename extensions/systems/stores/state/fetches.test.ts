import { expect, test } from 'vitest';
import { ids } from '../workloads/ids.ts';
import { Dataset } from './dataset.ts';
import { Fetches } from './fetches.ts';

test('a call that fails late does not undo the value that a later call has brought', () => {
  const dataset = new Dataset(ids);
  dataset.markDue(dataset.send({ key: 'w1', item: 'w1' }, 1, 0), 2, 0);
  const fetches = new Fetches(dataset);
  const call = { type: 'call', method: 'readValue', args: ['w1'] } as const;
  fetches.answer(call, { type: 'answer', call: 5, value: 'intact' }, 6);
  fetches.answer(call, { type: 'answer', call: 4, error: 'timeout' }, 7);
  expect(fetches.failing(3)).toEqual([]);
  fetches.answer(call, { type: 'answer', call: 8, error: 'timeout' }, 9);
  expect(fetches.failing(3)).toMatchObject([{ state: 'unreadable' }]);
});

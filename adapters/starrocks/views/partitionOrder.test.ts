import { expect, test } from 'vitest';
import { comparePartitions } from './partitionOrder.ts';

const below = (bound: number) => `[types: [INT]; keys: [${bound - 1}]; ..types: [INT]; keys: [${bound}]; )`;

test.each([
  ['by their ranges', [below(10), below(1), below(2)], ['11', '9', '10']],
  ['by their ids where they have none', ['', '', ''], ['9', '10', '11']],
])('partitions go %s', (_, ranges, expected) => {
  const rows = ['10', '11', '9'].map((PartitionId, nth) => ({ PartitionId, Range: ranges[nth] ?? '' }));

  expect(rows.sort(comparePartitions).map(({ PartitionId }) => PartitionId)).toEqual(expected);
});

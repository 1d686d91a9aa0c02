import { expect, test } from 'vitest';
import { inOrderOfPaths } from './diskOrder.ts';

test('disks are counted by their paths, with the tenth after the second', () => {
  const rows = [['/data3'], ['/data10'], ['/data1'], ['/data2']];
  expect(inOrderOfPaths({ kind: 'rows', columns: ['RootPath'], rows }).rows.flat()).toEqual([
    '/data1',
    '/data2',
    '/data3',
    '/data10',
  ]);
});

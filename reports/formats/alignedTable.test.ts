import { expect, test } from 'vitest';
import { alignedTable, numeric } from './alignedTable.ts';

test('a table is aligned, and its cells cannot break it', () => {
  const table = alignedTable(
    ['name', ...numeric('n')],
    [
      ['a', '10'],
      ['long\nname\u001b[2J', '7'],
    ],
  );
  expect(table).toBe('name           n\na             10\nlong name[2J   7');
});

import { expect, test } from 'vitest';
import { alignedTable, fittedTable, numeric } from './alignedTable.ts';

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

test('a table that is too wide wraps between words, and keeps a figure with its unit', () => {
  const rows = [['rpl_semi_sync_master_timeout', 'by itself, within 1.6 s']];
  expect(fittedTable(['change', 'back'], rows, 42).split('\n')).toEqual([
    'change                        back',
    'rpl_semi_sync_master_timeout  by itself,',
    '                               within',
    '                               1.6 s',
  ]);
});

import { expect, test } from 'vitest';
import { ByCommand } from './byCommand.ts';

test('each kind gets its own entries and the general ones, in their order', () => {
  const list = new ByCommand<string>();
  list.add('early');
  list.add('waits', ['advance']);
  list.add('late');
  list.add('both', ['advance', 'load']);
  list.putFirst(['first']);
  expect(list.of('advance')).toEqual(['first', 'early', 'waits', 'late', 'both']);
  expect(list.of('load')).toEqual(['first', 'early', 'late', 'both']);
  expect(list.of('query')).toEqual(['first', 'early', 'late']);
});

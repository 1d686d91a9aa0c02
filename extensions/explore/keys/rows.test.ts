import { expect, it, vi } from 'vitest';
import { exact } from './encoders.ts';
import { Derived, Rows } from './rows.ts';

interface Sample {
  readonly count: number;
  readonly 'a "list"': readonly number[];
}

const first: Sample = { count: 0, 'a "list"': [1] };

it('gives equal values one number, and gives back the first of them', () => {
  const rows = new Rows(first, {});
  const row = rows.rowOf(first);
  const after = (record: Sample) => rows.rowAfter(record, { record: first, row });
  expect(after({ count: 7, 'a "list"': [1] })).toEqual([1, 0]);
  expect(after({ count: 0, 'a "list"': [2] })).toEqual([0, 1]);
  expect(rows.recordOf([1, 1])).toEqual({ count: 7, 'a "list"': [2] });
  expect(rows.recordOf([1, 0])['a "list"']).toBe(first['a "list"']);
});

it('does not read what a record shares with the one before', () => {
  const encode = vi.fn(exact);
  const rows = new Rows(first, { 'a "list"': encode });
  rows.rowAfter({ ...first, count: 1 }, { record: first, row: rows.rowOf(first) });
  expect(encode).toHaveBeenCalledOnce();
});

it('derives something from a value once', () => {
  const rows = new Rows(first, {});
  const derive = vi.fn((count: number) => 2 * count);
  const doubled = new Derived(rows.column('count'), derive);
  expect([0, 3, 0, 3].map((count) => doubled.of(rows.rowOf({ ...first, count })))).toEqual([0, 6, 0, 6]);
  expect(derive).toHaveBeenCalledTimes(2);
});

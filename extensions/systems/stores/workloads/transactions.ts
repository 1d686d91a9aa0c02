/**
 * Defines the workload of transactions, each of which adds its id to three rows. Usually those rows are its own, and its
 * id is `t1`, `t2` and so on. Transactions that contend for their rows are called `u1`, `u2` and so on.
 */

import { isObject } from '../../../../model/util/json.ts';
import { wrongAnswer } from '../../history/answers.ts';
import type { Store } from '../driver/store.ts';
import type { NextWrite, Wish, Workload } from './workload.ts';

/** A history keeps only the ids of a read, so a torn transaction is told by the count of its rows, which is fixed for that. */
const ROWS = ['a', 'b', 'c'];
/** So many transactions in a row share their rows. Further ones would make the rows long. */
const SHARERS = 16;
const PART = ' is only in ';

/** The number of the rows that a transaction shares with others; undefined if its rows are its own. */
export function sharedRowsOf(id: string): number | undefined {
  return id.startsWith('u') ? Math.ceil(Number(id.slice(1)) / SHARERS) : undefined;
}

function writes(store: Store, numberedAfter = 0): (wish?: Wish) => NextWrite {
  let alone = numberedAfter;
  let contending = numberedAfter;
  return (wish) => {
    const id = wish === 'shared rows' ? `u${++contending}` : `t${++alone}`;
    const shared = sharedRowsOf(id);
    const rows = ROWS.map((letter) => `${shared === undefined ? `r${alone}` : `s${shared}`}${letter}`);
    return { method: 'transact', args: [id, rows], send: () => store.transact?.(id, rows) };
  };
}

const isList = (value: unknown): value is readonly string[] =>
  Array.isArray(value) && value.every((id) => typeof id === 'string');

/** Each id that any row has, and for an id that lacks a row also an item such as `t7 is only in r7a`. */
function itemsIn(answer: unknown): readonly string[] {
  const wrong = () => wrongAnswer('readRows', answer, 'an object with an array of strings for each row');
  if (!isObject(answer)) throw wrong();
  const rowsOf = new Map<string, readonly string[]>();
  for (const [row, ids] of Object.entries(answer)) {
    if (!isList(ids)) throw wrong();
    for (const id of new Set(ids)) rowsOf.set(id, [...(rowsOf.get(id) ?? []), row]);
  }
  const parts = [...rowsOf].filter(([, rows]) => rows.length < ROWS.length);
  return [...rowsOf.keys(), ...parts.map(([id, rows]) => `${id}${PART}${rows.toSorted().join(' and ')}`)];
}

/** Transactions on several rows. */
export const transactions: Workload = {
  title: 'transactions',
  needs: ['transact', 'readRows'],
  writeMethods: ['transact'],
  writers: 1,
  restMs: 100,
  writes,
  readMethod: () => 'readRows',
  read: async (store, node) => itemsIn(await (node === undefined ? store.readRows?.() : store.readRows?.(node))),
  changeOf({ method, args: [given] = [] }) {
    if (method !== 'transact') return undefined;
    const id = String(given);
    // An update that another has overwritten is the finding of TX-2, and must not be told as a write that a fault has taken.
    return { key: id, item: id, ...(sharedRowsOf(id) !== undefined && { keptMs: 0 }) };
  },
  keyOf: (id) => id,
  isPart: (item) => item.includes(PART),
};

import { isObject } from '../../../../model/util/json.ts';
import { wrongAnswer } from '../../history/answers.ts';
import type { Answer, Store } from '../driver/store.ts';
import type { NextWrite, Wish, Workload } from './workload.ts';

/** The writes of one key. They are few, since a further one would repair a copy that has missed the last. */
const lives = [
  ['put', 'delete'],
  ['put', 'put'],
  ['put', 'delete', 'put'],
  ['put', 'put', 'delete'],
] as const;

interface LiveKey {
  readonly key: string;
  readonly left: readonly ('put' | 'delete')[];
}

/** A key is written again only after an acknowledgement: a write with another outcome may still arrive. */
function writes(store: Store, numberedAfter = 0): (wish?: Wish) => NextWrite {
  const waiting: LiveKey[] = [];
  let turn = numberedAfter;
  let count = numberedAfter;
  let isServing = true;
  const choose = (wish: Wish | undefined): LiveKey => {
    // Old keys lie in older files and snapshots than recent ones. An outage must not use them up.
    const isRewrite = wish !== 'new key' && isServing && turn % 2 === 0;
    const known = isRewrite ? (turn % 8 === 0 ? waiting.pop() : waiting.shift()) : undefined;
    return known ?? { left: lives[count % lives.length] ?? [], key: `k${++count}` };
  };
  return (wish) => {
    const [value, { key, left }] = [`v${++turn}`, choose(wish)];
    const onAnswer = (answer: Answer | undefined): void => {
      isServing = answer === 'ok';
      if (isServing && left.length > 1) waiting.push({ key, left: left.slice(1) });
    };
    return left[0] === 'delete'
      ? { method: 'deleteKey', args: [key], send: () => store.deleteKey?.(key), onAnswer }
      : { method: 'putKey', args: [key, value], send: () => store.putKey?.(key, value), onAnswer };
  };
}

/** Keys that are overwritten and deleted. A history shows each as `key=value`. */
export const keys: Workload = {
  title: 'overwrites and deletions',
  needs: ['putKey', 'deleteKey', 'readKeys'],
  writeMethods: ['putKey', 'deleteKey'],
  writers: 2,
  writes,
  readMethod: () => 'readKeys',
  async read(store, node) {
    const answer: unknown = await (node === undefined ? store.readKeys?.() : store.readKeys?.(node));
    const entries = answer instanceof Map ? [...answer] : isObject(answer) ? Object.entries(answer) : undefined;
    if (entries?.every(([, value]) => typeof value === 'string'))
      return entries.map(([key, value]) => `${key}=${value}`);
    throw wrongAnswer('readKeys', answer, 'an object with a string for each key');
  },
  changeOf({ method, args: [key, value] = [] }) {
    if (method === 'putKey') return { key: String(key), item: `${key}=${value}` };
    return method === 'deleteKey' ? { key: String(key), item: undefined } : undefined;
  },
  keyOf: (item) => item.slice(0, item.indexOf('=')),
};

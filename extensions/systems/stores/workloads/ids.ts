/**
 * Defines the basic workload of every store: each write adds a new id (`w1`, `w2` and so on), and each read lists all
 * ids. An acknowledged id that a later read lacks shows a lost write.
 */

import { wrongAnswer } from '../../history/answers.ts';
import { writeId } from './values.ts';
import type { Workload } from './workload.ts';

const readMethod = (node: string | undefined): string => (node === undefined ? 'read' : 'readNode');

/**
 * A set of ids that only grows, unless a library is emptied at its end. Every store has it. No id is written twice, since a
 * second write would hide the loss of the first; the workload of keys has the overwrites.
 */
export const ids: Workload = {
  title: 'writes of new ids',
  needs: [],
  writeMethods: ['write'],
  writers: 4,
  writes(store, numberedAfter = 0) {
    let count = numberedAfter;
    return () => {
      const id = `w${++count}`;
      return { method: 'write', args: [id], send: () => writeId(store, id) };
    };
  },
  readMethod,
  async read(store, node) {
    const answer: unknown = await (node === undefined ? store.read() : store.readNode?.(node));
    if (Array.isArray(answer) && answer.every((id) => typeof id === 'string')) return answer;
    throw wrongAnswer(readMethod(node), answer, 'an array of strings');
  },
  changeOf({ method, args: [id] = [] }) {
    if (method === 'write') return { key: String(id), item: String(id) };
    return method === 'deleteId' ? { key: String(id), item: undefined } : undefined;
  },
  keyOf: (id) => id,
};

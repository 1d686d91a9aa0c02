import type { Replicated } from '../stores/driver/store.ts';

/** Whether a reader misses an entry of the log. `node` is undefined for the application, and `value` for a deletion. */
export type Misses = (node: string | undefined, value: string | undefined, isKnownKey: boolean) => boolean;

/** Adds keys to a store whose reads keep the order of writes. Each change of a key is one more entry among its ids. */
export function withKeys(store: Replicated, misses: Misses = () => false): Replicated {
  let changes = 0;
  const logOf = async (node?: string) => (await (node === undefined ? store.read() : store.readNode?.(node))) ?? [];
  const read = async (node?: string) => (await logOf(node)).filter((entry) => !entry.includes(' '));
  async function readKeys(node?: string) {
    const values = new Map<string, string>();
    for (const [, key, value] of (await logOf(node)).map((entry) => entry.split(' '))) {
      if (key === undefined || misses(node, value, values.has(key))) continue;
      if (value === undefined) values.delete(key);
      else values.set(key, value);
    }
    return Object.fromEntries(values);
  }
  return {
    ...{ ...store, read: () => read(), readNode: read, readKeys },
    putKey: (key, value) => store.write(`${++changes} ${key} ${value}`),
    deleteKey: (key) => store.write(`${++changes} ${key}`),
  };
}

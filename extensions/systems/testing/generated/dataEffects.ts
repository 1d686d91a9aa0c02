/**
 * Lists the misbehaviours of a generated store that concern the bytes on single nodes, keys that expire, and
 * transactions. `effects.ts` has those of ids and keys.
 */

import { asReplicated } from '../../stores/driver/design.ts';
import type { Answer } from '../../stores/driver/store.ts';
import { hasValue } from '../../stores/workloads/values.ts';
import { type Design, hasNodeValues, hasTransactions, repairsLazily } from './design.ts';
import { type FlawEffect, mustServe, type Scene } from './effects.ts';

type Rows = Readonly<Record<string, readonly string[]>>;

/** Whether the kit compares the copies of single nodes. */
export const showsNodes = (design: Design): boolean => design.hasLocalRead && !repairsLazily(design);

function edited(rows: Rows | undefined, keeps: (id: string, row: string) => boolean): Rows {
  return Object.fromEntries(Object.entries(rows ?? {}).map(([row, ids]) => [row, ids.filter((id) => keeps(id, row))]));
}

/** The last row of the newest transactions is undone, for all readers or on the nodes that have the fault. */
function tearing(where: 'everywhere' | 'on the node'): FlawEffect['apply'] {
  return ({ sound, trigger, count, broke }) => {
    const committed: string[] = [];
    const torn = new Map<string, readonly string[]>();
    trigger.onStrike = () => {
      for (const id of committed.slice(-count)) torn.set(id, [...trigger.hit]);
      if (torn.size > 0) broke();
    };
    const isTorn = (id: string, node = ''): boolean =>
      where === 'everywhere' ? torn.has(id) : torn.get(id)?.includes(node) === true;
    return {
      async transact(id, rows) {
        const answer = (await sound.transact?.(id, rows)) ?? 'unknown';
        if (answer === 'ok') committed.push(id);
        return answer;
      },
      readRows: async (node) =>
        edited(await sound.readRows?.(node), (id, row) => !row.endsWith('c') || !isTorn(id, node)),
    };
  };
}

/** Of two transactions that overlap on the same rows, the later commit overwrites the earlier. It needs no fault. */
const losingUpdates: FlawEffect['apply'] = ({ sound, broke }) => {
  const commits = new Map<string, readonly string[]>();
  const overwritten = new Set<string>();
  return {
    async transact(id, rows) {
      const before = commits.get(rows.join())?.length ?? 0;
      const answer = (await sound.transact?.(id, rows)) ?? 'unknown';
      if (answer !== 'ok') return answer;
      const committed = commits.get(rows.join()) ?? [];
      for (const unseen of committed.slice(before)) overwritten.add(unseen);
      if (committed.length > before) broke();
      commits.set(rows.join(), [...committed, id]);
      return answer;
    },
    readRows: async (node) => edited(await sound.readRows?.(node), (id) => !overwritten.has(id)),
  };
};

/**
 * Commits transactions and leaves their rows as they were. It needs no fault.
 * @param isDropped gets the number of transactions that the same rows have had before.
 */
function droppingUpdates(isDropped: (earlier: number) => boolean): FlawEffect['apply'] {
  return ({ sound, broke }) => {
    const commits = new Map<string, number>();
    const dropped = new Set<string>();
    return {
      async transact(id, rows) {
        const answer = (await sound.transact?.(id, rows)) ?? 'unknown';
        if (answer !== 'ok') return answer;
        const earlier = commits.get(rows.join()) ?? 0;
        commits.set(rows.join(), earlier + 1);
        if (!isDropped(earlier)) return answer;
        dropped.add(id);
        broke();
        return answer;
      },
      readRows: async (node) => edited(await sound.readRows?.(node), (id) => !dropped.has(id)),
    };
  };
}

/** A row that is updated vanishes, as if the store deleted the old version and failed to insert the new one. */
const losingUpdatedRows: FlawEffect['apply'] = ({ sound, broke }) => ({
  async readRows(node) {
    const rows = Object.entries((await sound.readRows?.(node)) ?? {});
    const kept = rows.filter(([, ids]) => ids.length <= 1);
    if (kept.length < rows.length) broke();
    return Object.fromEntries(kept);
  },
});

/** At each strike, the newest keys that have or have not expired change sides, for the readers that `misleads` chooses. */
function misjudgingExpiry(
  which: 'expired' | 'alive',
  misleads: (node: string | undefined, hit: readonly string[]) => boolean,
) {
  return ({ sound, trigger, count, broke }: Scene): ReturnType<FlawEffect['apply']> => {
    const endsMs = new Map<string, number>();
    let readMs = 0;
    const misjudged = new Map<string, readonly string[]>();
    trigger.onStrike = () => {
      // A key that is about to expire anyway would hardly go early, and one can come back only if it was seen to be gone.
      const fits = (endMs: number) => (which === 'expired' ? endMs < readMs : endMs > performance.now() + 1000);
      for (const [key] of [...endsMs].filter(([, endMs]) => fits(endMs)).slice(-count))
        misjudged.set(key, [...trigger.hit]);
      if (misjudged.size > 0) broke();
    };
    return {
      async writeExpiring(key, ttlMs): Promise<Answer> {
        const endMs = performance.now() + ttlMs;
        const answer = (await sound.writeExpiring?.(key, ttlMs)) ?? 'unknown';
        if (answer === 'ok') endsMs.set(key, endMs);
        return answer;
      },
      async readExpiring(node) {
        const calledMs = performance.now();
        const keys = (await sound.readExpiring?.(node)) ?? [];
        if (node === undefined) readMs = Math.max(readMs, calledMs);
        const wrong = [...misjudged].flatMap(([key, hit]) => (misleads(node, hit) ? key : []));
        return which === 'expired' ? [...keys, ...wrong] : keys.filter((key) => !wrong.includes(key));
      },
    };
  };
}

/** A node that was away gets the names of the writes that it has missed, and other bytes. */
const withoutBytes: FlawEffect['apply'] = ({ sound, trigger, count, broke }) => {
  const hollow = new Map<string, readonly string[]>();
  let left = 0;
  trigger.onStrike = () => {
    left = count;
  };
  return {
    async write(id, value) {
      const [away, answer] = [[...trigger.hit], await sound.write(id, value)];
      if (answer !== 'ok' || !trigger.isActive || !hasValue(id, sound) || away.length === 0 || left-- <= 0)
        return answer;
      hollow.set(id, away);
      broke();
      return answer;
    },
    async readNodeValue(node: string, id: string) {
      const value = await asReplicated(sound)?.readNodeValue?.(node, id);
      return value !== undefined && hollow.get(id)?.includes(node) ? '\0' : value;
    },
  };
};

const hitsOneNode: FlawEffect['fits'] = (_, { role }) => role !== 'a majority' && role !== 'all nodes';

const isIsolated: FlawEffect['fits'] = ({ transactions }) => transactions === 'isolated';

/** Every such effect, by its name in reports of misses. */
export const dataEffects = {
  'tears transactions': { fits: hasTransactions, apply: tearing('everywhere') },
  'tears transactions on a node': {
    fits: (design) => hasTransactions(design) && showsNodes(design),
    apply: tearing('on the node'),
  },
  'loses updates': { fits: isIsolated, apply: losingUpdates },
  'drops every update of a row': { fits: isIsolated, apply: droppingUpdates((earlier) => earlier > 0) },
  'drops the updates of a long row': { fits: isIsolated, apply: droppingUpdates((earlier) => earlier >= 12) },
  'loses the rows that it updates': { fits: isIsolated, apply: losingUpdatedRows },
  'expires keys early': { fits: ({ hasExpiry = false }) => hasExpiry, apply: misjudgingExpiry('alive', () => true) },
  'brings expired keys back': {
    fits: ({ hasExpiry = false }) => hasExpiry,
    apply: misjudgingExpiry('expired', () => true),
  },
  'keeps expired keys on a node': {
    fits: (design, condition) => design.hasExpiry === true && showsNodes(design) && hitsOneNode(design, condition),
    apply: misjudgingExpiry('expired', (node, hit) => hit.includes(node ?? '')),
  },
  'gives a node names without their bytes': {
    fits: (design, condition) => hasNodeValues(design) && showsNodes(design) && mustServe(design, condition),
    apply: withoutBytes,
  },
} as const satisfies Record<string, FlawEffect>;

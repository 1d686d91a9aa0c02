import { expect, test } from 'vitest';
import type { Operations } from '../../clients/client.ts';
import { Sample } from './sample.ts';

interface Tables {
  readonly ids: Map<string, string | undefined>;
  readonly rows: Record<string, string[]>;
}

function operationsOn({ ids, rows }: Tables): Operations {
  return {
    write: async (id, value) => ids.set(id, value) && 'ok',
    read: async () => [...ids.keys()],
    readValue: async (id) => ids.get(id),
    async transact(id, names) {
      for (const name of names) rows[name] = [...(rows[name] ?? []), id];
      return 'ok';
    },
    readRows: async () => rows,
  };
}

/** Compares what a backup makes of the tables at its beginning, and of those after two more writes and transactions. */
async function compared(copy: (early: Tables, late: Tables) => Tables) {
  const live: Tables = { ids: new Map(), rows: {} };
  const sample = new Sample();
  await sample.renew(operationsOn(live), 3);
  const early = structuredClone(live);
  for (let round = 0; round < 2; round += 1) await sample.work(operationsOn(live));
  return sample.compare(operationsOn(copy(early, live)));
}

test('a copy of any one moment restores, and lacks just the later writes', async () => {
  expect(await compared((early) => early)).toEqual({ restorable: true, version: 3, lostWrites: 4 });
  expect(await compared((_, late) => late)).toEqual({ restorable: true, version: 3, lostWrites: 0 });
});

test.each<[string, (early: Tables, late: Tables) => Tables]>([
  ["none of the test's data", () => ({ ids: new Map(), rows: {} })],
  ['lacks 1 write from before', (early) => ({ ...early, rows: {} })],
  ['lacks 1 write from before', (early) => ({ ...early, ids: early.ids.set('w1', 'cut') })],
  ['tables are of different moments', ({ ids }, { rows }) => ({ ids, rows })],
  [
    'a part of the transaction',
    (early, { rows }) => ({ ...early, rows: { ...early.rows, 'tabletproof-left': rows['tabletproof-left'] ?? [] } }),
  ],
])('a flawed copy does not restore: %s', async (problem, copy) => {
  expect(await compared(copy)).toMatchObject({ restorable: false, problem: expect.stringContaining(problem) });
});

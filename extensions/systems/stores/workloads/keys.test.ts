/** What the workload of keys sends, and that the ordinary load finds a store which mixes two writes of one key. */
import { expect, test } from 'vitest';
import { memoryCluster, pause } from '../../testing/memoryCluster.ts';
import { check, complaints } from '../../testing/verdicts.ts';
import type { Answer, Store } from '../driver/store.ts';
import { keys } from './keys.ts';
import { nameOfValue } from './keyValues.ts';
import { valueFor } from './values.ts';
import type { NextWrite } from './workload.ts';

interface Seen {
  readonly key: string;
  /** Undefined for a deletion. */
  readonly value: string | undefined;
  readonly name: unknown;
  /** The writes of its key that were under way or without an outcome, and whether the key certainly had a value. */
  readonly rivals: readonly Seen[];
  readonly wasPresent: boolean;
  answer?: Answer;
}

/** Has two clients write. Every 23rd write gets no outcome. */
function writesTo(declared: Partial<Store>, seed = 0): readonly Seen[] {
  const seen: Seen[] = [];
  const byKey = new Map<string, Seen[]>();
  let value: string | undefined;
  const putKey = async (_: string, given?: string): Promise<Answer> => {
    value = given;
    return 'ok';
  };
  const next = keys.writes({ ...memoryCluster(), ...declared, putKey, deleteKey: putKey }, 0, seed);
  let pending: readonly [NextWrite, Seen] | undefined;
  for (let turn = 1; turn <= 6000; turn += 1) {
    const write = next();
    void write.send();
    const [key, name] = [String(write.args[0]), write.args[1]];
    const earlier = byKey.get(key) ?? [];
    const rivals = earlier.filter(({ answer }) => answer !== 'ok');
    const sinceDeletion = earlier.slice(earlier.findLastIndex((each) => each.value === undefined) + 1);
    const wasPresent = sinceDeletion.some(
      (put) => put.answer === 'ok' && put.rivals.every((rival) => rival.value !== undefined),
    );
    const own = { key, value, name, rivals, wasPresent };
    seen.push(own);
    byKey.set(key, [...earlier, own]);
    if (pending) pending[1].answer = turn % 23 === 0 ? 'unknown' : 'ok';
    pending?.[0].onAnswer?.(pending[1].answer);
    pending = [write, own];
  }
  return seen;
}

const declaringAll = { concurrentKeyWrites: true, valueBytes: 1000, largestValueBytes: 70_000 };
const lengthsIn = (writes: readonly Seen[]) => [...new Set(writes.flatMap(({ value }) => value?.length ?? []))];
const sortOf = ({ value }: Seen): string => (value === undefined ? 'delete' : 'put');

test('writes of one key overlap in each way, but only where the driver allows it', () => {
  const overlapsIn = (writes: readonly Seen[]) =>
    new Set(writes.flatMap((write) => write.rivals.map((rival) => `${sortOf(rival)} ${sortOf(write)}`)));
  expect(overlapsIn(writesTo(declaringAll))).toEqual(new Set(['put put', 'put delete', 'delete put']));
  expect(overlapsIn(writesTo({}))).toEqual(new Set());
});

test('only a key that has a value is deleted', () => {
  expect(writesTo(declaringAll).filter(({ value, wasPresent }) => value === undefined && !wasPresent)).toEqual([]);
});

test('values have the boundary lengths that the driver allows, and no others', () => {
  const boundaries = [0, 1, 255, 256, 257, 1000, 4095, 4096, 4097, 65_535, 65_536, 65_537, 70_000];
  const ofKeys = [0, 1, 2].flatMap((seed) => lengthsIn(writesTo(declaringAll, seed)));
  const ofIds = Array.from({ length: 500 }, (_, nth) => valueFor(`w${nth + 1}`, declaringAll).length);
  for (const lengths of [ofKeys, ofIds]) {
    expect(lengths).toEqual(expect.arrayContaining(boundaries));
    expect(Math.max(...lengths)).toBe(70_000);
  }
  const usual = lengthsIn(writesTo({ valueBytes: 256 }));
  expect([Math.min(...usual), Math.max(...usual)]).toEqual([1, 256]);
  expect(Math.max(...lengthsIn(writesTo({})))).toBe('v6000'.length);
});

test('each value has a short name of its own, which no garbled value has', () => {
  const puts = writesTo(declaringAll).flatMap(({ key, name, value }) =>
    value === undefined ? [] : { key, name, value },
  );
  expect(puts.filter(({ name, value }) => nameOfValue(value) !== name || String(name).length > 24)).toEqual([]);
  expect(new Set(puts.map(({ key, name }) => `${key}=${name}`)).size).toBe(puts.length);
  const garbled = (value: string) => [`${value}x`, `${value.slice(0, -1)}!`, `!${value.slice(1)}`];
  expect(puts.filter(({ name, value }) => garbled(value).some((each) => nameOfValue(each) === name))).toEqual([]);
});

test('the writes follow from the seed', () => {
  const namesOf = (seed: number) => writesTo(declaringAll, seed).map(({ key, name }) => `${key}=${name}`);
  expect(namesOf(1)).toEqual(namesOf(1));
  expect(namesOf(1)).not.toEqual(namesOf(2));
});

type Flaw = 'shares a draft' | 'keeps the tail of a longer value' | 'logs in another order than it applies';

/** A store whose keys are written to a draft and then published. A restart takes them from a log. */
function storeThat(flaw?: Flaw): Store {
  const sound = memoryCluster('fixed leader');
  let values = new Map<string, string | undefined>();
  const logged = new Map<string, string | undefined>();
  const drafts = new Map<string, string>();
  const over = (value: string, old = '') => value + old.slice(value.length);
  const stopped = new Set<string>();
  let calls = 0;
  async function change(key: string, value?: string): Promise<Answer> {
    if (stopped.size > 0) return 'failed';
    if (flaw === 'logs in another order than it applies') logged.set(key, value);
    const own = flaw === 'shares a draft' ? key : `${key} ${calls}`;
    if (value !== undefined) drafts.set(own, over(value, drafts.get(own)));
    await pause(++calls % 3 === 0 ? 40 : 5);
    const drafted = value === undefined ? undefined : drafts.get(own);
    if (value !== undefined && !drafts.delete(own)) return 'unknown';
    const isInPlace = flaw === 'keeps the tail of a longer value' && drafted !== undefined;
    values.set(key, isInPlace ? over(drafted, values.get(key)) : drafted);
    if (flaw !== 'logs in another order than it applies') logged.set(key, values.get(key));
    return stopped.size > 0 ? 'unknown' : 'ok';
  }
  const { nodes, settleMs, write, read, close } = sound;
  return {
    ...{ nodes, settleMs, write, read, close },
    stop(node) {
      stopped.add(node);
      return sound.stop(node);
    },
    start(node) {
      stopped.delete(node);
      values = new Map(logged);
      return sound.start(node);
    },
    concurrentKeyWrites: true,
    valueBytes: 5000,
    putKey: change,
    deleteKey: change,
    async readKeys() {
      if (stopped.size > 0) throw new Error('connection refused');
      return Object.fromEntries([...values].flatMap(([key, value]) => (value === undefined ? [] : [[key, value]])));
    },
  };
}

test.each<[Flaw, string, RegExp]>([
  ['shares a draft', 'WQ-6', /which nobody has written; writes of k\d+.* have overlapped/],
  ['keeps the tail of a longer value', 'WQ-6', /garbled.*which nobody has written/],
  ['logs in another order than it applies', 'DU-1', /k\d+/],
])('a store that %s is caught', { tags: 'long' }, async (flaw, property, message) => {
  const { findings } = await check(() => storeThat(flaw), { properties: [property], bail: true });
  expect(findings[0]?.failure).toMatchObject({ property, message: expect.stringMatching(message) });
});

test('a store that applies overlapping writes in any order conforms', { tags: 'long' }, async () => {
  expect(complaints(await check(() => storeThat(), { properties: ['DU-1'], nemesis: 'none' }))).toEqual([]);
});

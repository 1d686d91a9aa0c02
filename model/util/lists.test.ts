import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { concatMap, copyOfMap, countOf, keptOf, updated } from './lists.ts';
import { pairKey } from './pairKey.ts';

const isOdd = (value: number): boolean => value % 2 === 1;
const toOdd = (value: number): number => value | 1;
const copies = (value: number): number[] => new Array<number>(value).fill(value);

test('each loop gives what the built-in way gives, and an unchanged list is the same one', async () => {
  const law = fc.property(
    fc.array(fc.nat(5), { maxLength: 6 }).map((list) => Object.freeze(list)),
    (list) => {
      expect(concatMap(list, copies)).toEqual(list.flatMap(copies));
      expect(countOf(list, isOdd)).toBe(list.filter(isOdd).length);
      expect(keptOf(list, isOdd)).toEqual(list.filter(isOdd));
      expect(updated(list, toOdd)).toEqual(list.map(toOdd));
      expect(keptOf(list, isOdd) === list).toBe(list.every(isOdd));
      expect(updated(list, toOdd) === list).toBe(list.every(isOdd));
      expect([...copyOfMap(new Map(list.entries()))]).toEqual([...list.entries()]);
    },
  );
  await fc.assert(law, { seed: 1 });
});

test('a key of a pair is its text, also after all were forgotten', () => {
  const pairs = Array.from({ length: 50_000 }, (_, nth) => [nth % 199, `p${nth % 151}`] as const);
  expect(pairs.filter(([first, second]) => pairKey(first, second) !== `${first}/${second}`)).toEqual([]);
});

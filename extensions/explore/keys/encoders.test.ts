import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Digest, type KeyContext } from './digest.ts';
import { digestOf, type Encoder, exact, list, record, relative } from './encoders.ts';
import { sameExcept } from './shapes.ts';

interface Clock extends KeyContext {
  readonly state: { readonly nowMs: number };
}

function hash<T>(encode: Encoder<T, Clock>, value: T, nowMs = 0): string {
  const out = new Digest<Clock>({ state: { nowMs } });
  encode(value, out);
  return `${out.left}/${out.right}`;
}

const values = [
  0,
  1,
  -1,
  0.5,
  0.25,
  2 ** 29 + 1,
  2 ** 40,
  Number.POSITIVE_INFINITY,
  true,
  false,
  undefined,
  null,
  '',
  '1',
  [],
  [[]],
  [1],
  { a: 1 },
  { b: 1 },
  new Map([[1, 2]]),
];

describe('the encoder of a record', () => {
  it.each(values.map((first) => ({ first })))(
    'tells all values of an undeclared field apart, after $first',
    ({ first }) => {
      const encode = record<{ field: unknown }, Clock>({});
      const hashes = [first, ...values, ...values].map((field) => hash(encode, { field }));
      expect(new Set(hashes).size).toBe(values.length);
    },
  );

  it('takes any field name', async () => {
    await fc.assert(
      fc.property(fc.string(), (name) => {
        const encode = record<object, Clock>({});
        return hash(encode, { [`"${name}`]: 1 }) !== hash(encode, { [`"${name}`]: 2 });
      }),
    );
  });

  it('leaves out what is declared, and hashes an optional field that the first record lacks', () => {
    const encode = record<{ id: number; note?: string }, Clock>({ id: { omit: 'a test' }, note: exact });
    expect(hash(encode, { id: 1 })).toBe(hash(encode, { id: 2 }));
    expect(hash(encode, { id: 1 })).not.toBe(hash(encode, { id: 1, note: 'a' }));
  });
});

it('resolves the times in a digest anew for each state', () => {
  const digestOfAges = (...times: number[]) =>
    digestOf(list(relative<Clock>((ms, { state }) => state.nowMs - ms)), times);
  const append: Encoder<Digest<Clock>, Clock> = (digest, out) => out.append(digest);
  const ages = digestOfAges(1, 2);
  expect(hash(append, ages, 5)).toBe(hash(append, digestOfAges(11, 12), 15));
  expect(hash(append, ages, 5)).not.toBe(hash(append, ages, 6));
  expect(hash(append, ages, 5)).not.toBe(hash(append, digestOfAges(2, 1), 5));
});

it('compares all fields but the ignored ones', () => {
  const isSame = sameExcept<{ a: number; b: number }>('b');
  expect([isSame({ a: 1, b: 1 }, { a: 1, b: 2 }), isSame({ a: 1, b: 1 }, { a: 2, b: 1 })]).toEqual([true, false]);
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { JsonReader } from './jsonReader.ts';

/** What reading comes to: the value with its keys in order, or the error. */
function resultOf(read: () => unknown): string {
  try {
    return JSON.stringify(read());
  } catch (error) {
    return String(error);
  }
}

function expectLikeJsonParse(texts: readonly string[]): void {
  const reader = new JsonReader();
  expect(texts.map((text) => resultOf(() => reader.read(text)))).toEqual(
    texts.map((text) => resultOf(() => JSON.parse(text))),
  );
}

const answer =
  '{"id": 1, "a": {"rows": [{"n": 1, "s": "x]\\"}"}, {"n": -1.5e3}], "none": []}, "b": [[true], null, 12]}';

describe('a reader of JSON', () => {
  it('gives the same object for a part that has not changed, also after another document', () => {
    const reader = new JsonReader();
    const rowsIn = (text: string): readonly object[] => Object(reader.read(text)).a.rows;
    const first = rowsIn(answer);
    reader.read('{"id": 2, "answer": 3}');
    expect(rowsIn(answer.replace('"id": 1', '"id": 10'))).toBe(first);
    const changed = rowsIn(answer.replace('-1.5e3', '7'));
    expect(changed[0]).toBe(first[0]);
    expect([first[1], changed[1]]).toEqual([{ n: -1500 }, { n: 7 }]);
  });

  it('reads what is unusual or wrong as JSON.parse does', () => {
    expectLikeJsonParse([
      '{"a":1,"b":[]}',
      '{"a":12,"b":[]}',
      '{"a":[1],"a":[2]}',
      '{"__proto__":{"a":[]}}',
      '{"\\u0061":[{}],"ä":[]}',
      '\t{"a":[[]]}\t',
      '{"a":[[]]}}',
      '{"a":[[],]}',
      '{"a":[[]}}',
      '{"a":NaN,"b":[]}',
      '',
      `${'['.repeat(1000)}${']'.repeat(1000)}`,
      '['.repeat(100_000),
    ]);
  });

  it('agrees with JSON.parse on any documents, one after the other', async () => {
    await fc.assert(fc.property(fc.array(fc.json()), (texts) => expectLikeJsonParse([...texts, ...texts])));
  });

  it('agrees with JSON.parse on every slip of one character', () => {
    for (const put of ['', '0', '"', '\\', ',', ' ', '[', ']', '{', '}', ':']) {
      const slips = [...answer].flatMap((_, at) =>
        [0, 1].map((cut) => answer.slice(0, at) + put + answer.slice(at + cut)),
      );
      expectLikeJsonParse(slips.flatMap((slip) => [answer, slip]));
    }
  });
});

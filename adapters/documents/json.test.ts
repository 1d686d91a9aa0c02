import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseJson } from './json.ts';
import { syntaxFlawIn } from './jsonSyntax.ts';

function flawIn(text: string): string | undefined {
  const parsed = parseJson(text);
  if (!('flaws' in parsed)) return undefined;
  return parsed.flaws.map(({ line, column, found, expected }) => `${line}:${column} ${found}; ${expected}`).join('\n');
}

describe('a syntax error has its place', () => {
  test.each([
    ['', '1:1 the file is empty; one JSON document'],
    ['{\n  "a": 1,\n}\n', '3:1 "}" stands here; a key in double quotes, or no comma behind the last entry'],
    ['[1, 2,]', '1:7 "]" stands here; a value, or no comma behind the last one'],
    ['{"a": 1 "b": 2}', '1:9 a text stands here; a comma or }'],
    ['{"a" 1}', '1:6 "1" stands here; a colon behind the key'],
    ["{'a': 1}", `1:2 "'" stands here; a key in double quotes or }`],
    ['// note\n{}', '1:1 a comment stands here; one JSON document'],
    ['{"a": NaN}', '1:7 "N" stands here; a value'],
    ['{"a": 01}', '1:8 "1" stands here; a comma or }'],
    ['{"a": "b\nc"}', '1:7 a text has a line break, an unknown escape or no closing quote; a value'],
    ['{"a": [1', '1:9 the file ends here; a comma or ]'],
    ['{}\n{}', '2:1 "{" stands here; nothing behind the document'],
    [`${'['.repeat(1001)}1`, '1:1001 lists and mappings are nested more than 1000 deep; fewer levels'],
  ])('%j', (text, flaw) => expect(flawIn(text)).toBe(flaw));

  test('wherever JSON.parse finds one, and nowhere else', { tags: 'long' }, async () => {
    const pieces = fc.constantFrom(...'[]{},:"1e+-.0\\ \n'.split(''), '"a"', 'true', 'null', '\\u0041', '"a":');
    const edited = fc.tuple(fc.json(), fc.nat(), fc.nat(2), pieces).map(([text, at, length, piece]) => {
      const start = at % (text.length + 1);
      return text.slice(0, start) + piece + text.slice(start + length);
    });
    await fc.assert(
      fc.property(
        fc.oneof(
          fc.json(),
          edited,
          fc.array(pieces).map((several) => several.join('')),
        ),
        (text) => {
          expect(syntaxFlawIn(text) === undefined).toBe(isJson(text));
        },
      ),
      { numRuns: 3000 },
    );
  });
});

test('every value and key of a document is found where it stands', () => {
  const text = '{\n  "a": [1, {"b/c": [], "~": ["x"]}],\n  "d": {}\n}';
  const parsed = parseJson(text);
  if ('flaws' in parsed) return expect.fail('not parsed');
  const placeOf = (pointer: string, key?: string) => {
    const [flaw] = parsed.placed([{ pointer, found: '', expected: '', ...(key === undefined ? {} : { key }) }]);
    return `${flaw?.line}:${flaw?.column}`;
  };
  expect(['', '/a', '/a/0', '/a/1/b~1c', '/a/1/~0/0', '/d', '/a/7/x'].map((pointer) => placeOf(pointer))).toEqual([
    '1:1',
    '2:8',
    '2:9',
    '2:20',
    '2:30',
    '3:8',
    '2:8',
  ]);
  expect([placeOf('', 'd'), placeOf('/a/1', 'b/c'), placeOf('/a/1', 'none')]).toEqual(['3:3', '2:13', '2:12']);
});

function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

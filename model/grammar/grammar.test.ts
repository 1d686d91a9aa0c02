import { expect, test } from 'vitest';
import {
  isDerivable,
  patternOf,
  shorterStatements,
  statementPatterns,
  subjects,
  subjectsToCompare,
} from './grammar.ts';
import { names, values } from './names.ts';
import { derived, derives, parsed } from './patterns.ts';

let turn = 1;
const samples = statementPatterns.map(patternOf).flatMap((pattern) =>
  Array.from({ length: 8 }, () =>
    derived(pattern, ({ among }) => {
      turn = (turn * 48_271) % 2_147_483_647;
      return among[turn % among.length] ?? [];
    }),
  ),
);

test('a pattern derives its choices, and nothing else', () => {
  const pattern = parsed('a{b|bc}[<digit>]c', { digit: ['1', '2'] });
  const texts = ['abc', 'abcc', 'abc2c', 'ab', 'ab12c', 'abc ', ''];
  expect(texts.filter((text) => derives(pattern, text))).toEqual(['abc', 'abcc', 'abc2c']);
});

test.each(['{a|b', 'a]', '[a}', '<unknown>'])('%s is no pattern', (text) => {
  expect(() => parsed(text, {})).toThrow(SyntaxError);
});

test('no rule hides another', () => {
  const each = new Set([...Object.values(subjects), ...subjectsToCompare]);
  const all = [names, values, ...[...each].map(({ rules = {} }) => rules)].flatMap(Object.keys);
  expect(all).toEqual([...new Set(all)]);
});

test('whatever is drawn is derivable', { tags: 'long' }, () => {
  expect(samples.filter((sql) => !isDerivable(sql))).toEqual([]);
});

test('every address is a simulated one', () => {
  const backends = ['127.0.0.2:9010', '127.0.0.3:9011', '127.0.0.4:9012'];
  const addresses = samples.flatMap((sql) => sql.match(/(?<=:\/\/)[^/"]+|(?<=")[\w.]+:\d+(?=")/g) ?? []);
  expect(new Set(addresses)).toEqual(new Set(['127.0.0.254:1', '127.0.0.1:1', 'tabletproof', ...backends]));
});

test.each([
  'DROP DATABASE d1',
  'CREATE DATABASE g_db; DROP DATABASE d1',
  'CREATE DATABASE g_db\n',
  'CREATE DATABASE <database>',
  'CREATE USER g_ann',
  'ALTER SYSTEM ADD BROKER g_broker "127.0.0.254:2"',
])('%j is not derivable', (sql) => {
  expect(isDerivable(sql)).toBe(false);
});

test('a statement shrinks by its optional parts', () => {
  expect(shorterStatements('CREATE OR REPLACE VIEW g_db.v AS SELECT k, v FROM g_db.a')).toEqual([
    'CREATE VIEW g_db.v AS SELECT k, v FROM g_db.a',
    'CREATE OR REPLACE VIEW g_db.v AS SELECT k FROM g_db.a',
  ]);
});

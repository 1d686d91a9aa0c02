import * as fc from 'fast-check';
import { quote } from 'shell-quote';
import { expect, test } from 'vitest';
import { commandsAmong, lex, substitutionsIn } from './words.ts';

const commandsOf = (script: string) => commandsAmong(lex(script).tokens).map((each) => each.map(({ text }) => text));

test('a script falls into commands, and a substitution stays within its word', () => {
  expect(commandsOf(`a "x $(b ")" | c) y" 2>&1 && d\\\n e # f; g\nh'i j'\\;`)).toEqual([
    ['a', 'x $(b ")" | c) y', '2>&', '1'],
    ['d', 'e'],
    ['hi j;'],
  ]);
  expect(lex('a $(b (c) $(d))`e` $F').tokens.flatMap(substitutionsIn)).toEqual(['b (c) $(d)', 'e']);
});

test.each(['a "b', "a 'b", 'a $(b', 'a <<END\nb\nEND', '"$('.repeat(50_000)])('script %# is not sure', (script) => {
  expect(lex(script).isSure).toBe(false);
});

test('words that another library has quoted come back as they were', async () => {
  const word = fc.string({ unit: fc.constantFrom(...'ab $`"\'\\;&|()<>#{}\n') });
  const comesBack = fc.property(fc.array(word, { minLength: 1 }), (words) => {
    expect(commandsOf(quote(words))).toEqual([words]);
  });
  await fc.assert(comesBack, { seed: 1 });
});

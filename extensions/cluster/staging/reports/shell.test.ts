import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { expanded, functionsFor, hasMark, word } from './shell.ts';

test('the shell expands nothing of a word but what was marked', () => {
  const hostile = `'; $(echo run) \`echo run\` "$HOME" \\ \n ''`;
  const script = `b1='a b'; printf %s ${word(`${hostile}${expanded('$b1')}${hostile}`)}`;

  expect(execFileSync('bash', ['-c', script], { encoding: 'utf8' })).toBe(`${hostile}a b${hostile}`);
  expect([hasMark({ value: hostile }), hasMark({ value: expanded('$(echo run)') })]).toEqual([false, true]);
});

test('a script defines the functions that it calls, also through others, and no more', () => {
  expect(functionsFor(['id_of $b1']).map((line) => line.split('(')[0])).toEqual(['sql', 'columns', 'id_of']);
});

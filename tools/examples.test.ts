import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import * as everything from '../index.ts';

const folder = join(import.meta.dirname, '..', 'examples', 'library');
const examples = readdirSync(folder)
  .filter((name) => name.endsWith('.ts'))
  .map((name) => ({ name, text: readFileSync(join(folder, name), 'utf8') }));

afterEach(() => vi.restoreAllMocks());

test.each(examples)('examples/library/$name prints what it says', { tags: 'long' }, async ({ name, text }) => {
  const printed: string[] = [];
  vi.spyOn(console, 'log').mockImplementation((...values) => void printed.push(values.join(' ')));
  await import(join(folder, name));
  const said = [...text.matchAll(/\/\/ prints (.*)$/gm)].map(([, line]) => line);
  expect(said.length).toBeGreaterThan(0);
  expect(printed).toEqual(said);
});

test('every function, class and list that the package exports is used in an example', () => {
  const all = [...examples.map(({ text }) => text), readFileSync(join(folder, '../subjects/quorum.ts'), 'utf8')].join(
    '\n',
  );
  expect(Object.keys(everything).filter((name) => !new RegExp(`\\b${name}\\b`).test(all))).toEqual([]);
});

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';

const extensions = fileURLToPath(new URL('..', import.meta.url));

/** Such as `settleMs / 4` or `2 * run.patienceMs`. */
const unnamedMultiple = /(settle|patience)Ms *[*/] *\d|\d *\* *[\w.#]*(settle|patience)Ms/;

test('no source outside the record takes a multiple of a deadline', () => {
  const sources = ['host', 'systems'].flatMap((folder) =>
    readdirSync(join(extensions, folder), { recursive: true, encoding: 'utf8' })
      .filter((path) => path.endsWith('.ts') && !/\.test\.ts$|(^|\/)testing\//.test(path))
      .map((path) => join(folder, path)),
  );
  const withMultiples = sources.filter((path) => unnamedMultiple.test(readFileSync(join(extensions, path), 'utf8')));
  expect(withMultiples).toEqual([join('host', 'durations.ts')]);
});

/** Lists the words that the kit itself writes, for `adapters/secrets/ownWords.ts`. */
import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** Takes them from the built code, which has no comments, and from the starters of `init`. */
export function listWords(root: string, built: string) {
  const code = globSync('**/*.{js,json,sh}', { cwd: built, exclude: ['**/bundled.js'] });
  const starters = globSync('examples/**/*.{ts,yaml,sh,py}', { cwd: root });
  const paths = [...code.map((path) => join(built, path)), ...starters.map((path) => join(root, path))];
  const whole = new Set(
    paths.flatMap(
      (path) =>
        readFileSync(path, 'utf8')
          .toLowerCase()
          .match(/[\w.-]+/g) ?? [],
    ),
  );
  // Most words with a dot are members in code. Only versions and the names of files are written out as they are.
  const written = [...whole].flatMap((word) =>
    /\.(\d+|jsonl?|yaml|md|html|log)$/.test(word) ? word : word.split('.'),
  );
  const words = new Set(written.flatMap((word) => [word, ...word.split(/[._-]/)]));
  const folder = join(built, 'adapters', 'secrets');
  mkdirSync(folder, { recursive: true });
  writeFileSync(join(folder, 'words.txt'), [...words].sort().join('\n'));
}

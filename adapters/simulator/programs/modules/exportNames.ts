/** The names that `import` finds in a CommonJS file. Like Node.js, it reads them from the text, before the file has run. */
import { createRequire } from 'node:module';
import type * as Lexer from 'cjs-module-lexer';
import { unsimulated } from '../../process.ts';
import { type Dialect, resolveModule } from './resolve.ts';
import { type Source, sourceOf } from './sources.ts';

const known = new WeakMap<Source, readonly string[]>();

export function exportNamesOf(source: Source, url: string, dialect: Dialect | undefined): readonly string[] {
  const found = known.get(source);
  if (found !== undefined || source.format !== 'commonjs') return found ?? [];
  // Files may export one another.
  known.set(source, []);
  const { exports, reexports } = unsimulated(() => lex(source.text));
  const inherited = reexports.flatMap((specifier) => {
    try {
      const other = resolveModule(specifier, url, 'require', dialect);
      return exportNamesOf(sourceOf(other, 'require', dialect), other, dialect);
    } catch {
      // The file will meet the same error when it runs.
      return [];
    }
  });
  const names = [...new Set(['default', 'module.exports', ...exports, ...inherited])];
  known.set(source, names);
  return names;
}

function lex(text: string): { exports: string[]; reexports: string[] } {
  // Its build for `import` would have to compile WebAssembly first.
  const lexer: typeof Lexer = createRequire(import.meta.url)('cjs-module-lexer');
  try {
    return lexer.parse(text);
  } catch {
    return { exports: [], reexports: [] };
  }
}

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type Fence, fencesOf } from './markdown.ts';

export const root: string = join(import.meta.dirname, '..', '..');

/** A page that people read, as a path from the repository's root. */
export interface Page {
  readonly path: string;
  readonly text: string;
  readonly fences: readonly Fence[];
}

function pagesBelow(folder: string): readonly string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.md') && !name.endsWith('.bug-report.md'))
    .map((name) => join(folder, name))
    .sort();
}

/** Every page whose blocks are checked. A bug report is the kit's output, and its statements are for a real cluster. */
export const pages: readonly Page[] = [
  'README.md',
  'CONTRIBUTING.md',
  ...['docs', 'examples', 'fixtures'].flatMap(pagesBelow),
  ...['model', 'adapters', 'properties', 'engine', 'reports', 'extensions', 'cli', 'bench', 'tools'].flatMap(
    pagesBelow,
  ),
].map((path) => {
  const text = readFileSync(join(root, path), 'utf8');
  return { path, text, fences: fencesOf(text) };
});

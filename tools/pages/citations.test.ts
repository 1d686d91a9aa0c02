import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { basename, dirname, join, normalize } from 'node:path';
import { expect, test } from 'vitest';
import { anchorsOf, proseOf } from './markdown.ts';

const root = join(import.meta.dirname, '..', '..');
/** Comments name a page by its name alone: `loads.md#commit` is a section of `docs/starrocks/loads.md`. */
const shelves = ['', 'docs', 'docs/reference', 'docs/starrocks', 'docs/targets', 'model'];
/** Files of a report, which no page is. */
const written = ['report.md', 'trace.md', 'summary.md', 'bug-report.md', 'comparison.md'];

/** Every text file of the repository but recorded data, and what earlier versions wrote, which cites the pages of its day. */
const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], {
  cwd: root,
  encoding: 'utf8',
})
  .split('\n')
  .filter((path) => /\.(?:ts|mjs|py|sh|ya?ml|md)$/.test(path) && existsSync(join(root, path)))
  .filter((path) => !path.startsWith('fixtures/released/1/'));

function fileText(path: string): string {
  return readFileSync(join(root, path), 'utf8');
}

function linesAbout(word: string, path: string): readonly string[] {
  return fileText(path)
    .split('\n')
    .filter((line) => line.includes(word));
}

const anchors = new Map<string, ReadonlySet<string>>();

/** Whether a file, and the section of it that is named, exist. */
function exists(path: string, section: string): boolean {
  if (!existsSync(join(root, path))) return false;
  if (section === '') return true;
  const known = anchors.get(path) ?? anchorsOf(fileText(path));
  anchors.set(path, known);
  return known.has(section);
}

test('every link of a page leads to a file, and to a heading in it', () => {
  const pages = files.filter((path) => path.endsWith('.md'));
  const links = pages.flatMap((page) =>
    [...proseOf(fileText(page)).matchAll(/\]\((?!https?:)([^)#\s]*)(?:#([^)\s]*))?\)/g)].map(
      ([, to = '', section = '']) => ({
        page,
        to: to === '' ? page : normalize(join(dirname(page), to)),
        section,
      }),
    ),
  );
  expect(links.length).toBeGreaterThan(50);
  expect(links.filter(({ to, section }) => !exists(to, section))).toEqual([]);
});

test('every page that a comment, a fault or a known deviation refers to exists', () => {
  // What users have written cites the pages of its day.
  const others = files.filter((path) => !/\.md$|^tools\/|^fixtures\/released\//.test(path));
  const citations = others.flatMap((path) =>
    linesAbout('.md', path).flatMap((line) =>
      [...line.matchAll(/([\w./-]+\.md)(?:#([\w-]+))?/g)].map(([, page = '', section = '']) => ({
        path,
        page,
        section,
      })),
    ),
  );
  expect(citations.length).toBeGreaterThan(300);
  const lost = citations.filter(
    ({ page, section }) =>
      !written.includes(basename(page).replace(/^\w*\.(?=bug-report)/, '')) &&
      !shelves.some((shelf) => exists(join(shelf, page), section)),
  );
  expect(lost).toEqual([]);
});

test('every interpretation that a comment refers to exists', () => {
  const known = new Set([...fileText('model/interpretations.md').matchAll(/^(\d+)\. /gm)].map(([, number]) => number));
  const cited = files
    .filter((path) => path.endsWith('.ts'))
    .flatMap((path) =>
      [...fileText(path).matchAll(/interpretations? (\d+)(?: (?:and|to) (\d+))?/g)].flatMap(([, first, second]) =>
        [first, second].filter((number) => number !== undefined).map((number) => ({ path, number })),
      ),
    );
  expect(cited.length).toBeGreaterThan(20);
  expect(cited.filter(({ number }) => !known.has(number))).toEqual([]);
});

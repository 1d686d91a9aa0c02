import { readdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { exits } from '../../cli/exits.ts';
import { run } from '../../cli/program.ts';
import { properties } from '../../properties/catalog.ts';
import { anchorsOf } from './markdown.ts';
import { pages, root } from './pages.ts';

/** The commits of StarRocks that identify a source or a build. */
const starRocksCommits = ['ad83983', 'de0fe4a', '782d218', '70d1c24', '30ff8d1', '1ecbe55'];

/** The commits of backup scripts that have no releases. A commit that is in neither list is taken for one of the kit. */
const scriptCommits = [
  ...['36a0878', 'ee17125', '44f4e8b', 'ecb08ff', 'c0b2ccd'],
  ...['50aff0d', '013fe72', 'd257e5d', 'e317585'],
];

/** This page names commits of the kit to identify the versions of file formats. */
const FORMATS_PAGE = 'fixtures/released/README.md';

const docs = pages.filter(({ path }) => path.startsWith('docs/'));

/** The index of the part of the documentation to which a page belongs. */
function indexOf(path: string): string {
  const part = ['docs/starrocks/', 'docs/starrocksManual/'].find((folder) => path.startsWith(folder));
  return `${part ?? 'docs/'}README.md`;
}

function textOf(wanted: string): string {
  return pages.find(({ path }) => path === wanted)?.text ?? expect.unreachable(`there is no ${wanted}`);
}

test('the README begins with how to start', () => {
  expect(textOf('README.md').slice(0, 1_500)).toContain('npm ci && npm run certify\nnpm test\n');
});

test('the README counts the bugs as their generated list does', () => {
  const [headline] = /\d+ bugs without .* lose rows/.exec(textOf('docs/starrocksManual/bugs.md')) ?? [];
  expect(textOf('README.md')).toContain(`[${headline}]`);
});

test('the README counts the properties of the model', () => {
  expect(textOf('README.md')).toContain(`The model has ${properties.length} properties`);
});

test('the main manual has at most 55,000 words', () => {
  const main = docs.filter(({ path }) => indexOf(path) === 'docs/README.md');
  const words = main.flatMap(({ text }) => text.match(/\S+/g) ?? []);
  expect(words.length).toBeLessThanOrEqual(55_000);
});

test('the index of each part links all its pages', () => {
  const lists = (index: string, path: string): boolean =>
    path === index || textOf(index).includes(`](${relative(dirname(index), path)})`);
  const unlisted = docs.filter(({ path }) => !lists(indexOf(path), path));
  expect(unlisted.map(({ path }) => path)).toEqual([]);
});

/** The names of the folders that lie directly in a folder of the repository. */
function foldersIn(folder: string): readonly string[] {
  return readdirSync(join(root, folder), { withFileTypes: true })
    .filter((entry) => entry.isDirectory())
    .map(({ name }) => name);
}

test.each(['properties', 'engine'].flatMap((top) => foldersIn(top).map((name) => `${top}/${name}`)))(
  '%s has a README, which names its folders',
  (folder) => {
    const readme = textOf(`${folder}/README.md`);
    expect(foldersIn(folder).filter((name) => !readme.includes(`\`${name}/\``))).toEqual([]);
  },
);

// Messages, lists of deviations and example files of released kits name these places, and users have kept those.
test.each([
  'docs/nightly.md',
  'docs/reference/deviations.md',
  'docs/reference/fixtures.md',
  'docs/reference/sqlTargets.md',
  'docs/reference/typescript.md',
  'docs/starrocks/releases.md',
])('%s stays where it is', (place) => {
  const [path = '', section] = place.split('#');
  expect(textOf(path)).toMatch(/^# /);
  if (section !== undefined) expect(anchorsOf(textOf(path))).toContain(section);
});

test('no page names a commit of the kit', () => {
  const hash = /(?<=[\s`(])(?=\d*[a-f])(?=[a-f]*\d)[\da-f]{7,40}(?![\w-])/g;
  const named = pages
    .filter(({ path }) => path !== FORMATS_PAGE)
    .flatMap(({ path, text }) => [...text.matchAll(hash)].map(([commit]) => ({ path, commit })));
  const foreign = [...starRocksCommits, ...scriptCommits];
  expect(named.filter(({ commit }) => !foreign.includes(commit.slice(0, 7)))).toEqual([]);
});

test('exit codes have one table', () => {
  const tables = pages.flatMap(({ path, text }) => [...text.matchAll(/\| exit code \|/gi)].map(() => path));
  expect(tables).toEqual(['docs/reference/commands.md']);
});

test('--help lists every exit code', async () => {
  let help = '';
  const stream = { write: (part: string) => (help += part) };
  await run(['--help'], { stdout: stream, stderr: stream, env: {} });
  expect([...help.matchAll(/^ {2}(\d+) /gm)].map(([, code]) => Number(code))).toEqual(Object.values(exits));
});

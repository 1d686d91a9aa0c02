/** Holds the table in `docs/nightly.md#what-each-target-supports` against the command line. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { validateXML } from 'xmllint-wasm';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { reporterNames } from '../reports/reporters.ts';
import { documentsWithoutSchema } from '../reports/testing/publishedSchemas.ts';
import { errorsOf, itfSchema, junitSchema, sarifSchema } from '../reports/testing/schemas.ts';
import { version } from '../reports/version.ts';
import { caseTargetFor } from './cases/targets.ts';
import { exits } from './exits.ts';
import { parseTarget, targetForms } from './targets/registry.ts';
import { tabletproof } from './testing/judging.ts';

const manual = readFileSync('docs/nightly.md', 'utf8');
const [page = ''] = /^### What each target supports\n.*?^## /ms.exec(manual) ?? [];
const [heads = [], , ...rows] = (page.match(/^\|.*/gm) ?? []).map((line) =>
  line.toLowerCase().slice(2, -2).split(' | '),
);
const table = new Map(rows.flatMap((cells) => (cells[0]?.match(/\w+/g) ?? []).map((name) => [name, cells] as const)));
const has = (name: string, column: string) => table.get(name)?.[heads.indexOf(column)]?.startsWith('yes');
const schemes = [...new Set(targetForms.split(', ').map((form) => form.replace(/:.*/, '')))];

test('every target has a row, and each gap has a reason', () => {
  expect([...table.keys()].sort()).toEqual([...schemes, 'compare'].sort());
  for (const cell of rows.flatMap((cells) => cells.slice(1)).filter((each) => each !== 'yes'))
    expect(page).toContain(`\n${/^(?:yes|no) \((\d)\)$/.exec(cell)?.[1]}. `);
});

test.each(schemes)('%s takes a baseline if the table says so', (scheme) => {
  const target = { memory: 'memory', mysql: 'mysql://root@127.0.0.1:9030/' }[scheme] ?? `${scheme}:examples`;
  const takesOne = caseTargetFor(target) !== undefined || parseTarget(target, {}).isRepeatable === true;
  expect(takesOne).toBe(has(scheme, '`--baseline`'));
});

test.each([
  [
    'memory',
    'certify --target memory:all-replicas-must-live --property WQ-12 --runs 4 --length 30 --shrink 0 --jobs 1',
  ],
  ['backend', 'certify --target backend:memory:drop-of-nothing-crashes --runs 8 --shrink 0 --deviations none'],
  ['recording', 'certify --target recording:examples/last-copy.jsonl.gz'],
  [
    'compare',
    'compare --base memory --target memory:clones-take-1-second --suite replication --runs 5 --length 30 --shrink 0',
  ],
])('%s writes every format, and takes shards if the table says so', { tags: 'long' }, async (name, line) => {
  const out = tempFolder();
  const run = (...more: string[]) => tabletproof([...line.split(' '), '--out', out, ...more]);
  expect((await run('--reporter', reporterNames.join())).err).toMatch(/^::(error|warning) /m);
  const files = readdirSync(out, { recursive: true, encoding: 'utf8' });
  const read = (ending: string) =>
    readFileSync(join(out, files.find((file) => file.endsWith(ending)) ?? ending), 'utf8');
  const pages = ['json', 'md', 'html'].map((ending) => `${name === 'compare' ? 'comparison' : 'report'}.${ending}`);
  expect(files).toEqual(expect.arrayContaining([...pages, 'summary.md', 'badge.svg']));
  expect((await validateXML({ xml: read('junit.xml'), schema: junitSchema })).errors).toEqual([]);
  expect(errorsOf(sarifSchema(), JSON.parse(read('.sarif')))).toBeNull();
  expect(JSON.parse(read('.sarif')).runs[0].results).not.toEqual([]);
  expect(errorsOf(itfSchema, JSON.parse(read('.itf.json')))).toBeNull();
  for (const page of [...pages, 'summary.md', '.sarif']) expect(read(page), page).toContain(version);
  expect(read('junit.xml')).toContain(`<property name="kit" value="${version}"/>`);
  const documents = files.filter((file) => /(?<!\.itf)\.json$/.test(file)).map((file) => join(out, file));
  expect(await tabletproof(['validate', ...documents])).toMatchObject({ code: exits.conforms });
  expect((await run('--shard', '1/1')).code).toBe(has(name, '`--shard`') ? exits.violates : exits.usage);
  expect(documentsWithoutSchema(out)).toEqual([]);
});

test('what a confirmation on a real cluster stores has a schema', () => {
  expect(documentsWithoutSchema('fixtures/staged')).toEqual([]);
});

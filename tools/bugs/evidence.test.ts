import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { knownBugs } from '../../fixtures/bugs.ts';
import { buildsOf, isSevere, reportOf } from './evidence.ts';

const root = join(import.meta.dirname, '../..');
const bugs = knownBugs();
const fixtures = bugs.flatMap((bug) => bug.fixtures);

test('every fixture of examples/found belongs to exactly one bug of bugs.yaml', () => {
  const files = readdirSync(join(root, 'examples/found')).filter((name) => name.endsWith('.json'));
  expect(fixtures.map(({ name }) => `${name}.json`).sort()).toEqual(files.sort());
});

test('every result on a real cluster has a recording, and every recording a result', () => {
  const recorded = readdirSync(join(root, 'fixtures/staged')).filter((name) => !/\.|-control$/.test(name));
  expect(fixtures.flatMap(({ name, onCluster }) => (onCluster ? [name] : [])).sort()).toEqual(recorded.sort());
});

test('every bug was seen on some build', () => {
  expect(bugs.filter((bug) => buildsOf(bug).length === 0)).toEqual([]);
});

test.each(bugs.filter(isSevere))('$title: its conditions are given, and its report can be filed', (bug) => {
  const report = readFileSync(join(root, reportOf(bug) ?? expect.fail('it has no report')), 'utf8');

  expect(bug.needs).toBeDefined();
  expect(report.split('\n', 1)).toEqual([`# ${bug.title}`]);
  for (const heading of ['Steps to reproduce', 'Expected behavior', 'Real behavior', 'StarRocks version'])
    expect(report).toContain(`\n## ${heading}\n`);
  expect(/^## Cause\n(.*?)^## /ms.exec(report)?.[1], 'a method and its file').toMatch(/`(\w+)\.\w+`.*\/\1\.java`/s);
  expect(report, 'a relative link breaks in an issue').not.toMatch(/\]\((?!https:)/);
});

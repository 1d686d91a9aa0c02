import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { knownBugs } from '../../fixtures/bugs.ts';
import { backendBugs, backendRow } from './backend.ts';
import { frontendRow } from './frontend.ts';
import { isSevere } from './row.ts';

const root = join(import.meta.dirname, '../..');
const bugs = [...knownBugs().map(frontendRow), ...backendBugs().map(backendRow)];
const fixtures = knownBugs().flatMap((bug) => bug.fixtures);
const methodAndFile = { FE: /`(\w+)\.\w+`.*\/\1\.java`/s, BE: /`\w+::\w+`.*`be\/src\/\S+\.(cpp|h)`/s };

test.each([
  ['examples/found', fixtures.map(({ name }) => name)],
  ['examples/backend', backendBugs().flatMap((bug) => bug.fixtures)],
])('every fixture of %s belongs to exactly one bug of its bugs.yaml', (folder, listed) => {
  const files = readdirSync(join(root, folder)).filter((name) => name.endsWith('.json'));
  expect(listed.map((name) => `${name}.json`).sort()).toEqual(files.sort());
});

test('every result on a real cluster has a recording, and every recording a result', () => {
  const recorded = readdirSync(join(root, 'fixtures/staged')).filter((name) => !/\.|-control$/.test(name));
  expect(fixtures.flatMap(({ name, onCluster }) => (onCluster ? [name] : [])).sort()).toEqual(recorded.sort());
});

test('every bug was seen on some build', () => {
  expect(bugs.filter((bug) => bug.seenOn === '')).toEqual([]);
});

test.each(bugs.filter(isSevere))('$title: its conditions are given, and its report can be filed', (bug) => {
  const report = readFileSync(join(root, bug.report ?? expect.fail('it has no report')), 'utf8');

  expect(bug.needs).toBeDefined();
  expect(report.split('\n', 1)).toEqual([`# ${bug.title}`]);
  for (const heading of ['Steps to reproduce', 'Expected behavior', 'Real behavior', 'StarRocks version'])
    expect(report).toContain(`\n## ${heading}\n`);
  expect(/^## Cause\n(.*?)^## /ms.exec(report)?.[1], 'a method and its file').toMatch(methodAndFile[bug.part]);
  expect(report, 'a relative link breaks in an issue').not.toMatch(/\]\((?!https:)/);
});

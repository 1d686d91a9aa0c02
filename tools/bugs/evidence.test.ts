import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { knownBugs } from '../../fixtures/bugs.ts';
import { backendBugs, backendRow } from './backend.ts';
import { frontendRow } from './frontend.ts';
import { isSevere } from './row.ts';
import { scriptIn } from './script.ts';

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

test.each(knownBugs().filter(({ sharedCause }) => sharedCause))(
  '$title: its report names the cause that it shares',
  (bug) => {
    const { cause, report = '' } = frontendRow(bug);

    expect(bugs.filter((each) => each.cause === cause).length).toBeGreaterThan(1);
    expect(readFileSync(join(root, report), 'utf8')).toContain(cause);
  },
);

const lasting = bugs.filter((bug) => isSevere(bug) || bug.harm === 'leftover');

test.each(lasting)('$title: its conditions are given, and its report can be filed', (bug) => {
  const report = readFileSync(join(root, bug.report ?? expect.fail('it has no report')), 'utf8');

  expect(bug.needs).toBeDefined();
  expect(report.split('\n', 1)).toEqual([`# ${bug.title}`]);
  for (const heading of ['Steps to reproduce', 'Expected behavior', 'Real behavior', 'StarRocks version'])
    expect(report).toContain(`\n## ${heading}\n`);
  expect(/^## Cause\n(.*?)^## /ms.exec(report)?.[1], 'a method and its file').toMatch(methodAndFile[bug.part]);
  expect(report, 'a relative link breaks in an issue').not.toMatch(/\]\((?!https:)/);
});

test('every lasting bug without a known fix has a result on 4.1, and a reason unless it was reproduced', () => {
  const open = lasting.filter((bug) => bug.fixedIn === undefined);
  expect(open.filter(({ on41, cluster }) => on41 === undefined || cluster === 'not tried')).toEqual([]);
});

test.each(bugs.filter((bug) => bug.isConfirmedOn41))(
  '$title: its report has a script, and its output on 4.1',
  (bug) => {
    const report = readFileSync(join(root, bug.report ?? expect.fail('it has no report')), 'utf8');

    expect(scriptIn(report)?.text).toContain('bug_shows');
    expect(report).toMatch(/new cluster of 4\.1.*^BUG: /ms);
  },
);

test('a script gets the backends, disks and spares that its report names', () => {
  const text = 'LIMIT:=90\necho $SPARE1 $SPARE2 $SPARE1\n';
  const script = scriptIn(`a backend for each of these disks: HDD+SSD, HDD. More.\n\n\`\`\`bash\n${text}\`\`\`\n`);

  expect(script).toMatchObject({ text, spares: 2, limitSeconds: 90 });
  expect(script?.topology.backends.map(({ disks }) => disks.map(({ medium }) => medium))).toEqual([
    ['HDD', 'SSD'],
    ['HDD'],
  ]);
});

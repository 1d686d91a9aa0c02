import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { testScenario } from '../engine/testing/index.ts';
import { tabletproof } from './testing/judging.ts';

describe('wrong usage is one sentence and 64', () => {
  test.each<[readonly string[], RegExp]>([
    [[], /Usage: tabletproof/],
    [['certfy'], /unknown command 'certfy'[\s\S]*Did you mean certify/],
    [['certify', '--rnus', '3'], /unknown option '--rnus'[\s\S]*Did you mean --runs/],
    [['certify', '--runs'], /argument missing/],
    [['certify', '--runs', 'many'], /--runs is 'many', but must be a whole number from 1/],
    [['certify', '--seed', '1.5'], /--seed is '1.5'/],
    [['certify', '--time', '5 days'], /--time is '5 days'/],
    [['certify', '--suite', 'snapshots'], /unknown suite 'snapshots' \(did you mean snapshot\?\); there are: quorum/],
    [['certify', '--suite', 'replicatoin'], /unknown suite 'replicatoin' \(did you mean replication\?\)/],
    [
      ['certify', '--profile', 'starrocks-mian'],
      /did you mean starrocks-main\?.*there are: documented-3.4, documented-4.0, starrocks-3.4, starrocks-3.5, starrocks-4.0, starrocks-4.1, starrocks-main/,
    ],
    [['certify', '--format', 'xml'], /unknown format 'xml'; there are: table, json/],
    [
      ['certify', '--target', 'memori'],
      /unknown target 'memori' \(did you mean memory\?\); there are: memory, memory:PROFILE, memory:MUTANT, memory:VARIANT, frontend:.*, mysql/,
    ],
    [['certify', '--target', 'memory:queued-twise'], /unknown mutant 'queued-twise' \(did you mean queued-twice\?\)/],
    [['certify', '--target', 'mysql://h:9030/db'], /of the form mysql:\/\/user@host:port\//],
    [['certify', '--target', 'mysql://u@h:1/?x=1'], /must have the form/],
    [['certify', '--target', 'mysql://u@h:1/'], /injects faults.* --allow-destructive/],
    [['certify', 'extra'], /too many arguments/],
    [['replay'], /missing required argument 'file'/],
    [['mutants', 'no-such-mutant'], /unknown mutant 'no-such-mutant'/],
    [['generate', 'no-such-mutant'], /unknown mutant/],
    [['serve', '--port', '70000'], /--port is '70000'/],
    [['serve', '--mutant', 'nothing'], /unknown mutant 'nothing'/],
    [['vectors'], /missing required argument 'dir'/],
  ])('%j', async (args, message) => {
    const { code, out, err } = await tabletproof([...args]);
    expect(err).toMatch(message);
    expect(err).not.toMatch(/\n\s+at /);
    expect([code, out]).toEqual([64, '']);
  });

  test('a password in a wrong target is not repeated', async () => {
    for (const target of [
      'mysql://u:hush@h:1/db',
      'mysql://u:hush@',
      'pg://u:hush@h/',
      'u:hush@h',
      'u:hush',
      'mysql://u:%hush@h/',
    ]) {
      expect((await tabletproof(['certify', '--target', target])).err).not.toContain('hush');
    }
  });
});

describe('a mistyped name gets a short answer with the nearest names', () => {
  const scenario = { ...testScenario([]), commands: [{ do: 'crashBackends' }] };
  const folder = tempFolder();
  beforeAll(() => {
    mkdirSync(join(folder, 'counterexamples'));
    writeFileSync(join(folder, 'scenario.json'), JSON.stringify(scenario));
  });

  test.each([
    ['a planted fault', ['certify', '--target', 'memory:slot-kept'], 'slot-kept-on-cancel or slot-kept-on-timeout'],
    ['how to list them', ['generate', 'slotkept'], 'list them all with: npx tabletproof mutants --list'],
    ['a profile as a target', ['certify', '--target', 'memory:starrocks-mian'], 'starrocks-main'],
    ['a target without its beginning', ['replay', 'x', '--target', 'quorums-swapped'], 'memory:quorums-swapped'],
    ['a module', ['certify', '--target', './adapter.ts'], 'module:./adapter.ts'],
    ['an address', ['doctor', '--target', 'localhost:9030'], 'mysql://root@localhost:9030/'],
    ['a property', ['spec', 'SL-44'], 'SL-4'],
    ['a file', ['replay', 'FOLDER/scenarios.json'], 'scenario.json'],
    ['a folder', ['replay', 'FOLDER/counterexample/SL-4/fixture.json'], 'counterexamples'],
    ['a command of a scenario', ['replay', 'FOLDER/scenario.json'], 'crashBackend'],
  ])('%s', async (_what, args, meant) => {
    const { err } = await tabletproof(args.map((word) => word.replace('FOLDER', folder)));
    expect(err).toContain(meant);
    expect(err.replace(folder, '').length).toBeLessThan(350);
  });
});

test('help and version are no errors', async () => {
  expect(await tabletproof(['--version'])).toMatchObject({ code: 0, out: expect.stringMatching(/^\d+\.\d+\.\d+\n$/) });
  for (const args of [['--help'], ['help', 'certify'], ['certify', '--help']]) {
    expect(await tabletproof([...args])).toMatchObject({ code: 0, out: expect.stringContaining('Usage:'), err: '' });
  }
});

test('the help of certify is grouped by its readers', async () => {
  const { out } = await tabletproof(['certify', '--help']);
  expect(out).toMatch(
    /^For every target:$.*--target.*^If you implement.*--profile.*^If you run a store.*--nemesis.*^If you work on StarRocks.*--tune/ms,
  );
});

test('mutants tells who caught what, as a table and as JSON', { tags: 'long' }, async () => {
  const { code, out } = await tabletproof([
    'mutants',
    'queued-twice',
    'quorum-exactly',
    '--runs',
    '50',
    '--shrink',
    '20',
    '--format',
    'json',
  ]);
  expect(JSON.parse(out)).toMatchObject({
    total: 2,
    caught: 2,
    mutants: [
      { name: 'queued-twice', caught: true },
      { name: 'quorum-exactly', commands: 0 },
    ],
  });
  expect(code).toBe(0);
  const missed = await tabletproof(['mutants', 'stale-clone-accepted', '--runs', '1', '--length', '1']);
  expect(missed).toMatchObject({
    code: 1,
    out: expect.stringContaining('not caught as expected: stale-clone-accepted'),
  });
});

test('mutants lists a mutant of each core promise, and runs it against that promise', { tags: 'long' }, async () => {
  const listed = await tabletproof(['mutants', '--list', '--format', 'json']);
  expect(listed.out.match(/CP-\d/g)?.sort()).toEqual(['CP-1', 'CP-2', 'CP-3', 'CP-4']);
  const { code, out } = await tabletproof([
    'mutants',
    'query-asks-for-next-version',
    '--length',
    '40',
    '--shrink',
    '0',
  ]);
  expect([code, out]).toEqual([0, expect.stringMatching(/DU-1,CP-2 +yes .*CP-2/)]);
});

test('spec lists the clauses with their properties, and what the kit has for each', { tags: 'long' }, async () => {
  const spec = await tabletproof(['spec', '--format', 'json']);
  expect(JSON.parse(spec.out).clauses).toContainEqual(
    expect.objectContaining({
      id: 'R03',
      properties: expect.arrayContaining([expect.objectContaining({ id: 'WQ-3' })]),
    }),
  );
  const covered = await tabletproof(['spec', '--coverage', '--format', 'json']);
  expect(JSON.parse(covered.out).clauses).toContainEqual(
    expect.objectContaining({ id: 'R03', properties: expect.arrayContaining(['WQ-3']) }),
  );
  expect([spec.code, covered.code]).toEqual([0, 0]);
  const one = await tabletproof(['spec', 'r03']);
  expect(one.out).toMatch(/^R03 \(replication\): a write succeeds exactly when/);
  expect(one.out).toContain('majority-of-even-is-half');
  const property = (await tabletproof(['spec', 'wq-8'])).out.replace(/\s+/g, ' ');
  expect(property).toMatch(
    /^WQ-8 \(must, replication\): .* is implied in .* "version skipped" is a convention .* R02 \(/,
  );
  expect(await tabletproof(['spec', 'R99'])).toMatchObject({
    code: 64,
    err: expect.stringContaining("unknown clause or property 'R99'"),
  });
});

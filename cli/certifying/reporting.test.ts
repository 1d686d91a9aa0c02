import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { sampled } from '../../adapters/testing/effort.ts';
import type { CampaignResult } from '../../engine/index.ts';
import { writeReport } from '../../reports/folder.ts';
import { planted } from '../../reports/testing/planted.ts';
import { wrappedCommand } from '../../reports/wrapping.ts';
import { progressText } from '../progress.ts';
import { paintFor } from '../terminal.ts';
import { builtProgram } from '../testing/builtProgram.ts';
import { tabletproof } from '../testing/judging.ts';

let folder = '';
let out = '';
let result: CampaignResult;
beforeAll(async () => {
  result = await planted('lagging-replica-read');
});
beforeEach(() => {
  folder = tempFolder();
  out = join(folder, 'out');
  writeReport(out, result, true);
});

/** Too short to find the bug that the report already holds, and without a command of the fixed scenarios that would. */
function certify(more: readonly string[] = [], env = {}) {
  const drawn = ['--suite', 'replication', '--runs', '1', '--length', '1', '--shrink', '0', '--without', 'advance'];
  return tabletproof(['certify', '--target', 'memory:lagging-replica-read', ...drawn, '--out', out, ...more], env);
}

describe('history', () => {
  test('finds a bug again, also after a run that has missed it', { tags: 'long' }, async () => {
    expect((await certify(['--no-history'])).code).toBe(2);
    expect(JSON.parse((await certify(['--format', 'json'])).out).counterexamples).toMatchObject([
      { property: 'DU-1', foundRun: 0 },
    ]);
  });

  test('is not tried on another target', { tags: 'long' }, async () => {
    expect((await certify(['--target', 'memory:publish-advances-all'])).code).toBe(2);
  });

  test('tells a note that the last run did not have, once', { tags: 'long' }, async () => {
    const drawn = ['--runs', '20', '--length', '150'];
    await certify([...drawn, '--runs', '1', '--length', '1']);
    expect((await certify(drawn)).out).toMatch(/^1 new note: [A-Z]+-\d+ \(.+\): \w+/m);
    expect((await certify(drawn)).out).not.toContain('new note');
  });

  test('skips a broken file, and says so', { tags: 'long' }, async () => {
    mkdirSync(join(out, 'earlier', 'DU-1'), { recursive: true });
    writeFileSync(join(out, 'earlier', 'DU-1', 'fixture.json'), '{');
    expect(await certify()).toMatchObject({ code: 1, err: expect.stringMatching(/^not tried again: .*fixture\.json/) });
  });

  test('promote keeps a finding once, and overwrites nothing', { tags: 'long' }, async () => {
    const promote = (name: string) => tabletproof(['promote', name, '--from', out, '--to', folder]);
    const kept = join(folder, 'DU-1-acknowledged-load-is-gone');
    await promote('DU-1');
    expect((await promote(join(out, 'counterexamples', 'DU-1'))).out).toBe(`kept in ${kept}\n`);
    expect(readdirSync(kept)).toEqual(['fixture.json', 'package.json', 'regression.test.ts']);
    expect(
      (await tabletproof(['replay', join(kept, 'fixture.json'), '--target', 'memory:lagging-replica-read'])).code,
    ).toBe(1);
    writeFileSync(join(kept, 'regression.test.ts'), 'edited');
    expect((await promote('DU-1')).out).toBe(`kept in ${kept}-2\n`);
    expect(await promote('DU-2')).toMatchObject({ code: 66, err: expect.stringContaining('DU-1') });
  });
});

describe('the terminal', () => {
  test('has failures first, in 80 columns, and no table', { tags: 'long' }, async () => {
    const { out: text } = await certify();
    expect(text).toMatch(/^Violation: memory:lagging-replica-read broke a promise about write quorum/);
    expect(text).not.toContain('exercised');
    expect(text).toMatch(/^ +https:\S+\/Replica\/#[a-z-]+$/m);
    expect(
      text.split('\n').filter((line) => line.length > 80 && !line.includes(out) && !line.includes('https://')),
    ).toEqual([]);
    expect((await certify(['--quiet'])).out).toMatch(/^violates: .* on memory:lagging-replica-read\n$/);
  });

  test.each([
    [true, {}, true],
    [false, {}, false],
    [true, { NO_COLOR: '1' }, false],
    [false, { FORCE_COLOR: '1' }, true],
    [true, { FORCE_COLOR: '0' }, false],
  ])('on a terminal: %s, with %o, has colours: %s', (isTTY, env, isColored) => {
    const stream = { isTTY, write: () => true };
    expect(paintFor({ stdout: stream, stderr: stream, env })('red', 'a')).toBe(
      isColored ? '\u001b[31ma\u001b[39m' : 'a',
    );
  });

  test('breaks a command so that a shell reads the same words', () => {
    const command = `printf '%s|' ${"--target 'stdio:it'\\''s  mine' ".repeat(5)}`;
    expect(execFileSync('sh', ['-c', wrappedCommand(command)], { encoding: 'utf8' })).toBe(
      "--target|stdio:it's  mine|".repeat(5),
    );
  });

  test('tells rate, time left and findings', () => {
    const progress = { phase: 'scenarios', done: 100, of: 300, commands: 15_000, failures: 1 } as const;
    expect(progressText(progress, 10_000)).toBe('runs 100/300, 1,500 commands/s, 20 s left, 1 finding');
    expect(progressText(progress, 10_000, 12_000)).toContain(' 2 s left');
  });

  test('counts what was not judged, and names it with --verbose', { tags: 'long' }, async () => {
    const { out: text } = await certify();
    expect(text).toMatch(/^violates: .*\d+ vacuous/m);
    expect(text).not.toContain('are vacuous');
    expect((await certify(['--verbose'])).out).toMatch(/^[A-Z]+-\d+, [A-Z]+-\d+, /m);
  });

  test('tells a finding when it is found, unless it is to be quiet', { tags: 'long' }, async () => {
    expect((await certify()).err).toMatch(
      /^found after \d+ s: a query misses an acknowledged write \(DU-1\)\n {2}\S.*\n/,
    );
    expect((await certify(['--quiet'])).err).toBe('');
  });

  test.each(sampled(['1', '3'], 1))('--bail ends the search of %s threads', { tags: 'long' }, async (jobs) => {
    const many = ['--bail', '--no-history', '--jobs', jobs, '--runs', '5000', '--length', '100', '--format', 'json'];
    const { code, out: text } = await certify(many);
    expect([code, JSON.parse(text).bailed]).toEqual([1, true]);
    expect(JSON.parse(text).runs).toBeLessThan(1_000);
  });

  test.each(['--shard=1/2', '--write-deviations=known.yaml'])('--bail does not go with %s', async (option) => {
    expect(await certify(['--bail', option])).toMatchObject({ code: 64, err: expect.stringContaining('whole search') });
  });

  test('--property and --clause choose what is judged', async () => {
    const { properties } = JSON.parse(
      (await certify(['--property', 'wq-1', '--clause', 'R04', '--format', 'json'])).out,
    );
    const ids = properties.map(({ id }: { id: string }) => id);
    expect(ids).toEqual(expect.arrayContaining(['WQ-1', 'WQ-14']));
    expect(ids).not.toContain('DU-1');
    expect(await certify(['--property', 'SN-1'])).toMatchObject({ code: 64 });
  });

  test('prints the findings when the report cannot be written', { tags: 'long' }, () => {
    const drawn = '--suite replication --runs 1 --length 1 --shrink 0 --target memory:lagging-replica-read';
    // No file may grow beyond a few blocks, as on a disk that fills up during the run.
    const script = `ulimit -f 8; exec "$0" "$1" certify ${drawn} --out "$2"`;
    const { status, stdout } = spawnSync('sh', ['-c', script, process.execPath, builtProgram, out], {
      encoding: 'utf8',
    });
    expect(status).toBe(78);
    expect(stdout).toContain('a query misses an acknowledged write (DU-1)');
    expect(stdout).not.toContain('tabletproof replay');
  });

  test('--list says why something would not be judged, and leaves the report alone', async () => {
    const { notJudged } = JSON.parse((await certify(['--list', '--without', 'query', '--format', 'json'])).out);
    expect(notJudged).toContainEqual(expect.objectContaining({ id: 'DU-1', reason: 'the target cannot do query' }));
    expect(notJudged).toContainEqual(
      expect.objectContaining({ id: 'SN-1', reason: 'the suite snapshot was not chosen' }),
    );
    expect(readdirSync(out)).toEqual(['.tabletproof-report-files', 'counterexamples', 'report.json', 'report.md']);
  });

  test.each([
    ['cer', 'certify'],
    ['certify --repo', '--reporter'],
    ['certify --reporter html,ju', 'html,junit'],
  ])('bash completes %s', { tags: 'long' }, async (typed, completed) => {
    const { out: script } = await tabletproof(['completion', 'bash']);
    const tab = `COMP_WORDS=(tabletproof ${typed}); COMP_CWORD=${typed.split(' ').length}; _tabletproof; printf %s "\${COMPREPLY[*]}"`;
    expect(execFileSync('bash', ['-c', script + tab], { encoding: 'utf8' })).toBe(completed);
  });
});

test('inside GitHub Actions there are annotations, a summary, JUnit and SARIF, unless reporters are chosen', {
  tags: 'long',
}, async () => {
  const env = { GITHUB_ACTIONS: 'true', GITHUB_STEP_SUMMARY: join(folder, 'summary') };
  expect((await certify([], env)).err).toMatch(/^::error file=/m);
  expect(readFileSync(env.GITHUB_STEP_SUMMARY, 'utf8')).toContain('--target memory:lagging-replica-read');
  expect(readdirSync(out)).toEqual(expect.arrayContaining(['junit.xml', 'report.sarif', 'report.html']));
  expect((await certify(['--reporter', 'badge', '--reporter', 'itf'], env)).err).not.toContain('::error');
  expect(readdirSync(out)).toEqual([
    '.tabletproof-report-files',
    'badge.svg',
    'counterexamples',
    'report.json',
    'report.md',
  ]);
});

describe('a configuration file', () => {
  function listed(name: string, text: string | Buffer, ...more: readonly string[]) {
    writeFileSync(join(folder, name), text);
    return tabletproof(['certify', '--list', '--out', out, '--config', join(folder, name), ...more]);
  }

  test.each([
    ['c.ts', "const target: string = 'memory:quorums-swapped'; export default { target, suites: ['restore'] };"],
    ['c.cjs', "module.exports = { target: 'memory:quorums-swapped', suite: 'restore', tune: false };"],
    ['c.json', '{ "target": "memory:quorums-swapped", "suites": ["restore"], "time": 30 }'],
    ['c.yaml', Buffer.from('\ufefftarget: memory:quorums-swapped\r\nsuites: [restore]\r\nreporters:\r\n', 'utf16le')],
  ])('%s gives the options', { tags: 'long' }, async (name, text) => {
    expect((await listed(name, text)).out).toMatch(/^(RS|YM)-.* on memory:quorums-swapped\n$/s);
  });

  test('may be empty', { tags: 'long' }, async () => {
    expect(await listed('c.yaml', '# nothing yet\n')).toMatchObject({ code: 0, err: '' });
  });

  test.each([
    ['runs: 3\ntaget: memory', /c\.yaml.*2.*did you mean.*target/],
    ['target:\nruns: 3', /the target is empty/],
    ['target: ""', /the target is empty/],
    ['reporters: [junitt]', /unknown reporter 'junitt'/],
    ['allowDestructive: "false"', /neither true nor false/],
  ])('is refused with %j', async (text, message) => {
    expect(await listed('c.yaml', text)).toMatchObject({ code: 65, err: expect.stringMatching(message) });
  });

  test('names the target of replay too, which says what it has judged', async () => {
    const [config, fixture] = [join(folder, 'c.yaml'), join(out, 'counterexamples', 'DU-1', 'fixture.json')];
    writeFileSync(config, 'target: memory:lagging-replica-read\nruns: 3');
    const replay = (...more: readonly string[]) => tabletproof(['replay', fixture, '--config', config, ...more]);
    expect(await replay()).toMatchObject({ code: 1, out: expect.stringContaining('on memory:lagging-replica-read') });
    expect(await replay('--target', 'memory')).toMatchObject({
      code: 0,
      out: expect.stringContaining('built-in reference'),
    });
  });

  test('does not pass what it says of its own target to another', { tags: 'long' }, async () => {
    const text = 'target: memory\nwithout: [query]';
    expect((await listed('c.yaml', text)).out).not.toMatch(/^DU-1 {2}/m);
    expect((await listed('c.yaml', text, '--target', 'memory:quorums-swapped')).out).toMatch(/^DU-1 {2}/m);
  });
});

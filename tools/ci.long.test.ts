import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';

const ci = join(import.meta.dirname, '../.ci');
const stages = readdirSync(join(ci, 'stages'));

/**
 * Runs a copy of `.ci/run` whose stages have these bodies or do nothing, and whose installers fail.
 * A process that it leaves behind holds its output open, and so shows as a timeout.
 */
function run(words: string[], bodies: Record<string, string>, env: Record<string, string> = {}) {
  const cwd = tempFolder();
  cpSync(ci, join(cwd, '.ci'), { recursive: true });
  for (const name of stages) {
    const script = name in bodies ? `source .ci/lib/stage.sh 5 minutes\n${bodies[name]}` : '';
    writeFileSync(join(cwd, '.ci/stages', name), script);
  }
  writeFileSync(join(cwd, '.ci/tools.txt'), 'one apt one absent-program\nother conda other absent-program\n');
  mkdirSync(join(cwd, 'bin'));
  for (const installer of ['apt-get', 'micromamba']) {
    writeFileSync(join(cwd, 'bin', installer), '#!/bin/sh\necho no such package; exit 1', { mode: 0o755 });
  }
  const result = spawnSync('bash', ['.ci/run', ...words], {
    cwd,
    encoding: 'utf8',
    env: { PATH: `${cwd}/bin:${process.env.PATH}`, ...env },
    timeout: 90_000,
  });
  expect(result.error).toBeUndefined();
  return result;
}

test.each(stages)('the stage %s has a time limit, and a place in .ci/run', (name) => {
  expect(readFileSync(join(ci, 'stages', name), 'utf8')).toMatch(/^source .*stage\.sh" \d+ minutes$/m);
  expect(readFileSync(join(ci, 'run'), 'utf8').replace(/#.*/g, '').split(/\s+/)).toContain(name);
});

describe.runIf(process.platform === 'linux')('.ci/run', () => {
  test('waits for the background, ends what stages leave, and lists them with their times', () => {
    const { status, stdout } = run([], { systems: 'sleep 1 & wait; echo late', lint: 'sleep 199 & sleep 1' });
    expect(stdout).toMatch(/^late$.*^systems +[1-9]\d* s +\d+ s {2}passed$.*^stages: \d+ passed, 0 failed\n$/ms);
    expect(status).toBe(0);
  });

  test.each(['lint', 'systems'])('fails at the first failing command of %s, and runs the other stages', (name) => {
    const { status, stdout } = run([], { [name]: 'false; true' });
    expect(stdout).toContain(`failed stages: ${name}\n`);
    expect(stdout).toMatch(/^long-tests .* passed$/m);
    expect(status).toBe(1);
  });

  test('--jobs lists each stage that a plain run checks after the build, and runs none', () => {
    const checked = [...run([], {}).stdout.matchAll(/^(\S+) .* s {2}passed$/gm)].map(([, name]) => name);
    const jobs: { stage: string; shard?: string }[] = JSON.parse(run(['--jobs'], { lint: 'echo ran' }).stdout);
    const listed = ['tools', 'dependencies', 'build', ...jobs.map(({ stage }) => stage)];
    expect(new Set(listed)).toEqual(new Set(checked));
    expect(jobs.flatMap(({ shard }) => shard ?? [])).toEqual(['1/3', '2/3', '3/3']);
  });

  test('stops when the build fails', () => {
    expect(run([], { build: 'false' })).toMatchObject({ status: 1, stdout: expect.not.stringContaining('== lint') });
  });

  test('refuses a stage that does not exist', () => {
    expect(run(['lnit'], {})).toMatchObject({ status: 64, stderr: expect.stringContaining('no stage lnit') });
  });

  test.each(['| cat', '& wait $!'])('names and kills a stage that hangs: %s', (how) => {
    const lint = `(trap '' TERM; sleep 199; true) ${how} || true`;
    expect(run(['lint'], { lint }, { TABLETPROOF_CI_SECONDS: '3' })).toMatchObject({
      status: 1,
      stdout: expect.stringMatching(/^lint .* FAILED: out of time$/m),
      stderr: expect.stringMatching(/\d sleep 199$/m),
    });
  });

  test.each([
    ['needs one', '', 1, /FAILED.*\n +one is missing/],
    ['uses $(all_tools)', 'one,others', 1, /FAILED.*\n.*\n +other is missing/],
    ['needs one; false', 'one', 0, /skipped\n +skipped what needs one/],
    ['uses other', 'one,other', 0, /passed\n +skipped what needs other/],
  ])('with failing installers, `%s` and TABLETPROOF_CI_SKIP=%s end with %i', (tools, allowed, status, summary) => {
    const result = run([], { tools }, { TABLETPROOF_CI_SKIP: allowed });
    expect(result).toMatchObject({ status, stdout: expect.stringMatching(summary) });
    expect(result.stdout).toContain('no such package');
  });

  test.each([
    ['stalls once', '[ -e tried ] || { touch tried; exec sleep 199; }', 0, 2],
    ['always stalls', 'exec sleep 199', 1, 2],
    ['fails', 'exit 7', 1, 1],
  ])('with an installer that %s', (_, installer, status, attempts) => {
    const tools = `download sh -c 'echo started; ${installer}'`;
    const result = run(['tools'], { tools }, { TABLETPROOF_CI_DOWNLOAD_SECONDS: '3' });
    expect(result.stdout.match(/^started$/gm)).toHaveLength(attempts);
    expect(result.status).toBe(status);
  });
});

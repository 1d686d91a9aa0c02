import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { parseTarget } from '../../cli/targets/registry.ts';
import { profileNames } from '../../model/profile.ts';
import { suiteNames } from '../../properties/questions/index.ts';
import { argumentsOf, artifactOf, type Inputs, inputChecks, mistakesIn, releases, suites } from './inputs.js';
import { manifest } from './manifest.ts';

const root = join(import.meta.dirname, '../..');
const workspace = tempFolder();

function frontendFolder(name: string): string {
  for (const part of ['bin', 'conf', 'lib']) mkdirSync(join(workspace, name, part), { recursive: true });
  writeFileSync(join(workspace, name, 'bin/start_fe.sh'), '');
  return join(workspace, name);
}

const [base, target] = [frontendFolder('base'), frontendFolder('target')];

/** A step of `action.yml`, as the runner prepares it. */
function stepOf(name: string, given: Inputs, actionPath = root) {
  const defaults = Object.entries(manifest.inputs).map(([input, field]) => [input, field.default ?? '']);
  const files = { GITHUB_OUTPUT: join(workspace, 'output'), GITHUB_STEP_SUMMARY: join(workspace, 'summary') };
  for (const file of Object.values(files)) writeFileSync(file, '');
  const INPUTS = JSON.stringify({ ...Object.fromEntries(defaults), ...given });
  const env = { PATH: process.env.PATH, GITHUB_ACTIONS: 'true', GITHUB_ACTION_PATH: actionPath, INPUTS, ...files };
  const script = manifest.runs.steps.find((step) => step.name === name)?.run ?? expect.unreachable(name);
  // With -c, bash would replace itself with the last command, which it does not do for the runner's file.
  writeFileSync(join(workspace, 'step.sh'), script);
  return { words: ['-e', 'step.sh'], env, files };
}

function runStep(name: string, given: Inputs, actionPath = root) {
  const { words, env, files } = stepOf(name, given, actionPath);
  const { status, stderr } = spawnSync('bash', words, { cwd: workspace, env, encoding: 'utf8' });
  return {
    status,
    annotations: stderr.split('\n').filter((line) => line.startsWith('::')),
    outputs: readFileSync(files.GITHUB_OUTPUT, 'utf8'),
    summary: readFileSync(files.GITHUB_STEP_SUMMARY, 'utf8'),
  };
}

describe('the inputs', () => {
  test('are those of action.yml, with the suites and releases of the kit', () => {
    expect(Object.keys(inputChecks)).toEqual(Object.keys(manifest.inputs));
    expect(suites).toEqual(suiteNames);
    expect(releases.map((name) => `starrocks-${name}`)).toEqual(profileNames.filter((name) => /^star/.test(name)));
  });

  test.each<[string, Inputs]>([
    ['no such folder', { base: join(workspace, 'not built') }],
    ['no change could show', { base: `${target}/.` }],
    ['has no bin/start_fe.sh', { target: workspace }],
    ['the folder alone', { target: `frontend:${target}` }],
    ['compare or certify', { command: 'certfy' }],
    ['only compare', { command: 'certify' }],
    ['only certify', { deviations: 'starrocks-main' }],
    ['only certify', { baseline: base }],
    ['needs a baseline', { 'old-bugs': 'old' }],
    ['no such file', { accept: workspace }],
    ['true or false', { 'fail-on-change': 'no' }],
    ['a time such as', { time: '5 min' }],
    ['from 1 to', { runs: 'unlimited' }],
    ['to 2147483647', { seed: '20000000000' }],
    ['must be among', { suite: 'snapshot,restores' }],
    ['must be virtual', { parameters: 'clock=real' }],
    ['keep is unknown', { parameters: 'confined&keep' }],
    ['no frontend', { target: 'memory', parameters: 'confined' }],
    ['a name of', { report: 'reports/1' }],
    ['acept is unknown', { acept: 'accepted.yaml' }],
  ])('are refused with "%s"', (words, wrong) => {
    expect(mistakesIn({ base, target, ...wrong })).toEqual([expect.stringContaining(words)]);
  });

  test.each([
    ['release=3.5&confined&frontends=3', 'clock=virtual&release=3.5&confined&frontends=3'],
    ['pauses=random&timings=default', 'clock=virtual&pauses=random&timings=default'],
    ['clock=real', 'clock=real'],
  ])('give real time only when asked: %s', (parameters, query) => {
    const inputs = { command: 'certify', target, parameters, deviations: 'starrocks-3.5' };
    expect(mistakesIn(inputs)).toEqual([]);
    expect(argumentsOf(inputs)).toContain(`--target=${parseTarget(`frontend:${target}?${query}`, {}).name}`);
  });

  test('limit the time of a search, but not of the fixed list', () => {
    expect(argumentsOf({ command: 'certify', target })).not.toContain('--time=5m');
    expect(argumentsOf({ command: 'certify', target, seed: '2' })).toContain('--time=5m');
  });

  test.each(['true', 'false'])('pass on fail-unchecked: %s', (value) => {
    const words = argumentsOf({ base, target, 'fail-unchecked': value });
    expect(String(words.includes('--fail-unchecked'))).toBe(value);
    expect(words.includes('--no-fail-unchecked')).toBe(value === 'false');
  });

  test('of a night name a baseline that is not the target', () => {
    const night = { command: 'certify', target, baseline: base, 'old-bugs': 'old' };
    expect(mistakesIn(night)).toEqual([]);
    expect(argumentsOf(night)).toEqual(
      expect.arrayContaining([`--baseline=frontend:${base}?clock=virtual`, '--old-bugs=old']),
    );
    expect(mistakesIn({ ...night, baseline: target })).toEqual([expect.stringContaining('folder of the target')]);
  });

  test.each<[Inputs, string]>([
    [{}, 'tabletproof-comparison-1'],
    [{ report: 'ours' }, 'ours'],
    [{ upload: 'false' }, ''],
  ])('%j give a job of a matrix the artifact "%s"', (inputs, name) => {
    expect(artifactOf(inputs, '-1')).toBe(name);
  });

  test('need only two folders', () => {
    expect(argumentsOf({ base, target })).toEqual([
      'compare',
      `--base=frontend:${base}?clock=virtual`,
      `--target=frontend:${target}?clock=virtual`,
      '--time=5m',
      '--out=tabletproof-comparison',
    ]);
  });

  test('are checked before the kit is installed, and every mistake is named', () => {
    const bare = join(workspace, 'bare');
    for (const path of ['package.json', 'tools/action'])
      cpSync(join(root, path), join(bare, path), { recursive: true });
    expect(runStep('Check the inputs', { base, target }, bare)).toMatchObject({ status: 0, summary: '' });
    expect(runStep('Check the inputs', { time: '5\n::m' }, bare)).toEqual({
      status: 64,
      annotations: ['target is missing', 'base is missing', "'5%0A::m'"].map((words) => expect.stringContaining(words)),
      outputs: '',
      summary: expect.stringContaining('    base is missing'),
    });
  });
});

describe('a run', { tags: 'long' }, () => {
  const run = (inputs: Inputs) => runStep('Run the kit', { suite: 'replication', runs: '1', ...inputs });
  const changed = { base: 'memory', target: 'memory:clones-take-1-second' };

  test('fails on a change, until that is accepted', () => {
    const first = run(changed);
    expect(first).toMatchObject({
      status: 3,
      outputs: 'report=tabletproof-comparison\nartifact=tabletproof-comparison\nexit-code=3\n',
    });
    expect(first.annotations[0]).toMatch(/^::warning title=Change 1/);
    expect(first.summary).toBe(readFileSync(join(workspace, 'tabletproof-comparison/comparison.md'), 'utf8'));
    cpSync(join(workspace, 'tabletproof-comparison/accept.yaml'), join(workspace, 'our changes.yaml'));
    expect(run({ ...changed, accept: 'our changes.yaml' })).toMatchObject({ status: 0, annotations: [] });
  });

  test('may let a change pass, but no violation', () => {
    const lenient = { ...changed, 'fail-on-change': 'false' };
    expect(run(lenient)).toMatchObject({ status: 0, outputs: expect.stringContaining('exit-code=3') });
    const { status, annotations } = run({ ...lenient, suite: 'quorum', target: 'memory:majority-of-even-is-half' });
    expect([status, annotations[0]]).toEqual([1, expect.stringMatching(/^::error title=Violation 1/)]);
  });

  test('fails when certify has checked too little, and keeps the report', () => {
    const { status, summary } = run({ command: 'certify', target: 'memory', report: 'night' });
    expect([status, summary]).toEqual([2, expect.stringContaining('## No verdict on')]);
    expect(existsSync(join(workspace, 'night/report.html'))).toBe(true);
  });

  test('ends when the runner cancels its step, and keeps what it has found', async () => {
    const { words, env, files } = stepOf('Run the kit', {
      ...changed,
      suite: 'replication',
      runs: '300',
      report: 'cancelled',
    });
    const step = spawn('bash', words, { cwd: workspace, env, stdio: ['ignore', 'ignore', 'pipe'] });
    step.stderr.on('data', (text) => String(text).includes('found after') && !step.killed && step.kill('SIGINT'));
    await once(step, 'close');
    expect(readFileSync(files.GITHUB_OUTPUT, 'utf8')).toContain('exit-code=130');
    expect(readFileSync(join(workspace, 'cancelled/comparison.md'), 'utf8')).toContain('Change 1');
  });

  test('says why the kit could not start', () => {
    writeFileSync(join(workspace, 'damaged'), 'no recording');
    expect(run({ ...changed, base: 'damaged', 'fail-on-change': 'false' })).toMatchObject({
      status: 65,
      annotations: [expect.stringMatching(/^::error title=no verdict .*damaged/)],
      summary: expect.stringContaining('damaged'),
    });
  });
});

/** What adapters and drivers do to the process that they share with the kit changes neither its exit code nor its output. */

import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { builtProgram } from './testing/builtProgram.ts';

const folder = tempFolder();
const built = (path: string): string => JSON.stringify(pathToFileURL(join(import.meta.dirname, '../dist', path)).href);

const files = {
  'adapter.mjs': `
    import { exit } from 'node:process';
    import { memoryAdapter } from ${built('index.js')};
    const atEachLoad = (act) => (profile) => {
      const model = memoryAdapter(profile);
      const open = (topology) => {
        const session = model.open(topology);
        return { observe: () => session.observe(), apply: (...given) => (given[0].do === 'load' && act(), session.apply(...given)) };
      };
      return { ...model, open };
    };
    export const exits = atEachLoad(() => process.exit(0));
    export const catches = atEachLoad(() => { try { exit(0); } catch {} });
    export const logs = atEachLoad(() => console.log('logging in with', process.env.DB_PASSWORD));
    export const writesBelow = atEachLoad(() => {
      process.getBuiltinModule('node:fs').writeSync(1, 'from a logger with ' + process.env['odd.name']);
      process.getBuiltinModule('node:child_process').execSync('echo from a child', { stdio: 'inherit' });
    });`,
  'driver.mjs': `
    const ids = [];
    const write = async (id) => (ids.push(id), 'ok');
    export default () => ({
      nodes: ['a'], settleMs: 1000, write, read: async () => [...ids], start() {}, close() {},
      stop() { process.exit(0); },
    });`,
  'program.mjs': `
    import { checkSystem } from ${built('extensions/systems/index.js')};
    import open from './driver.mjs';
    await checkSystem(open, { scenarios: ['crash-all'] });`,
};
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);

function node(...args: readonly string[]) {
  return spawnSync(process.execPath, args, {
    cwd: folder,
    env: { ...process.env, DB_PASSWORD: 'hush-hush-4711', 'odd.name': 'its variable' },
    encoding: 'utf8',
  });
}

function certify(target: string, ...options: readonly string[]) {
  const common = ['--format', 'json', '--shrink', '0', '--no-history'];
  const { status, stdout, stderr } = node(builtProgram, 'certify', '--target', target, ...common, ...options);
  return { status, report: JSON.parse(stdout), stderr };
}

const short = ['--property', 'DU-1', '--runs', '2', '--length', '10'];

test.each([
  ['exits', '1'],
  ['exits', '2'],
  ['catches', '1'],
])('an adapter that %s with 0 has broken down, with --jobs %s', (name, jobs) => {
  const { status, report } = certify(`module:adapter.mjs#${name}`, ...short, '--jobs', jobs);
  expect(status).toBe(1);
  expect(report.counterexamples).toMatchObject([
    { property: 'EX-2', message: expect.stringContaining('process.exit(0) was called') },
  ]);
});

test('a driver that exits with 0 gets no verdict', () => {
  const { status, report } = certify('system:driver.mjs', '--scenario', 'crash-all');
  expect([status, report.verdict]).toEqual([2, 'unknown']);
  expect(report.interrupted.message).toContain('process.exit(0) was called by stop()');
});

test("such a driver does not end a program of the user's with 0 either", () => {
  expect(node('program.mjs')).toMatchObject({ status: 2, stderr: expect.stringContaining('there is no verdict') });
});

test('what an adapter prints stays out of the JSON, and has no secret', () => {
  const { report, stderr } = certify('module:adapter.mjs#logs', ...short);
  expect(report.kind).toBe('tabletproof-report');
  expect(stderr).toContain('logging in with ***');
});

test.each(['1', '2'])('so does what its loggers and programs write to the descriptor, with --jobs %s', (jobs) => {
  const { report, stderr } = certify('module:adapter.mjs#writesBelow', ...short, '--jobs', jobs);
  expect(report.kind).toBe('tabletproof-report');
  expect(stderr).toContain('from a logger with its variable');
  expect(stderr).toContain('from a child');
});

import { spawnSync } from 'node:child_process';
import { globSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { subjectResults } from '../../engine/index.ts';
import { Scope } from '../../extensions/host/processes/scope.ts';
import { searchSystem } from '../../extensions/systems/runner/checkSystem.ts';
import { reporting } from '../../extensions/systems/runner/reporting.ts';
import { inFakeTime } from '../../extensions/systems/testing/fakeTime.ts';
import { memoryCluster } from '../../extensions/systems/testing/memoryCluster.ts';
import { findingMarkdown } from '../../reports/cases/body.ts';
import { caseRecord } from '../../reports/cases/record.ts';
import { caseReport } from '../../reports/cases/report.ts';
import { earlierCases } from '../../reports/history.ts';
import { casePage } from '../../reports/testing/rendered.ts';
import { version } from '../../reports/version.ts';
import { run } from '../program.ts';
import { replayOn } from '../replayOn.ts';
import { builtProgram } from '../testing/builtProgram.ts';

const folder = mkdtempSync(join(tmpdir(), 'system-'));
afterAll(() => rmSync(folder, { recursive: true }));

function file(name: string, text: string): string {
  writeFileSync(join(folder, name), text);
  return join(folder, name);
}

const driver = file(
  'driver.mjs',
  `const open = (change) => () => {
    const ids = [];
    let isUp = true;
    const read = async () => (isUp ? [...ids] : Promise.reject(new Error('down')));
    return {
      nodes: ['a'], quorum: 1, settleMs: 5000, read, readNode: read, close: async () => {},
      write: async (id) => (isUp && ids.push(id) ? 'ok' : 'failed'),
      stop: async () => { isUp = false; change(ids); },
      start: async () => { isUp = true; },
    };
  };
  export default open(() => {});
  export const forgetful = open((ids) => ids.splice(0));
  export const throwing = open(() => { throw new Error('no such process'); });
  export const careless = open(() => { setInterval(() => Promise.reject(new Error('lost')), 1); });
  export const unopened = () => { throw new Error('no licence'); };
  export const unsynced = () => {
    let isOff = false;
    return { ...open((ids) => isOff && ids.splice(0))(), cutPower: async () => { isOff = true; return 'it is off'; } };
  };
  export const constant = 1;`,
);
const sound = `system:${driver}`;

async function cli(...words: string[]) {
  let text = '';
  const stream = {
    write: (more: string) => {
      text += more;
      return true;
    },
  };
  return { code: await run(words, { stdout: stream, stderr: stream, env: {} }), text };
}

const out = join(folder, 'report');
const certify = (target: string, ...more: string[]) =>
  cli('certify', '--target', target, '--out', out, '--runs', '1', '--length', '1', ...more);
const saying = (code: number, text: string) => ({ code, text: expect.stringContaining(text) });

test('a finding is promoted to a test that is red until the system is fixed', { tags: 'long' }, async () => {
  const broken = `${sound}#forgetful`;
  expect(await certify(broken, '--property', 'DU-1', '--bail', '--verbose')).toEqual(saying(1, '2. crash a'));
  const warnings: string[] = [];
  earlierCases(out, { target: 'memory:', profile: 'documented', isKnown: () => false }, (line) => warnings.push(line));
  expect(warnings).toEqual([]);
  expect((await cli('promote', 'DU-1', '--from', out, '--to', folder)).code).toBe(0);
  const kept = join(folder, readdirSync(folder).find((name) => /^du-1/i.test(name)) ?? '');
  const fixture = join(kept, 'fixture.json');
  expect(readFileSync(join(kept, 'regression.test.ts'), 'utf8')).toContain(JSON.stringify(broken));
  expect(JSON.parse(readFileSync(fixture, 'utf8')).scenario.only).toEqual(['DU-1']);
  expect(await cli('replay', fixture, '--target', broken, '--trace')).toEqual(saying(1, 'crashed'));
  expect(await replayOn(fixture, broken)).toMatchObject({ verdict: 'fail', failures: [{ property: 'DU-1' }] });
  expect(await replayOn(fixture, sound)).toEqual({ verdict: 'pass', failures: [] });
});

test('a certificate states what its history shows', { tags: 'long' }, async () => {
  expect(await certify(sound, '--property', 'DU-1', '--verbose')).toEqual(
    saying(0, 'all nodes crash under load: a was down after a crash'),
  );
});

test('certify and doctor name the method that throws', { tags: 'long' }, async () => {
  expect(await certify(`${sound}#throwing`)).toEqual(saying(2, "the driver's stop() threw"));
  expect(await cli('doctor', '--target', `${sound}#throwing`)).toEqual(saying(1, "the driver's stop() threw"));
});

test('a system that cannot be opened is unknown, and gets a report', { tags: 'long' }, async () => {
  const [target, why] = [`${sound}#unopened`, "the driver's open() threw: no licence"];
  const fixture = { kind: 'tabletproof-system-fixture', version: 1, scenario: { system: 'replicated', steps: [] } };
  expect(await certify(target)).toEqual(saying(2, `unknown: ${why}`));
  expect((await cli('validate', join(out, 'report.json'))).code).toBe(0);
  expect(readFileSync(join(out, 'junit.xml'), 'utf8')).toContain('<error');
  expect(await cli('replay', file('empty.json', JSON.stringify(fixture)), '--target', target)).toEqual(saying(2, why));
  expect(await cli('doctor', '--target', target)).toEqual(saying(69, why));
  expect(await cli('generate', '--target', target, '--out', join(folder, 'none'))).toEqual(saying(69, why));
});

const withLog = (text: string, change: object) => () => {
  Scope.adopt({ close: async () => {}, logs: async () => [{ name: 'a', text }] });
  return { ...memoryCluster('memory only'), ...change };
};

test('a finding has the end of each log', async () => {
  const open = withLog(`first line\n${'more\n'.repeat(1000)}<no data> found\n`, {});
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, { bail: true }));
  const record = caseRecord(reporting, target, result, { target: sound, seed });
  const report = caseReport(reporting, record, { out, complete: true });
  const [trace] = report.findings.map((each) => findingMarkdown(report, each));
  expect(trace).toContain('more\n<no data> found');
  expect(trace).not.toContain('first line');
  expect(casePage(report)).toContain('&#60;no data&#62; found');
});

test('a system that never gets ready is quoted', async () => {
  const open = withLog('starting\nwrong password\n', { write: async () => 'unknown' });
  const { result } = await inFakeTime(() => searchSystem(open, {}));
  expect(result.interrupted?.message).toContain('before any fault; a printed last: wrong password');
});

test('a subject does not pass while the driver lacks a method for it', { tags: 'long' }, async () => {
  const open = () => ({ ...memoryCluster(), replace: undefined });
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, { runs: 0 }));
  const record = caseRecord(reporting, target, result, { target: sound, seed });
  expect(subjectResults(caseReport(reporting, record, { out, complete: true }).result)).toMatchObject([
    { subject: 'quorum', verdict: 'pass' },
    { subject: 'clones', verdict: 'unknown' },
  ]);
});

test('an unhandled error gives unknown, and a stray timer does not keep the kit alive', { tags: 'long' }, () => {
  const words = ['bin/tabletproof.js', 'certify', '--target', `${sound}#careless`, '--out', out];
  const { status, stdout } = spawnSync(process.execPath, words, { encoding: 'utf8', timeout: 300_000 });
  expect({ code: status, text: stdout }).toEqual(saying(2, 'left an error unhandled: lost'));
});

test('doctor says what to add', { tags: 'long' }, async () => {
  expect(await cli('doctor', '--target', sound)).toEqual(saying(0, 'add freeze to the driver'));
});

test('doctor shows what it has learnt when it is interrupted', { tags: 'long' }, () => {
  const interrupting = file(
    'interrupting.mjs',
    `import open from './driver.mjs';
    const stop = () => new Promise(() => process.kill(Number(process.env.KIT), 'SIGINT'));
    export default () => ({ ...open(), stop });`,
  );
  const doctor = [process.execPath, builtProgram, 'doctor', '--target', `system:${interrupting}`];
  const { status, stdout } = spawnSync('sh', ['-c', 'KIT=$$ exec "$@"', 'sh', ...doctor], { encoding: 'utf8' });
  expect(stdout).toMatch(/^ok +without faults.*since the run was interrupted/ms);
  expect(status).toBe(130);
});

test('generate writes valid fixtures, which are named by id and name the version', async () => {
  const to = join(folder, 'generated');
  expect(await cli('generate', '--target', sound, '--out', to, '--runs', '3')).toEqual(saying(0, '10 fixtures'));
  expect((await cli('validate', ...globSync(join(to, '*')))).code).toBe(0);
  expect(JSON.parse(readFileSync(join(to, 'crash-all.json'), 'utf8'))).toMatchObject({ kit: version });
});

test.each([
  [{ do: 'freeze', nodes: ['leader'] }, 2, 'the driver lacks: freeze'],
  [{ do: 'stop', nodes: ['follower1'] }, 2, 'the driver lacks: follower1'],
  [{ do: 'stpo', nodes: ['leader'] }, 65, 'did you mean stop'],
])('a fixture with %j does not pass', async (step, code, text) => {
  const fixture = { kind: 'tabletproof-system-fixture', version: 1, scenario: { system: 'replicated', steps: [step] } };
  expect(await cli('replay', file('own.json', JSON.stringify(fixture)), '--target', sound)).toEqual(saying(code, text));
});

test('scenarios are listed, and selected by a part of their names', { tags: 'long' }, async () => {
  expect(await cli('certify', '--target', sound, '--list')).toEqual(saying(0, '  all nodes crash three times'));
  expect(await certify(sound, '--scenario', 'Crash, idle')).toEqual(
    saying(0, 'other fixed scenarios (see --scenario)'),
  );
  expect(await certify(sound, '--scenario', 'flood')).toEqual(
    saying(64, 'no fixed scenario has "flood" as its id or in its title'),
  );
});

test('a wrong export or subject is a usage error', async () => {
  expect(await certify(`${sound}#constant`)).toEqual(saying(64, 'must be a function'));
  expect(await certify(sound, '--suite', 'retention')).toEqual(saying(64, 'there are: quorum, clones'));
});

test.each([
  ['valkey', []],
  ['etcd', []],
  ['mariadb', ['mariadbServers.ts']],
])('init writes a driver for %s, and its test', async (name, imported) => {
  const to = join(folder, name);
  expect(await cli('init', name, '--to', to)).toEqual(saying(0, 'on the PATH'));
  expect(readdirSync(to).sort()).toEqual([`${name}.test.ts`, `${name}.ts`, ...imported]);
});

test('init cluster writes a server, its driver, and a test that simulates them', async () => {
  const to = join(folder, 'cluster');
  expect(await cli('init', 'cluster', '--to', to)).toEqual(saying(0, 'log.mts names a line that makes it fail'));
  expect(readdirSync(to).sort()).toEqual(['ask.mts', 'cluster.test.ts', 'cluster.ts', 'log.mts', 'server.mts']);
  expect(readFileSync(join(to, 'cluster.test.ts'), 'utf8')).toContain('simulate: true');
});

test('--nemesis refuses what cannot be had, also from a configuration file', { tags: 'long' }, async () => {
  const config = file('nemesis.yaml', 'nemesis: [partition]');
  expect(await certify(sound, '--config', config)).toEqual(saying(69, 'add cutLinks to the driver'));
  expect(await certify(sound, '--nemesis', 'powr')).toEqual(saying(64, 'did you mean'));
  expect(await certify(sound, '--nemesis', 'none,power')).toEqual(saying(64, 'must be all, none, or'));
  expect(await certify('memory', '--nemesis', 'all')).toEqual(saying(64, 'leave out --nemesis'));
});

test('the last finding does not decide a run without its fault', { tags: 'long' }, async () => {
  const withFaults = (names: string) =>
    certify(`${sound}#unsynced`, '--property', 'DU-1', '--bail', '--shrink', '0', '--verbose', '--nemesis', names);
  expect(await withFaults('power')).toEqual(saying(1, 'cut the power'));
  expect(await withFaults('none')).toEqual(saying(0, 'not tried again'));
});

import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { Scope } from '../../host/processes/scope.ts';
import { Instance } from './instance.ts';
import { errorsOfNamed, startupHints } from './logs.ts';

test('the logs of a system that does not start are stored beside the report', async () => {
  const out = mkdtempSync(join(tmpdir(), 'tabletproof-'));
  onTestFinished(() => rmSync(out, { recursive: true }));
  const open = () => {
    Scope.adopt({ close: async () => {}, logs: async () => [{ name: 'a', text: 'the cause\nwaiting' }] });
    throw new Error('no leader');
  };
  await expect(Instance.open(open, () => false, { out })).rejects.toThrow(`the logs are in ${join(out, 'start.log')}`);
  expect(readFileSync(join(out, 'start.log'), 'utf8')).toBe('==> a <==\nthe cause\nwaiting\n');
});

test.each([
  [
    "2027-01-04  9:00:01 5 [ERROR] Slave I/O: 'binlog truncated in the middle of event'\n2027-01-04  9:00:01 5 [Note] exiting",
    "[ERROR] Slave I/O: 'binlog truncated in the middle of event'",
  ],
  [
    '2027-01-04 09:00:01.183 UTC [72] FATAL:  segment was removed\n2027-01-04 09:00:02.001 UTC [73] FATAL:  the database system is starting up',
    'FATAL: segment was removed',
  ],
  [
    '1:S 04 Jan 2027 09:00:01.183 # Bad file format reading the append only file',
    '# Bad file format reading the append only file',
  ],
  [
    "mysqld: File 'bin.index' not found (OS errno 13 - Permission denied)\n[ERROR] The designated data directory /d is unusable.",
    "mysqld: File 'bin.index' not found (OS errno 13 - Permission denied)",
  ],
  [
    `Error: in 18+, the data\n       lies elsewhere\n${'  more about that\n'.repeat(25)}`,
    'Error: in 18+, the data lies elsewhere',
  ],
  [
    `panic: no snapshot\n\ngoroutine 1 [running]:\n${'main.run(0x1)\n\t/src/main.go:7 +0x1d\n'.repeat(30)}`,
    'panic: no snapshot',
  ],
  [`ERROR bad record ${'a1B2'.repeat(100)} at 7`, 'ERROR bad record … at 7'],
  ['ready for connections', undefined],
])('a finding quotes the last error of the server that it names: %j', (text, error) => {
  const logs = ['db1', 'db10'].map((name) => ({ name, text }));
  const expected = error === undefined ? [] : [`the last error in the log of db10 is: ${error}`];
  expect(errorsOfNamed('db10 lacks w5', logs)).toEqual(expected);
  expect(errorsOfNamed('no write succeeds', logs.slice(1), true)).toEqual(expected);
  expect(errorsOfNamed('a read is stale', logs)).toEqual([]);
});

test('a node that has ended at its start is quoted, and the others are not', async () => {
  const scope = new Scope();
  const text = '*** FATAL CONFIG FILE ERROR ***\nat line 1\nwrong number of arguments';
  const logs = async () => [
    { name: 'a', text },
    { name: 'b', text: 'ready' },
  ];
  scope.run(() => Scope.adopt({ close: async () => {}, exits: () => [{ node: 'a', text: 'a ended' }], logs }));
  expect(await startupHints(scope)).toEqual(['a ended', `a printed: ${text.replaceAll('\n', ' ')}`]);
});

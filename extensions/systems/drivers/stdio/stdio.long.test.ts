import { spawn } from 'node:child_process';
import { expect, test } from 'vitest';
import { checkSystem } from '../../runner/checkSystem.ts';
import { Connection } from './connection.ts';
import { stdioSystem } from './open.ts';

const example = ['python3', 'examples/systems/python/backups.py'];
const opened = JSON.stringify({
  id: 1,
  result: { keep: 1, settleMs: 60_000, intervalMs: null, methods: ['backup', 'list', 'deny', 'denied'] },
});

test('the example conforms, and breaks SN-2 if it deletes first', async () => {
  expect((await checkSystem(stdioSystem(example))).verdict).toBe('conforms');
  const { findings } = await checkSystem(stdioSystem([...example, '--delete-first']), { runs: 0 });
  expect(findings).toMatchObject([{ status: 'violation', failure: { property: 'SN-2' } }]);
});

test.each([
  ['echo broken >&2; exit 3', 'the program ended with exit code 3: broken'],
  ['echo starting; sleep 600', 'the program wrote what answers no request: starting'],
])('a program that does `%s` gives unknown', async (script, why) => {
  const result = await checkSystem(stdioSystem(['sh', '-c', `read line; echo '${opened}'; read line; ${script}`]));
  expect(result.verdict).toBe('unknown');
  expect(result.interrupted?.message).toContain(`backup() got no answer: ${why}`);
});

test('the secrets that a program prints are removed', async () => {
  const options = {
    env: { PATH: process.env.PATH, KEY: 'hush' },
    redact: (text: string) => text.replace('hush', '***'),
  };
  const { interrupted } = await checkSystem(stdioSystem(['sh', '-c', 'echo "key $KEY" >&2'], options));
  expect(interrupted?.message).toContain('key ***');
});

test('answers may come in any order', async () => {
  const connection = new Connection(
    spawn('sh', ['-c', `read a; read b; echo '{"id":2,"error":"down"}'; echo '{"id":1,"result":"ok"}'`]),
  );
  const answers = await Promise.allSettled([connection.call('write', ['w1']), connection.call('read', [])]);
  expect(answers).toMatchObject([{ value: 'ok' }, { reason: new Error('down') }]);
});

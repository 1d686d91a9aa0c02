import { expect, test } from 'vitest';
import { type Start, withOptions } from './launch.ts';

const PROGRAM = /redis-server|postgres/;
const OPTIONS = ['--sync', 'always'];

function startOf(
  command: string | readonly string[] | undefined,
  words: readonly string[],
  more: Partial<Start> = {},
): Start {
  return { written: { command }, entrypoint: ['docker-entrypoint.sh'], command: words, passwords: [], ...more };
}

const variable = (name: string): string => `$\{${name}}`;

test.each<[string, Start, unknown]>([
  ['the command of the image', startOf(undefined, ['redis-server']), ['redis-server', ...OPTIONS]],
  ['options alone', startOf('--port 1\n', ['--port', '1']), '--port 1 --sync always'],
  [
    'a variable, which stays unresolved',
    startOf(`redis-server --requirepass ${variable('PW')}`, ['redis-server', '--requirepass', 'hunter2'], {
      passwords: ['hunter2'],
    }),
    `redis-server --requirepass ${variable('PW')} --sync always`,
  ],
  [
    'a quoted script',
    startOf(`sh -c "sleep 1 && redis-server --dir '/a b'"`, ['sh', '-c', '']),
    `sh -c "sleep 1 && redis-server --dir '/a b' --sync always"`,
  ],
  [
    'a script that also has the name of the server as a user',
    startOf(
      ['bash', '-ec', 'chown postgres x\nexec gosu postgres postgres \\\n -p 1 >log 2>&1\n'],
      ['bash', '-ec', ''],
    ),
    ['bash', '-ec', 'chown postgres x\nexec gosu postgres postgres \\\n -p 1 --sync always >log 2>&1\n'],
  ],
])('options are added to %s', (_, start, command) => {
  expect(withOptions(start, PROGRAM, OPTIONS)).toEqual({ command });
});

test.each<[string, Start]>([
  ['a mounted script', startOf('/start.sh', ['/start.sh'])],
  ['a script that names no server', startOf('sh -c ./start', ['sh', '-c', './start'])],
  ['a script that runs as the user postgres', startOf('gosu postgres /start.sh', ['gosu', 'postgres', '/start.sh'])],
  ['a supervisor', startOf('patroni a.yml', ['patroni', 'a.yml'])],
  [
    'a script with a password',
    startOf('sh -c "redis-server -a hunter2"', ['sh', '-c', ''], { passwords: ['hunter2'] }),
  ],
])('%s is out of reach', (_, start) => {
  expect(withOptions(start, PROGRAM, OPTIONS)).toBeUndefined();
});

const inShell = (script: string): Start => startOf(['sh', '-c', script], ['sh', '-c', script]);

test.each([
  "exec redis-server --replica-announce-ip $$(hostname -i | cut -d' ' -f1) --port 6379@",
  "redis-server --replicaof $$(getent hosts primary | awk '{print $$1}') 6379@",
  'redis-server --bind `hostname -i | head -n 1`@ # all; of them',
  `redis-server --dir "$${variable('DIR#x')}" --port $${variable('PORT##*:')}@`,
  'pg_basebackup -h primary -D /d -U \\\n  postgres -R\nexec postgres@',
  'if [ -e /a ]; then exec redis-server@; else exec redis-server --replicaof a 1@; fi',
])('options follow the last argument of the server in %s', (marked) => {
  expect(withOptions(inShell(marked.replaceAll('@', '')), PROGRAM, OPTIONS)).toEqual({
    command: ['sh', '-c', marked.replaceAll('@', ' --sync always')],
  });
});

test.each([
  'redis-server --port 6379 & exec redis-server /etc/sentinel.conf --sentinel',
  'su postgres -c "postgres -D /d"',
  'cat >/a <<END\nredis-server\nEND\n/a',
  'redis-server --dir "/a',
  'echo $$(redis-server --version)',
])('a script is left alone where the place is in doubt: %s', (script) => {
  expect(withOptions(inShell(script), PROGRAM, OPTIONS)).toBeUndefined();
});

test.each([
  'redis-server --requirepass hunter2',
  "redis-server --user app on '>hunter2'",
  `redis-server --requirepass ${variable('PASSWORD:-hunter2')}`,
  `redis-server --requirepass ${variable('PW:-hunter2')}`,
  "postgres -c 'archive_command=curl https://hooks.example/Zq81xT4mKd7'",
])('a password is not repeated: %s', (command) => {
  expect(withOptions(startOf(command, ['redis-server']), PROGRAM, OPTIONS)).toBeUndefined();
});

test('the token of an etcd cluster is no password', () => {
  const command = ['etcd', '--initial-cluster-token', 'etcd-cluster-1'];
  expect(withOptions(startOf(command, command), /etcd/, OPTIONS)).toEqual({ command: [...command, ...OPTIONS] });
});

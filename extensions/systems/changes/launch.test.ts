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
  ['a supervisor', startOf('patroni a.yml', ['patroni', 'a.yml'])],
  [
    'a script with a password',
    startOf('sh -c "redis-server -a hunter2"', ['sh', '-c', ''], { passwords: ['hunter2'] }),
  ],
])('%s is out of reach', (_, start) => {
  expect(withOptions(start, PROGRAM, OPTIONS)).toBeUndefined();
});

test('a command with a password is not repeated', () => {
  const start = startOf('redis-server -a hunter2', ['redis-server', '-a', 'hunter2'], { passwords: ['hunter2'] });
  expect(withOptions(start, PROGRAM, OPTIONS)).toEqual({
    entrypoint: ['sh', '-c', 'exec "$$@" --sync always', 'sh', 'docker-entrypoint.sh'],
  });
});

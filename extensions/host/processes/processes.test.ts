import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { firstOf, Processes, ports, retry } from '../../systems/drivers/index.ts';
import { Scope } from './scope.ts';

const patience = { timeout: 60_000 };
/** A server with a worker in its own group and one in another. All three print their ids. */
const family = ['-c', `sleep 600 & echo $!; setsid sh -c 'echo $$; exec sleep 600' & echo $$; wait`];

function open(): Processes {
  const processes = new Processes();
  onTestFinished(processes.close);
  return processes;
}

function stateOf(id: string): string {
  try {
    const state = readFileSync(`/proc/${id}/stat`, 'utf8').split(' ')[2];
    return state === 'Z' || state === 'X' ? 'ended' : state === 'T' ? 'frozen' : 'running';
  } catch {
    return 'ended';
  }
}

function familyIs(state: string, log: () => string): Promise<void> {
  return vi.waitFor(() => expect(log().trim().split('\n').map(stateOf)).toEqual([state, state, state]), patience);
}

describe.runIf(process.platform === 'linux')('Processes', { tags: 'long' }, () => {
  test('freezes, resumes and kills a node with all its workers', async () => {
    const processes = open();
    const log = () => processes.log('a');
    processes.start('a', 'sh', family);
    await familyIs('running', log);
    expect(() => processes.start('a', 'sh')).toThrow('a is already running');
    await processes.freeze('a', true);
    await familyIs('frozen', log);
    await processes.freeze('a', false);
    await familyIs('running', log);
    await processes.stop('a');
    expect(log().trim().split('\n').map(stateOf)).toEqual(['ended', 'ended', 'ended']);
    expect(await processes.logs()).toEqual([{ name: 'a', text: log() }]);
    expect(processes.crashes()).toEqual([]);
  });

  test.each(['SIGINT', 'SIGKILL'] as const)('leaves nothing after %s, not even a frozen node', async (signal) => {
    const script = `import { Processes } from './dist/extensions/host/processes/processes.js';
      const processes = new Processes();
      processes.start('a', 'sh', ${JSON.stringify(family)});
      process.stdin.on('data', () => processes.freeze('a', true));
      process.stdout.write(processes.root);`;
    const kit = spawn(process.execPath, ['--input-type=module', '-e', script]);
    onTestFinished(() => void kit.kill());
    const root = String(await once(kit.stdout, 'data'));
    await familyIs('running', () => readFileSync(`${root}/a.log`, 'utf8'));
    const ids = readFileSync(`${root}/a.log`, 'utf8');
    kit.stdin.write('\n');
    await familyIs('frozen', () => ids);
    kit.kill(signal);
    await familyIs('ended', () => ids);
    await vi.waitFor(() => expect(existsSync(root)).toBe(false), patience);
  });

  test('runs commands in the folder of a node, without the variables of the kit', async () => {
    vi.stubEnv('SECRET', 'mine');
    const processes = open();
    const options = { node: 'a', env: { GIVEN: 'yes' }, unprivileged: true };
    expect(await processes.run('sh', ['-c', 'touch row; echo "$SECRET$GIVEN" *'], options)).toBe('yes row\n');
    expect(await processes.run('id', ['-u'], options)).not.toBe('0\n');
    await processes.wipe('a');
    expect(await processes.run('ls', [], options)).toBe('');
    await expect(processes.run('sh', ['-c', 'echo no >&2; exit 3'])).rejects.toThrow('sh ended with exit code 3: no');
    expect(() => processes.start('a', 'not-installed')).toThrow('not-installed is not on the PATH');
    expect(() => processes.folder('a/b')).toThrow('cannot name the folder');
  });

  test('nodes that are stopped together halt before the first is killed', async () => {
    const processes = open();
    for (const node of ['a', 'b', 'c']) processes.start(node, 'sleep', ['600']);
    const kill = vi.spyOn(process, 'kill');
    onTestFinished(() => kill.mockRestore());
    await Promise.all(['a', 'b', 'c'].map(processes.stop));
    expect(new Set(kill.mock.calls.slice(0, 3).map(([group]) => group)).size).toBe(3);
  });

  test('names a server that daemonizes, and ends it', async () => {
    const processes = open();
    processes.start('a', 'sh', ['-c', 'setsid sleep 600 & echo $!; sleep 0.2']);
    await vi.waitFor(() => expect(processes.crashes()[0]).toContain('must not daemonize'), patience);
    await vi.waitFor(() => expect(stateOf(processes.log('a').trim())).toBe('ended'), patience);
  });

  test('reads only the end of a huge log', async () => {
    const processes = open();
    processes.start('a', 'sh', ['-c', 'truncate -s 3G ../a.log; echo; echo last; exit 1']);
    await vi.waitFor(() => expect(processes.crashes()).toEqual(['a ended with exit code 1: last']), patience);
    expect(await processes.logs()).toEqual([{ name: 'a', text: 'last\n' }]);
    expect(() => processes.log('a')).toThrow('lower the log level');
  });

  test('cuts a log that would fill the disk', async () => {
    const processes = open();
    processes.start('a', 'sh', ['-c', 'truncate -s 3G ../a.log; echo; echo last; exec sleep 600']);
    await vi.waitFor(async () => expect(await processes.logs()).toEqual([{ name: 'a', text: 'last\n' }]), patience);
    await vi.waitFor(() => expect(statSync(`${processes.folder('a')}.log`).size).toBeLessThan(1e6), patience);
    expect(() => processes.log('a')).toThrow('lower the log level');
  });

  test('ends a command whose output never ends', async () => {
    await expect(open().run('cat', ['/dev/zero'])).rejects.toThrow('cat printed more than 500 MB');
  });

  test('a scope tells of crashes, and closes what a driver has left open', async () => {
    const scope = new Scope();
    const processes = await scope.run(() => ports(['a']).then(open));
    processes.start('a', 'sh', ['-c', 'echo bad option; exit 2']);
    await vi.waitFor(() => expect(scope.crashes()).toEqual(['a ended with exit code 2: bad option']), patience);
    await scope.close();
    expect(existsSync(processes.root)).toBe(false);
    expect(() => processes.start('a', 'sh')).toThrow('closed');
    expect(() => scope.run(open)).toThrow('closed');
  });
});

test('a server is shut down by its own signal', async () => {
  const processes = open();
  const server = "process.on('SIGTERM', () => {}); console.log('ready'); setInterval(() => {}, 1000)";
  processes.start('a', process.execPath, ['--eval', server], { stopSignal: 'SIGINT' });
  await vi.waitUntil(() => processes.log('a').includes('ready'), patience);
  expect(await processes.terminate('a', patience.timeout)).toBe(true);
});

test('no port is given twice', async () => {
  const given = [await ports(['a', 'b']), await ports(['a', 'b'])];
  expect(new Set(given.flatMap(Object.values)).size).toBe(4);
});

test('firstOf and retry give the first answer, or the last failure', async () => {
  const ask = async (node?: string) => (node === 'b' ? node : Promise.reject(new Error(`${node} is down`)));
  expect(await firstOf(['a', 'b', 'c'], ask)).toBe('b');
  await expect(firstOf(['a', 'c'], ask)).rejects.toThrow('c is down');
  const turns = ['a', 'b'];
  expect(await retry(() => ask(turns.shift()))).toBe('b');
  await expect(retry(() => ask('a'), 0)).rejects.toThrow('a is down');
});

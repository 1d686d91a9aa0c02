/** Each test aims only at a stand-in of its own, or asks for a permission without using it. */
import { execFileSync, spawn } from 'node:child_process';
import { readFileSync, readlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { closeServer } from '../../../../../adapters/loopback.ts';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { UNCONFINED_VARIABLE } from '../../../../../adapters/unconfined.ts';
import { locate } from '../../../../host/processes/guard.ts';
import { allowsFence, jobOf, opened, outcomeOf, outputOf } from '../../../testing/jobFiles.ts';

const isRoot = process.getuid?.() === 0;
const run = (program: string, ...words: readonly string[]): string => execFileSync(program, words).toString().trim();

/** Puts a program before the real one, which fails if its arguments match a pattern of the shell. */
function refuse(program: string, pattern: string): void {
  const programs = tempFolder();
  const script = `#!/bin/sh\ncase "$*" in ${pattern}) echo not permitted >&2; exit 1 ;; esac\nexec ${locate(program)} "$@"`;
  writeFileSync(join(programs, program), script, { mode: 0o755 });
  vi.stubEnv('PATH', `${programs}:${process.env.PATH}`);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** A loop device on an empty file, if the machine gives one. */
function ownDevice() {
  const file = join(tempFolder(), 'tape');
  writeFileSync(file, Buffer.alloc(2 ** 20));
  try {
    const device = run('losetup', '--find', '--show', file);
    onTestFinished(() => void run('losetup', '--detach', device));
    return { device, isEmpty: () => readFileSync(device).every((byte) => byte === 0) };
  } catch {
    return undefined;
  }
}

async function ownSocket(): Promise<string> {
  const socket = join(tempFolder(), 'service.sock');
  const server = createServer((_, response) => response.end('reached'));
  onTestFinished(() => closeServer(server, new AbortController()));
  await new Promise<void>((resolve) => server.listen(socket, resolve));
  return socket;
}

describe.runIf(await allowsFence())('a job in a fence', { tags: 'long' }, () => {
  test('neither sees nor signals a process outside', async () => {
    const application = spawn('sleep', ['600']);
    onTestFinished(() => void application.kill('SIGKILL'));
    const script = `kill -STOP ${application.pid} 2>/dev/null || echo refused; [ -e /proc/${application.pid} ] || echo unseen`;
    expect(await outputOf(script)).toBe('refused\nunseen\n');
    expect(readFileSync(`/proc/${application.pid}/status`, 'utf8')).not.toContain('stopped');
  });

  test.for(['with', 'without'])('writes to no device, %s a user namespace', async (mode, { skip }) => {
    const tape = isRoot ? ownDevice() : undefined;
    if (tape === undefined) return skip();
    if (mode === 'without') refuse('unshare', '*--user*');
    const numbers = run('stat', '-c', '0x%t 0x%T', tape.device);
    const beside = join(tempFolder(), 'node');
    run('mknod', beside, 'b', ...numbers.split(' '));
    const made = '"$SOURCE/../node"';
    await outputOf(`mknod ${made} b ${numbers}; for to in ${tape.device} ${beside} ${made}; do echo x >$to; done; :`);
    expect(tape.isEmpty()).toBe(true);
  });

  test('has the devices that programs need, and a system log that goes nowhere', async () => {
    const script = `head -c 3 /dev/urandom | wc -c; cat <(echo a) /dev/null
      own=$(mktemp -p /dev/shm) && echo b >$own && cat $own && rm $own
      log=$(readlink /dev/log | grep tabletproof-) && logger --socket-errors=on --socket "$log" done && echo logged`;
    expect(await outputOf(script)).toBe('3\na\nb\nlogged\n');
  });

  test('may change no setting of the kernel', async () => {
    const settings = '/proc/sys/vm/drop_caches /proc/sysrq-trigger /proc/irq/default_smp_affinity /sys/power/state';
    const script = `for each in ${settings} /sys/fs/cgroup/* /sys/block/*/uevent; do [ ! -w $each ] || echo $each; done`;
    expect(await outputOf(script)).toBe('');
  });

  test('keeps its mounts to itself, and may not reboot', async () => {
    const folder = tempFolder();
    const script = `mount -t tmpfs own ${folder} && echo mounted; setpriv --dump | grep bounding | grep -c sys_boot; :`;
    expect(await outputOf(script)).toBe('mounted\n0\n');
    expect(readFileSync('/proc/self/mountinfo', 'utf8')).not.toContain(folder);
  });

  test('has a host name and System V objects of its own', async () => {
    const own = ['uts', 'ipc'].map((name) => readlinkSync(`/proc/self/ns/${name}`));
    const ofJob = String(await outputOf('readlink /proc/self/ns/uts /proc/self/ns/ipc')).split('\n');
    expect(ofJob.filter((each) => own.includes(each))).toEqual([]);
  });

  test.runIf(isRoot)('lacks the powers of root over the machine, also without a user namespace', async () => {
    refuse('unshare', '*--user*');
    const powers = String(await outputOf('setpriv --dump | grep bounding'));
    expect(powers).toContain('chown');
    expect(powers.match(/sys_(time|boot|module|admin|rawio)|syslog/g)).toBeNull();
  });

  test('reaches a Unix socket only if its file names that socket', async () => {
    const socket = await ownSocket();
    const script = `curl -s --unix-socket ${socket} localhost; echo .`;
    expect(await outputOf(script)).toBe('.\n');
    expect(await outputOf(script, { paths: { [socket]: socket } })).toBe('reached.\n');
  });

  test('is given no socket if it restores a database', async () => {
    const socket = await ownSocket();
    await expect(outputOf(':', { source: 'postgres', paths: { [socket]: socket } })).rejects.toThrow('a real database');
  });

  test('is told why it has not reached a socket', async () => {
    const socket = await ownSocket();
    const backup = `curl -s --unix-socket ${socket} localhost || { echo cannot connect to ${socket} >&2; exit 1; }`;
    expect(await outcomeOf({ keep: 1, backup, list: ':', restore: ':' }, 'a rotation')).toContain(
      'reaches no service of this machine',
    );
  });

  test('sees one steady machine, on which a process that has ended is gone', async () => {
    const unlock = `cat /sys/class/net/*/address | grep -v 00:00:00:00:00:00 | head -1
      [ -e ~/pid ] || (sleep 0 & echo $! >~/pid); while kill -0 $(cat ~/pid) 2>/dev/null; do sleep 0.01; done`;
    const job = await opened(jobOf({ keep: 1, backup: ':', list: ':', restore: ':', unlock }));
    expect([await job.unlock?.(), await job.unlock?.()]).toEqual(['02:74:70:00:00:01\n', '02:74:70:00:00:01\n']);
  });

  test('is refused where it cannot have an overlay', async () => {
    refuse('mount', '*"-t overlay"*');
    await expect(outputOf(':')).rejects.toThrow(/none of its commands was run.*no overlay.*--allow-unconfined/);
  });

  test('is refused where it cannot have processes of its own, and keeps its overlay if that is allowed', async () => {
    refuse('mount', '*"-t proc"*');
    await expect(outputOf(':')).rejects.toThrow(/could signal this machine's processes.*--allow-unconfined/);
    vi.stubEnv(UNCONFINED_VARIABLE, '1');
    const warn = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => warn.mockRestore());
    const script = `[ -e /proc/$$/fd ] && [ ! -w /proc/sys/vm/drop_caches ] && echo a >$BACKUP_DIR/a && ls /backup`;
    expect(await outputOf(script, { store: 'folder', paths: { '/backup': '$BACKUP_DIR' } })).toBe('a\n');
    expect(warn.mock.calls.join()).toContain("can signal this machine's processes");
  });
});

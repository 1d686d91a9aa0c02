/**
 * Creates the fence: the Linux namespaces that keep a backup job from the machine's network and, with `overlay.ts`,
 * from changing its files. The job's network has only a loopback, on which the kit serves the job's bucket and
 * database.
 */

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { Server } from 'node:net';
import { promisify } from 'node:util';
import { messageOf } from '../../../../../fixtures/errors.ts';
import { Scope } from '../../../support/scope.ts';

/** What a user can do where there is no fence. */
export const FENCE_REMEDY =
  'The fence needs Linux with unshare, nsenter and ip. On Ubuntu 24.04 and its GitHub runners, ' +
  'allow it with `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`';

/**
 * The process that keeps the namespaces alive, and ends with the kit. A socket stays in the namespace in which it was
 * made, so the holder makes one for each port that it is sent, and the kit serves that socket from outside.
 */
const HOLDER = `process.on('disconnect', () => process.exit());
process.on('message', (port) => {
  const server = net.createServer().on('error', ({ message }) => process.send(message));
  server.listen(port, '127.0.0.1', () => process.send(server.address().port, server, () => server.close()));
});
process.send('ready');`;

/** A network namespace and a mount namespace. The latter is entered only once an overlay has been built in it. */
export class Fence {
  /** The words that go before a command, so that it has the fence's network. */
  readonly enter: readonly string[];

  private constructor(
    private readonly holder: ChildProcess,
    hasOwnUsers: boolean,
  ) {
    const users = hasOwnUsers ? ['--user', '--preserve-credentials'] : [];
    this.enter = ['nsenter', `--target=${holder.pid}`, ...users, '--net'];
  }

  /** Gives a fence that ends with the scope, or why this machine allows none. */
  static async open(): Promise<Fence | string> {
    const problems: string[] = [];
    // A user namespace also takes root's power over the machine from the job. Root can do without one.
    for (const hasOwnUsers of [true, false]) {
      const holder = startHolder(hasOwnUsers);
      try {
        await nextMessage(holder);
        if (hasOwnUsers) mapUsers(holder);
        const fence = new Fence(holder, hasOwnUsers);
        await fence.administer('ip link set lo up');
        return fence;
      } catch (error) {
        holder.kill('SIGKILL');
        problems.push(messageOf(error));
      }
    }
    return `no network namespace: ${problems[0]}`;
  }

  /** The root of the mount namespace, as the kit reaches it. An absolute link below it leads to the kit's own files. */
  get root(): string {
    return `/proc/${this.holder.pid}/root`;
  }

  /** Whether a job has tried to reach an address at which nothing listens. */
  get hasTurnedAway(): boolean {
    const lines = readFileSync(`/proc/${this.holder.pid}/net/snmp`, 'utf8').split('\n');
    const counter = (protocol: string, name: string): number => {
      const [names = [], values = []] = lines
        .filter((line) => line.startsWith(protocol))
        .map((line) => line.split(' '));
      return Number(values[names.indexOf(name)]);
    };
    return counter('Ip:', 'OutNoRoutes') > 0 || counter('Tcp:', 'AttemptFails') > 0 || counter('Udp:', 'NoPorts') > 0;
  }

  /** Lets a server listen on the job's loopback, and gives its port. */
  async listen(server: Server, port = 0): Promise<number> {
    this.holder.send(port);
    const { message, socket } = await nextMessage(this.holder);
    if (!(socket instanceof Server)) throw new Error(String(message));
    await new Promise<void>((resolve) => server.listen(socket, resolve));
    return Number(message);
  }

  /** Runs a script of the kit in all namespaces. It stops at its first error, and rejects with that. */
  async administer(script: string): Promise<void> {
    const [program = '', ...words] = this.enter;
    const env = { PATH: `${process.env.PATH}:/usr/sbin:/sbin` };
    try {
      await promisify(execFile)(program, [...words, '--mount', '/bin/sh', '-ec', script], { env });
    } catch (error) {
      const told = error instanceof Error && 'stderr' in error ? String(error.stderr).trim() : '';
      throw new Error(told.split('\n')[0] || messageOf(error));
    }
  }
}

function startHolder(hasOwnUsers: boolean): ChildProcess {
  const namespaces = [...(hasOwnUsers ? ['--user'] : []), '--net', '--mount', '--propagation=unchanged'];
  const holder = spawn('unshare', [...namespaces, process.execPath, '-e', HOLDER], {
    env: { PATH: process.env.PATH },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    detached: true,
  });
  Scope.adopt({ close: async () => void holder.kill('SIGKILL') });
  return holder;
}

/** The job is root in its namespace. Where the kit is root, files of other users keep their owners there. */
function mapUsers({ pid }: ChildProcess): void {
  const isRoot = process.getuid?.() === 0;
  if (!isRoot) writeFileSync(`/proc/${pid}/setgroups`, 'deny');
  for (const [map, own] of Object.entries({ uid_map: process.getuid?.(), gid_map: process.getgid?.() })) {
    const unchanged = readFileSync(`/proc/self/${map}`, 'utf8').replace(/^ *(\d+) +\d+/gm, '$1 $1');
    writeFileSync(`/proc/${pid}/${map}`, isRoot ? unchanged : `0 ${own} 1`);
  }
}

/** Rejects with what the holder has printed, if it ends first. */
function nextMessage(holder: ChildProcess): Promise<{ readonly message: unknown; readonly socket: unknown }> {
  let printed = '';
  return new Promise((resolve, reject) => {
    holder.stderr?.on('data', (chunk: Buffer) => {
      printed += chunk.toString();
    });
    holder.once('message', (message, socket) => resolve({ message, socket }));
    holder.once('error', () => reject(new Error('unshare is not installed')));
    holder.once('close', () => reject(new Error(printed.trim())));
  });
}

/**
 * Creates the fence: the Linux namespaces that keep a backup job from the machine's network, processes and host name
 * and, with `overlay.ts`, from changing its files. The job's network has only a loopback, on which the kit serves the
 * job's bucket and database.
 */

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { Server } from 'node:net';
import { promisify } from 'node:util';
import { messageOf } from '../../../../../fixtures/errors.ts';
import { isRunning } from '../../../../host/processes/output.ts';
import { Scope } from '../../../../host/processes/scope.ts';

/** What a user can do where there is no fence. */
export const FENCE_REMEDY =
  'The fence needs Linux with unshare, nsenter, setpriv and ip. On Ubuntu 24.04 and its GitHub runners, ' +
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

/**
 * The first process of the job's own. It ends with the kit, and all others end with it. A shell that waits also collects
 * orphans, which would otherwise seem alive to a job that looks for the owner of a stale lock.
 */
const INIT = 'echo; until (read -r _; :); do :; done';

/** Tools such as Borg know their own stale locks by the machine's hardware address, and draw a random one if it has none. */
const HARDWARE_ADDRESS = '02:74:70:00:00:01';
const NETWORK = `ip link set lo address ${HARDWARE_ADDRESS} up
for type in dummy veth; do ip link add eth0 address ${HARDWARE_ADDRESS} type $type 2>/dev/null && break || :; done`;

/** The capabilities by which root changes the whole machine, unless a user namespace confines them. */
const OVER_THE_MACHINE = [
  'audit_control',
  'dac_read_search',
  'linux_immutable',
  'mac_admin',
  'mknod',
  'net_admin',
  'sys_admin',
  'sys_module',
  'sys_pacct',
  'sys_rawio',
  'sys_time',
  'syslog',
  'wake_alarm',
];

/** The words that go before a command, so that not even root has these capabilities in it. */
export function withoutCapabilities(names: readonly string[]): readonly string[] {
  const dropped = names.map((name) => `-${name}`).join();
  return ['setpriv', `--inh-caps=${dropped}`, `--bounding-set=${dropped}`];
}

/** The namespaces that a command may enter beside those of the network, the host name and System V objects. */
export type Namespace = 'mount' | 'pid';

/** The namespaces of one job. Those of mounts and processes are entered only once an overlay has been built in them. */
export class Fence {
  private readonly holder: ChildProcess;
  private readonly hasOwnUsers: boolean;
  #init: ChildProcess | undefined;

  private constructor(holder: ChildProcess, hasOwnUsers: boolean) {
    this.holder = holder;
    this.hasOwnUsers = hasOwnUsers;
  }

  /** Gives a fence that ends with the scope, or why this machine allows none. */
  static async open(): Promise<Fence | string> {
    const problems: string[] = [];
    // A user namespace also takes root's power over the machine from the job. Root can do without one.
    for (const hasOwnUsers of [true, false]) {
      const holder = startHolder([...(hasOwnUsers ? ['--user'] : []), '--net', '--uts', '--ipc']);
      try {
        await nextMessage(holder);
        if (hasOwnUsers) mapUsers(holder);
        const fence = new Fence(holder, hasOwnUsers);
        await fence.administer(`${NETWORK}\n${fence.#wordsToDropPowers.join(' ')} true`);
        return fence;
      } catch (error) {
        holder.kill('SIGKILL');
        Scope.expectOpen();
        problems.push(messageOf(error));
      }
    }
    return `no network namespace: ${problems[0]}`;
  }

  /** Another fence in the same network, which begins with the machine's mounts again. It ends with the scope. */
  async another(): Promise<Fence> {
    const holder = startHolder(['--uts', '--ipc'], this.#wordsToEnter([]));
    await nextMessage(holder);
    return new Fence(holder, this.hasOwnUsers);
  }

  /** Creates the namespace of processes, in which all later scripts of the kit run. */
  async startInit(): Promise<void> {
    const [program = '', ...words] = this.#wordsToEnter(['mount']);
    const init = spawn(program, [...words, 'unshare', '--pid', '--fork', '--kill-child', '/bin/sh', '-c', INIT], {
      env: { PATH: process.env.PATH },
      stdio: ['pipe', 'pipe', 'ignore'],
      detached: true,
    });
    Scope.adopt({ close: async () => void init.kill('SIGKILL') });
    const hasStarted = await Promise.race([
      once(init.stdout, 'data').then(Boolean),
      once(init, 'close').then(() => false),
    ]);
    if (!hasStarted) throw new Error('no namespace for processes');
    this.#init = init;
  }

  /** The words that go before a command of the job. */
  enter(...namespaces: readonly Namespace[]): readonly string[] {
    return [...this.#wordsToEnter(namespaces), ...this.#wordsToDropPowers];
  }

  /** Even in namespaces, `reboot -f` would end the fence's first process. */
  get #wordsToDropPowers(): readonly string[] {
    return withoutCapabilities(['sys_boot', ...(this.hasOwnUsers ? [] : OVER_THE_MACHINE)]);
  }

  #wordsToEnter(namespaces: readonly Namespace[]): readonly string[] {
    return [
      'nsenter',
      `--target=${this.#pid}`,
      ...(this.hasOwnUsers ? ['--user', '--preserve-credentials'] : []),
      ...['--net', '--uts', '--ipc'],
      ...(namespaces.includes('mount') ? ['--mount'] : []),
      ...(namespaces.includes('pid') && this.#init ? [`--pid=/proc/${this.#init.pid}/ns/pid_for_children`] : []),
    ];
  }

  /** The id of a holder that has ended leads nowhere, or to another process of the machine. */
  get #pid(): number | undefined {
    if (this.holder.killed || !isRunning(this.holder)) throw new Error('the fence has been closed');
    return this.holder.pid;
  }

  /** The root of the mount namespace, as the kit reaches it. An absolute link below it leads to the kit's own files. */
  get root(): string {
    return `/proc/${this.#pid}/root`;
  }

  /** Whether a job has tried to reach an address at which nothing listens. */
  get hasTurnedAway(): boolean {
    const lines = readFileSync(`/proc/${this.#pid}/net/snmp`, 'utf8').split('\n');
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
    Scope.expectOpen();
    this.holder.send(port);
    const { message, socket } = await nextMessage(this.holder);
    if (!(socket instanceof Server)) throw new Error(String(message));
    Scope.adopt({ close: async () => void (server.listening ? server : socket).close() });
    await new Promise<void>((resolve) => server.listen(socket, resolve));
    return Number(message);
  }

  /** Runs a script of the kit in all namespaces. It stops at its first error, and rejects with that. */
  async administer(script: string): Promise<void> {
    const [program = '', ...words] = this.#wordsToEnter(['mount', 'pid']);
    const env = { PATH: `${process.env.PATH}:/usr/sbin:/sbin` };
    try {
      // A folder with many entries makes a script that is too long for an argument.
      const running = promisify(execFile)(program, [...words, '/bin/sh', '-ec', 'eval "$(cat)"'], { env });
      // A shell that could not start closes its input, and its own error says more than that of the pipe.
      running.child.stdin?.on('error', () => {}).end(script);
      await running;
    } catch (error) {
      const told = error instanceof Error && 'stderr' in error ? String(error.stderr).trim() : '';
      throw new Error(told.split('\n')[0] || messageOf(error));
    }
  }
}

/** @param before the words that enter the namespaces which the holder shares with another. */
function startHolder(namespaces: readonly string[], before: readonly string[] = []): ChildProcess {
  const [program = '', ...words] = [...before, 'unshare', ...namespaces, '--mount', '--propagation=unchanged'];
  const holder = spawn(program, [...words, process.execPath, '-e', HOLDER], {
    env: { PATH: process.env.PATH },
    stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
    detached: true,
  });
  Scope.adopt({ close: async () => void holder.kill('SIGKILL') });
  return holder;
}

/** The job is root in its namespace. Where the kit is root, files of other users keep their owners there. */
function mapUsers({ pid }: ChildProcess): void {
  Scope.expectOpen();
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

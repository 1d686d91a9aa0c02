/** Keeps a job in a network namespace in which nothing listens but the kit's store. */
import { type ChildProcess, spawn } from 'node:child_process';
import { Server } from 'node:net';
import { listen } from '../../../../adapters/loopback.ts';
import { Scope } from '../../support/scope.ts';

/** Where a job runs. */
export interface Fence {
  /** That of the store on the job's loopback. */
  readonly port: number;
  /** The words that go before a command. */
  readonly enter: readonly string[];
  /** Why the job has the machine's network. */
  readonly problem?: string;
}

/** What a user can do where there is no fence. */
export const FENCE_REMEDY =
  'The fence needs Linux with unshare, nsenter and ip. On Ubuntu 24.04 and its GitHub runners, ' +
  'allow it with `sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0`';

/** A socket stays in the namespace in which it was made, so the kit can serve it from outside. The holder ends with the kit. */
const HOLDER = `process.on('disconnect', () => process.exit());
const server = net.createServer().listen(0, '127.0.0.1', () => process.send(server.address().port, server, () => server.close()));`;

/** A user namespace also takes root's power over the machine from the job. Root can do without one. */
const ways = [
  { create: ['--user', '--map-root-user', '--net'], join: ['--user', '--preserve-credentials', '--net'] },
  { create: ['--net'], join: ['--net'] },
];

/** Lets a server listen in a new namespace, or on the machine's loopback if none is allowed. */
export async function fenceAround(server: Server): Promise<Fence> {
  const problems: string[] = [];
  for (const { create, join } of ways) {
    const script = 'nsenter --version >/dev/null && PATH=$PATH:/usr/sbin:/sbin ip link set lo up && exec "$0" -e "$1"';
    const holder = spawn('unshare', [...create, '/bin/sh', '-c', script, process.execPath, HOLDER], {
      env: { PATH: process.env.PATH },
      stdio: ['ignore', 'ignore', 'pipe', 'ipc'],
      detached: true,
    });
    Scope.adopt({ close: async () => void holder.kill('SIGKILL') });
    const port = await takeOver(holder, server);
    if (typeof port === 'number') return { port, enter: ['nsenter', `--target=${holder.pid}`, ...join] };
    problems.push(port);
  }
  return { port: await listen(server, 0), enter: [], problem: `no network namespace: ${problems[0]}` };
}

/** Gives the port, or why there is none. */
function takeOver(holder: ChildProcess, server: Server): Promise<number | string> {
  const errors: Buffer[] = [];
  holder.stderr?.on('data', (chunk: Buffer) => errors.push(chunk));
  return new Promise((resolve) => {
    holder.on(
      'message',
      (port, socket) => socket instanceof Server && server.listen(socket, () => resolve(Number(port))),
    );
    holder.on('error', () => resolve('unshare is not installed'));
    holder.on('close', () => resolve(Buffer.concat(errors).toString().trim()));
  });
}

/** Code of the user's may leave timers, sockets and programs behind. None of them keeps the command from ending. */

import { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { isRunning } from '../processes.ts';
import { endProcess } from './exiting.ts';

const GRACE_MS = 500;

const children = new Set<ChildProcess>();
let isWatching = false;

/** From now on, notes the programs that this thread starts. */
export function watchChildren(): void {
  if (isWatching) return;
  isWatching = true;
  subscribe('child_process', (message) => {
    const child: unknown = Reflect.get(Object(message), 'process');
    if (child instanceof ChildProcess) children.add(child.once('exit', () => children.delete(child)));
  });
}

/**
 * Asks the noted programs to end, since one that has inherited the output would keep its reader waiting.
 * The leader of a process group stays: it was detached on purpose, like the guards that clean up after the kit.
 */
export function endStrayChildren(): void {
  for (const child of children) if (child.pid !== undefined && !isRunning(-child.pid)) child.kill();
}

/** Ends a process that only stray handles keep alive, once its output has been written. */
export function exitDespiteStrayHandles(
  code: number,
  flushOutput: (done: () => void) => void = (done) => process.stdout.write('', done),
): void {
  // The verdict is out, and a client that has lost its server must not change the exit code.
  process.on('uncaughtException', () => {});
  const exit = () => flushOutput(() => process.stderr.write('', () => endProcess(code)));
  setTimeout(exit, GRACE_MS).unref();
}

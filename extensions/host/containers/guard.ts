/** Starts `guardProcess.ts`, which ends Compose and removes the kit's containers if the kit ends without doing so. */

import { spawn } from 'node:child_process';
import { Socket } from 'node:net';
import { moduleFile } from '../processes/guard.ts';

/** Puts a copy of a cluster or a process group under the guard, and gives what to call when that is gone. */
export type Guarding = (name: string | number) => () => void;

/** @param label of what may be left in the engine. Without it, the guard only ends process groups. */
export function startGuard(label = ''): Guarding {
  // Detached, since Ctrl-C goes to all processes of the terminal's group.
  const guard = spawn(process.execPath, [moduleFile('./guardProcess', import.meta.url), label], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  guard.on('error', () => undefined).unref();
  if (guard.stdin instanceof Socket) guard.stdin.unref();
  guard.stdin.on('error', () => undefined);
  return (name) => {
    guard.stdin.write(`+${name}\n`);
    return () => void guard.stdin.write(`-${name}\n`);
  };
}

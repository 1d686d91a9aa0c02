import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { builtProgram } from '../../testing/builtProgram.ts';

/** The built program in a process of its own, which can be killed without warning. */
export function started(
  args: readonly string[],
  nodeFlags: readonly string[] = [],
): { ended: Promise<unknown[]>; kill(): Promise<unknown> } {
  const child = spawn(process.execPath, [...nodeFlags, builtProgram, ...args], {
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  const ended = once(child, 'exit');
  const kill = (): Promise<unknown> => {
    child.kill('SIGKILL');
    return ended;
  };
  return { ended, kill };
}

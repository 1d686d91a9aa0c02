/** Starts and signals real processes, none of which outlives the kit. */

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { closeSync } from 'node:fs';
import { Guard, locate } from './guard.ts';
import type { Kernel, Spawn } from './kernel.ts';
import { isRunning, Logs, tailOf } from './output.ts';
import { askToEnd, killDaemons, signalTogether, untilAll } from './processTree.ts';

export class RealKernel implements Kernel {
  readonly isRoot = process.getuid?.() === 0;
  readonly kill = kill;
  readonly tailOfLog = tailOf;
  readonly #guard: Guard;
  readonly #logs = new Logs();

  constructor(root: string) {
    this.#guard = new Guard(root);
  }

  spawn({ program, args, cwd, env, streams, log, user, group = user, wrapper = [] }: Spawn): ChildProcess {
    const [first = program, ...rest] = [...wrapper, locate(program, env.PATH), ...args];
    const file = streams.includes('log') ? this.#logs.open(log) : undefined;
    const streamOf = (name: 'log' | 'pipe'): number | 'pipe' => (name === 'log' && file !== undefined ? file : 'pipe');
    try {
      const options = { cwd, env, uid: user, gid: group };
      return this.#guard.spawn(first, rest, [streams[0], streamOf(streams[1]), streamOf(streams[2])], options);
    } finally {
      if (file !== undefined) closeSync(file);
    }
  }

  async freeze(children: readonly ChildProcess[], on: boolean): Promise<void> {
    const ids = await signalTogether(idsOf(children), on ? 'SIGSTOP' : 'SIGCONT');
    if (on) await untilAll('suspended', ids);
  }

  askToEnd(server: ChildProcess, signal: NodeJS.Signals, timeoutMs: number): Promise<boolean> {
    const ids = idsOf([server]).flatMap((id) => askToEnd(id, signal));
    if (process.platform === 'linux') return untilAll('ended', ids, timeoutMs);
    return once(server, 'exit', { signal: AbortSignal.timeout(timeoutMs) }).then(Boolean, () => false);
  }

  killDaemons(folder: string, server: ChildProcess): boolean {
    return killDaemons(folder, server.pid);
  }

  wholeLog(file: string): string {
    return this.#logs.whole(file);
  }

  close(): Promise<void> {
    this.#logs.close();
    return this.#guard.close();
  }
}

const idsOf = (children: readonly ChildProcess[]): readonly number[] => children.flatMap(({ pid }) => pid ?? []);

/** Kills programs with all that they have started, and waits until they have ended. */
export async function kill(children: readonly ChildProcess[]): Promise<void> {
  const running = children.filter(isRunning);
  const exits = running.map((child) => once(child, 'exit'));
  // A worker that outlives its parent still holds the port or the lock that the next start needs.
  await Promise.all([...exits, untilAll('ended', await signalTogether(idsOf(running), 'SIGKILL'))]);
}

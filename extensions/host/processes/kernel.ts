/** What `Processes` needs of an operating system. `realKernel.ts` and `simulated/kernel.ts` provide it. */

import type { ChildProcess } from 'node:child_process';
import type { Launching } from './host.ts';

/** A program to start. */
export interface Spawn extends Launching {
  readonly node: string;
  readonly program: string;
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Where input, output and errors go. */
  readonly streams: readonly ['ignore' | 'pipe', 'log' | 'pipe', 'log' | 'pipe'];
  /** The file to which `log` appends. */
  readonly log: string;
  /** The user, if it is not the kit's. */
  readonly user: number | undefined;
}

export interface Kernel {
  /** Whether a program would run as root. */
  readonly isRoot: boolean;
  /** @throws Error if the program is not installed. */
  spawn(spawn: Spawn): ChildProcess;
  /** Kills programs with all that they have started, and waits until they have ended. */
  kill(children: readonly ChildProcess[]): Promise<void>;
  freeze(children: readonly ChildProcess[], on: boolean): Promise<void>;
  /** Sends a signal, and says whether the server has ended in time. */
  askToEnd(server: ChildProcess, signal: NodeJS.Signals, timeoutMs: number): Promise<boolean>;
  /** Kills what a server that has ended has left in the background, and says whether there was any. */
  killDaemons(folder: string, server: ChildProcess): boolean;
  /** @throws Error if the log is too long for a string. */
  wholeLog(file: string): string;
  tailOfLog(file: string): string;
  /** Removes the scratch folder. */
  close(): Promise<void>;
}

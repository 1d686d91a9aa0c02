import { type ChildProcess, type ChildProcessByStdio, type SpawnOptions, spawn } from 'node:child_process';
import { accessSync, constants } from 'node:fs';
import { delimiter, extname, resolve } from 'node:path';
import type { Writable } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { signalTree } from './processTree.ts';

/** A program tells the guard its id before it runs, so there is no moment at which a kill of the kit would leave it behind. */
const REGISTER = 'echo "started $$" >&3 && exec "$@" 3>&-';

type Stream = 'pipe' | 'ignore' | number;

/** The file of a module of the kit, built or not. The given path has no extension. */
export function moduleFile(path: string, base: string): string {
  return fileURLToPath(new URL(path + extname(fileURLToPath(base)), base));
}

/** Starts programs that do not outlive this process. A process of its own sees its input close, also after a kill -9, and ends them. */
export class Guard {
  readonly #process: ChildProcessByStdio<Writable, null, null>;
  readonly #ended: Promise<void>;

  /** @param folder is removed with the programs. */
  constructor(folder: string) {
    // Detached, since Ctrl-C goes to all processes of the terminal's group.
    this.#process = spawn(process.execPath, [moduleFile('./guardProcess', import.meta.url), folder], {
      detached: true,
      stdio: ['pipe', 'ignore', 'ignore'],
    });
    // Without a guard, programs fail to register and do not run.
    this.#process.on('error', () => undefined).stdin.on('error', () => undefined);
    this.#ended = new Promise((ended) => this.#process.on('close', () => ended()));
    this.#process.unref();
  }

  /**
   * Starts a program in a process group of its own, which ends with it.
   *
   * @throws Error if there is no such program.
   */
  spawn(
    program: string,
    args: readonly string[],
    [input, output, errors, ...channel]: readonly [Stream, Stream, Stream, ...'ipc'[]],
    options: SpawnOptions,
  ): ChildProcess {
    const { stdin } = this.#process;
    const argv = ['-c', REGISTER, 'sh', locate(program, options.env?.PATH), ...args];
    const child = spawn('/bin/sh', argv, {
      ...options,
      detached: true,
      stdio: [input, output, errors, stdin, ...channel],
    });
    return child.on('exit', () => {
      if (child.pid !== undefined) signalTree(child.pid, 'SIGKILL');
      stdin.write(`ended ${child.pid}\n`);
    });
  }

  /** Kills the programs and removes the folder. */
  close(): Promise<void> {
    this.#process.ref();
    this.#process.stdin.end();
    return this.#ended;
  }
}

/**
 * The absolute path of a program, found as a shell would.
 *
 * @throws Error if there is none.
 */
export function locate(program: string, path = process.env.PATH ?? ''): string {
  const isPath = program.includes('/');
  const found = (isPath ? ['.'] : path.split(delimiter)).map((folder) => resolve(folder, program)).find(isExecutable);
  if (found === undefined) throw new Error(`${program} is not ${isPath ? 'an executable file' : 'on the PATH'}`);
  return found;
}

function isExecutable(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return true;
  } catch {
    return false;
  }
}

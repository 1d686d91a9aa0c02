import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  closeSync,
  existsSync,
  lchownSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
} from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import { Guard } from './guard.ts';
import { signalTree, untilAll } from './processTree.ts';
import { type Resource, Scope } from './scope.ts';

/** How a program is started. */
export interface ProgramOptions {
  /** Its variables. It inherits only `PATH`, `LD_LIBRARY_PATH`, `JAVA_HOME` and `LANG`, and so none of your credentials. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** For a program that refuses to run as root: if the kit is root, the program and its folder belong to `nobody`. */
  readonly unprivileged?: boolean;
}

/** How a command is run to its end. */
export interface RunOptions extends ProgramOptions {
  /** The node in whose folder it runs, and with which it is stopped and frozen. */
  readonly node?: string;
}

const NOBODY = 65_534;
const removal = { recursive: true, force: true, maxRetries: 5 };

/**
 * The local processes of a system, each node with a scratch folder. No process or folder is left, however the kit ends.
 * Programs must stay in the foreground. `stop`, `freeze`, `wipe` and `close` are bound, so a driver can hand them on.
 */
export class Processes implements Resource {
  /** The scratch folder, which holds the folder and the log of each node. */
  readonly root: string;
  readonly #guard: Guard;
  /** The node of each running process. */
  readonly #running = new Map<ChildProcess, string>();
  readonly #servers = new Map<string, ChildProcess>();
  readonly #started = new Set<string>();
  readonly #crashes = new Map<string, string>();
  #closed: Promise<void> | undefined;

  constructor() {
    if (process.platform === 'win32') throw new Error('Processes needs POSIX signals; on Windows, use WSL');
    Scope.adopt(this);
    this.root = mkdtempSync(join(tmpdir(), 'tabletproof-'));
    this.#guard = new Guard(this.root);
  }

  /** The folder of a node, created if need be. It is the working directory and `HOME` of the node's programs. */
  folder(node: string): string {
    if (this.#closed !== undefined) throw new Error('the processes have been closed');
    const folder = this.#pathOf(node);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return folder;
  }

  /**
   * Launches the server of a node, and does not wait for it.
   *
   * @throws Error if the program is not installed, or the node is running.
   */
  start(node: string, program: string, args: readonly string[] = [], options: ProgramOptions = {}): void {
    if (this.#servers.has(node)) throw new Error(`${node} is already running`);
    const log = openSync(`${this.folder(node)}.log`, 'a', 0o600);
    try {
      const child = this.#spawn(node, program, args, log, options);
      this.#servers.set(node, child);
      this.#started.add(node);
      this.#crashes.delete(node);
      child.on('error', ({ message }) => this.#noteEnd(node, child, `could not be started (${message})`));
      child.on('exit', () => this.#noteEnd(node, child, endOf(child)));
    } finally {
      closeSync(log);
    }
  }

  /** Runs a command, and gives its standard output. Rejects with its last lines unless the exit code is 0. */
  async run(program: string, args: readonly string[] = [], options: RunOptions = {}): Promise<string> {
    const child = this.#spawn(options.node ?? 'commands', program, args, 'pipe', options);
    const streams = [child.stdout, child.stderr].map((stream) => (stream === null ? '' : text(stream)));
    const [[output = '', errors = '']] = await Promise.all([Promise.all(streams), once(child, 'exit')]);
    if (child.exitCode !== 0) throw new Error(`${program} ${endOf(child)}${lastLines(errors || output)}`);
    return output;
  }

  /** All that the server of a node has printed, over all its starts. */
  log(node: string): string {
    const file = `${this.#pathOf(node)}.log`;
    return existsSync(file) ? readFileSync(file, 'utf8') : '';
  }

  async logs(): Promise<readonly ProgramLog[]> {
    return [...this.#started].map((name) => ({ name, text: this.log(name) }));
  }

  crashes(): readonly string[] {
    return [...this.#crashes.values()];
  }

  /** Kills a node with SIGKILL, also a frozen one, and waits until it has ended. */
  readonly stop = async (node: string): Promise<void> => {
    this.#servers.delete(node);
    const exits = this.#childrenOf(node).map((child) => once(child, 'exit'));
    // A worker that outlives its parent still holds the port or the lock that the next start needs.
    await Promise.all([...exits, untilAll('ended', this.#signal(node, 'SIGKILL'))]);
  };

  /** Suspends a node or lets it continue. Its connections stay open. */
  readonly freeze = async (node: string, on: boolean): Promise<void> => {
    const ids = this.#signal(node, on ? 'SIGSTOP' : 'SIGCONT');
    if (on) await untilAll('suspended', ids);
  };

  /** Stops a node and removes its folder. */
  readonly wipe = async (node: string): Promise<void> => {
    await this.stop(node);
    await rm(this.#pathOf(node), removal);
  };

  /** Kills all nodes and removes the scratch folder. */
  readonly close = (): Promise<void> => {
    this.#closed ??= Promise.all([...new Set(this.#running.values())].map(this.stop)).then(() => this.#guard.close());
    return this.#closed;
  };

  #pathOf(node: string): string {
    if (!/^\w[\w.:@-]*$/.test(node)) throw new Error(`${JSON.stringify(node)} cannot name the folder of a node`);
    return join(this.root, node);
  }

  #spawn(
    node: string,
    program: string,
    args: readonly string[],
    output: 'pipe' | number,
    options: ProgramOptions,
  ): ChildProcess {
    const cwd = this.folder(node);
    const { PATH, LD_LIBRARY_PATH, JAVA_HOME, LANG } = process.env;
    const env = { PATH, LD_LIBRARY_PATH, JAVA_HOME, LANG, HOME: cwd, TMPDIR: cwd, ...options.env };
    const user = options.unprivileged && process.getuid?.() === 0 ? this.#giveToNobody(cwd) : {};
    const child = this.#guard.spawn(program, args, ['ignore', output, output], { cwd, env, ...user });
    if (child.pid !== undefined) this.#running.set(child, node);
    return child.on('exit', () => this.#running.delete(child));
  }

  #giveToNobody(folder: string): SpawnOptions {
    chmodSync(this.root, 0o711);
    chownTree(folder);
    return { uid: NOBODY, gid: NOBODY };
  }

  #childrenOf(node: string): readonly ChildProcess[] {
    return [...this.#running].filter(([, owner]) => owner === node).map(([child]) => child);
  }

  #signal(node: string, signal: Parameters<typeof signalTree>[1]): readonly number[] {
    return this.#childrenOf(node).flatMap(({ pid }) => (pid === undefined ? [] : signalTree(pid, signal)));
  }

  #noteEnd(node: string, child: ChildProcess, how: string): void {
    if (this.#servers.get(node) !== child) return;
    this.#servers.delete(node);
    this.#crashes.set(node, `${node} ${how}${lastLines(this.log(node))}`);
  }
}

/** Follows no symbolic link: its target is not the node's. */
function chownTree(path: string, isFolder = true): void {
  try {
    lchownSync(path, NOBODY, NOBODY);
    for (const entry of isFolder ? readdirSync(path, { withFileTypes: true }) : [])
      chownTree(join(path, entry.name), entry.isDirectory());
  } catch (error) {
    // The node's server may be running, and remove files.
    if (existsSync(path)) throw error;
  }
}

/** How a process has ended, to follow its name in a sentence. */
export function endOf({ exitCode, signalCode }: ChildProcess): string {
  return signalCode === null ? `ended with exit code ${exitCode}` : `was ended by ${signalCode}`;
}

/** The end of a program's output, to be appended to a sentence. */
export function lastLines(output: string): string {
  const lines = output
    .slice(-800)
    .split('\n')
    .filter((line) => line.trim() !== '');
  return lines.length === 0 ? '' : `: ${lines.slice(-4).join(' | ')}`;
}

/**
 * Provides `Processes`, the helper with which a driver starts, kills and freezes its servers as local processes, each
 * node in a scratch folder. It keeps their logs, and removes all processes and folders however the kit ends. Within a
 * simulated world, its processes are simulated too.
 */

import type { ChildProcess, ChildProcessByStdio } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, existsSync, lchownSync, mkdtempSync, readdirSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Readable, Writable } from 'node:stream';
import { makeFolders } from '../../../adapters/folders.ts';
import { noteSecrets } from '../../../adapters/secrets/sources.ts';
import { currentProcess } from '../../../adapters/simulator/process.ts';
import type { ProgramLog } from '../../../reports/cases/kind.ts';
import type { Launching, Nemesis } from './host.ts';
import type { Kernel, Spawn } from './kernel.ts';
import { EndlessOutput, endOf, endOfOutput, lastLines, wholeOutput } from './output.ts';
import { RealKernel } from './realKernel.ts';
import { type Command, type Exit, type Launch, type Resource, Scope } from './scope.ts';
import { SimulatedKernel } from './simulated/kernel.ts';

/** What a driver says of all its processes. */
export interface ProcessesOptions {
  /**
   * The faults to inject without `--nemesis`; `all` means those that the machine allows. The first `open` is broken
   * off at this constructor, and called again in namespaces.
   */
  readonly nemesis?: Nemesis;
}

/** How a program is started. */
export interface ProgramOptions {
  /** Its variables. It inherits only `PATH`, `LD_LIBRARY_PATH`, `JAVA_HOME` and `LANG`, and so none of your credentials. */
  readonly env?: Readonly<Record<string, string | undefined>>;
  /** For a program that refuses to run as root: if the kit is root, the program and its folder belong to `nobody`. */
  readonly unprivileged?: boolean;
}

/** How the server of a node is started. */
export interface ServerOptions extends ProgramOptions {
  /** The signal that shuts it down cleanly while clients are connected; SIGTERM when absent. */
  readonly stopSignal?: NodeJS.Signals;
}

/** How a program of a node without a server is launched. */
export interface LaunchOptions extends ProgramOptions {
  /** It runs beside another one, and its end is no crash of the node. */
  readonly mayFail?: boolean;
  /** Asked once it has failed: whether that is no crash of the node after all. */
  readonly isExcused?: () => boolean;
}

/** How a command is run to its end. */
export interface RunOptions extends ProgramOptions {
  /** The node in whose folder it runs, and with which it is stopped and frozen. */
  readonly node?: string;
  /** Gets what it has printed as errors, also if it succeeds. */
  readonly onErrors?: (errors: string) => void;
}

/** A program whose input and output the caller has. */
export type PipedProcess = ChildProcessByStdio<Writable, Readable, null>;

const NOBODY = 65_534;
const DAEMONIZED = 'went into the background and was killed (servers must not daemonize)';
const removal = { recursive: true, force: true, maxRetries: 5 };

/**
 * The local processes of a system, each node with a scratch folder. No process or folder is left, however the kit ends.
 * Programs must stay in the foreground. `stop`, `freeze`, `wipe` and `close` are bound, so a driver can hand them on.
 */
export class Processes implements Resource {
  /** The scratch folder, which holds the folder and the log of each node. */
  readonly root: string;
  readonly #host = Scope.host();
  readonly #kernel: Kernel;
  /** The node of each running process. */
  readonly #running = new Map<ChildProcess, string>();
  readonly #servers = new Map<string, ChildProcess>();
  readonly #stopSignals = new Map<string, NodeJS.Signals | undefined>();
  readonly #launches = new Map<string, Launch>();
  readonly #daemons = new WeakSet<ChildProcess>();
  readonly #crashes = new Map<string, string>();
  #closed: Promise<void> | undefined;

  readonly #withoutPower = new Set<string>();

  constructor({ nemesis }: ProcessesOptions = {}) {
    const simulated = currentProcess();
    if (process.platform === 'win32') throw new Error('Processes needs POSIX signals; on Windows, use WSL');
    if (nemesis !== undefined) this.#host?.ask(nemesis);
    Scope.adopt(this);
    this.root = mkdtempSync(join(tmpdir(), 'tabletproof-'));
    this.#kernel = simulated === undefined ? new RealKernel(this.root) : new SimulatedKernel(simulated);
  }

  /** The folder of a node, created if need be. It is the working directory and `HOME` of the node's programs. */
  folder(node: string): string {
    if (this.#closed !== undefined) throw new Error('the processes have been closed');
    const folder = this.#pathOf(node);
    makeFolders(folder, 0o700);
    this.#host?.addFolder(this, node, folder);
    return folder;
  }

  /**
   * Launches the server of a node, and does not wait for it.
   *
   * @throws Error if the program is not installed, or the node is running.
   */
  start(node: string, program: string, args: readonly string[] = [], options: ServerOptions = {}): void {
    if (this.#servers.has(node)) throw new Error(`${node} is already running`);
    const child = this.#spawn(node, program, args, ['ignore', 'log', 'log'], options);
    this.#noteLaunch(node, child);
    this.#stopSignals.set(node, options.stopSignal);
    child.on('error', ({ message }) => this.#noteEnd(node, child, `could not be started (${message})`));
    // Before the guard kills the rest of the group, which shows that the server has daemonized.
    child.prependListener('exit', () => this.#noteEnd(node, child, endOf(child)));
  }

  /**
   * Launches one of the programs of a node that has no server, with pipes for its input and output. Its errors go to
   * the node's log. Any exit code but 0 counts as the end of a server.
   */
  launch(node: string, program: string, args: readonly string[] = [], options: LaunchOptions = {}): PipedProcess {
    const child = this.#spawn(node, program, args, ['pipe', 'pipe', 'log'], options);
    if (!isPiped(child)) throw new Error(`${program} could not be started`);
    if (options.mayFail) return child;
    this.#noteLaunch(node, child);
    return child.prependListener('exit', () => {
      if (child.exitCode !== 0 && !options.isExcused?.()) this.#noteEnd(node, child, endOf(child));
      else if (this.#servers.get(node) === child) this.#servers.delete(node);
    });
  }

  /** Runs a command, and gives its standard output. Rejects with its last lines unless the exit code is 0. */
  async run(program: string, args: readonly string[] = [], options: RunOptions = {}): Promise<string> {
    const child = this.#spawn(options.node ?? 'commands', program, args, ['ignore', 'pipe', 'pipe'], options);
    const { stdout, stderr } = child;
    const ending = Promise.all([
      stdout ? wholeOutput(stdout) : '',
      stderr ? endOfOutput(stderr) : '',
      once(child, 'exit'),
    ]);
    const [output, errors] = await ending.catch(async (error: unknown) => {
      if (!(error instanceof EndlessOutput)) throw error;
      await this.#kernel.kill([child]);
      throw new Error(`${program} ${error.message}`);
    });
    options.onErrors?.(errors);
    if (child.exitCode !== 0) throw new Error(`${program} ${endOf(child)}${lastLines(errors || output)}`);
    return output;
  }

  /** All that the server of a node has printed, over all its starts. */
  log(node: string): string {
    return this.#kernel.wholeLog(`${this.#pathOf(node)}.log`);
  }

  async logs(): Promise<readonly ProgramLog[]> {
    const textOf = (name: string): string => this.#kernel.tailOfLog(`${this.#pathOf(name)}.log`);
    return [...this.#launches.keys()].map((name) => ({ name, text: textOf(name) }));
  }

  crashes(): readonly string[] {
    return [...this.#crashes.values()];
  }

  exits(): readonly Exit[] {
    return [...this.#crashes].map(([node, text]) => ({ node, text }));
  }

  commands(): readonly Command[] {
    // The output of a server goes to its log, and not to a pipe.
    return [...this.#running.keys()].flatMap((child) =>
      child.stdout ? { kill: () => this.#kernel.kill([child]) } : [],
    );
  }

  launches(): readonly Launch[] {
    return [...this.#launches.values()];
  }

  /** Kills a node with SIGKILL, also a frozen one, and waits until it has ended. */
  readonly stop = async (node: string): Promise<void> => {
    this.#servers.delete(node);
    await this.#kernel.kill(this.#childrenOf(node));
  };

  /** Sends the server of a node its `stopSignal`, and says whether it has ended in time. What is left is then killed. */
  async terminate(node: string, timeoutMs: number): Promise<boolean> {
    const server = this.#servers.get(node);
    if (server?.pid === undefined) return false;
    this.#servers.delete(node);
    const hasEnded = await this.#kernel.askToEnd(server, this.#stopSignals.get(node) ?? 'SIGTERM', timeoutMs);
    await this.stop(node);
    return hasEnded;
  }

  /** Suspends a node or lets it continue. Its connections stay open. */
  readonly freeze = (node: string, on: boolean): Promise<void> => this.#kernel.freeze(this.#childrenOf(node), on);

  /** Stops a node and removes its folder. */
  readonly wipe = async (node: string): Promise<void> => {
    await this.stop(node);
    await (this.#host?.wipe(node) ?? rm(this.#pathOf(node), removal));
  };

  /** Kills all nodes and removes the scratch folder. */
  readonly close = (): Promise<void> => {
    this.#closed ??= Promise.all([...new Set(this.#running.values())].map(this.stop))
      .then(() => this.#host?.release(this))
      .finally(() => this.#kernel.close());
    return this.#closed;
  };

  /**
   * Lets no program of the node begin until the result is disposed of.
   * @internal
   */
  switchOff(node: string): Disposable {
    this.#withoutPower.add(node);
    return { [Symbol.dispose]: () => void this.#withoutPower.delete(node) };
  }

  #pathOf(node: string): string {
    if (!/^\w[\w.:@-]*$/.test(node)) throw new Error(`${JSON.stringify(node)} cannot name the folder of a node`);
    return join(this.root, node);
  }

  #spawn(
    node: string,
    program: string,
    args: readonly string[],
    streams: Spawn['streams'],
    options: ProgramOptions,
  ): ChildProcess {
    if (this.#withoutPower.has(node)) throw new Error(`${node} has no power`);
    const cwd = this.folder(node);
    const { PATH, LD_LIBRARY_PATH, JAVA_HOME, LANG } = process.env;
    const env = { PATH, LD_LIBRARY_PATH, JAVA_HOME, LANG, HOME: cwd, TMPDIR: cwd, ...options.env };
    noteSecrets(env ?? {}, args);
    const user = options.unprivileged && this.#kernel.isRoot ? this.#giveToNobody(cwd) : undefined;
    const spawn = (launching: Launching = {}): ChildProcess =>
      this.#kernel.spawn({ ...launching, node, program, args, cwd, env, streams, log: `${cwd}.log`, user });
    const launched = {
      name: program,
      args,
      env: options.env ?? {},
      isServer: streams[1] !== 'pipe',
      isUnprivileged: options.unprivileged === true,
    };
    const child = this.#host?.launch(node, launched, spawn) ?? spawn();
    if (child.pid !== undefined) this.#running.set(child, node);
    return child.on('exit', () => this.#running.delete(child));
  }

  #giveToNobody(folder: string): number {
    chmodSync(this.root, 0o711);
    chownTree(folder);
    return NOBODY;
  }

  #childrenOf(node: string): readonly ChildProcess[] {
    return [...this.#running].filter(([, owner]) => owner === node).map(([child]) => child);
  }

  #noteLaunch(node: string, child: ChildProcess): void {
    const isDown = (): boolean => this.#launches.get(node) === launch && this.#crashes.has(node);
    const launch = { isNew: true, hasFailed: () => isDown() && (child.exitCode !== 0 || this.#daemons.has(child)) };
    for (const earlier of this.#launches.values()) earlier.isNew = false;
    this.#launches.set(node, launch);
    this.#servers.set(node, child);
    this.#crashes.delete(node);
    setImmediate(() => {
      launch.isNew = false;
    });
  }

  #noteEnd(node: string, child: ChildProcess, how: string): void {
    if (this.#servers.get(node) !== child) return;
    this.#servers.delete(node);
    const folder = this.#pathOf(node);
    if (child.exitCode === 0 && this.#kernel.killDaemons(folder, child)) this.#daemons.add(child);
    const cause = this.#daemons.has(child) ? DAEMONIZED : how;
    this.#crashes.set(node, `${node} ${cause}${lastLines(this.#kernel.tailOfLog(`${folder}.log`))}`);
  }
}

const isPiped = (child: ChildProcess): child is PipedProcess => Boolean(child.stdin && child.stdout);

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

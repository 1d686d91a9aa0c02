/** Runs the Node.js programs of `Processes` within the world of the driver that starts them. */

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, realpathSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { type SimulatedProcess, unsimulated } from '../../../../adapters/simulator/process.ts';
import { installPrograms } from '../../../../adapters/simulator/programs/install.ts';
import { locate } from '../guard.ts';
import type { Kernel, Spawn } from '../kernel.ts';
import { isRunning, LONGEST_TAIL } from '../output.ts';
import { SimulatedChild } from './child.ts';

/** A simulated hour of a talkative server must not fill the memory. */
const LONGEST_LOG = 20_000_000;
const LONGEST_SCRIPT_BYTES = 50_000_000;

export class SimulatedKernel implements Kernel {
  readonly isRoot = false;
  readonly #parent: SimulatedProcess;
  readonly #logs = new Map<string, string>();
  readonly #cut = new Set<string>();

  constructor(parent: SimulatedProcess) {
    installPrograms();
    this.#parent = parent;
  }

  spawn(spawn: Spawn): ChildProcess {
    const first = nodeArgumentsFor(spawn) ?? this.#parent.refuse(`${basename(spawn.program)}, which is not Node.js,`);
    // Drivers without types also pass numbers.
    const args = [...first, ...spawn.args.map(String)];
    return new SimulatedChild(this.#parent, spawn, args, (chunk) => this.#append(spawn.log, chunk));
  }

  /** The programs are dead before this first waits, so that a fault can kill between two operations of a program. */
  async kill(children: readonly ChildProcess[]): Promise<void> {
    const exits = children.filter(isRunning).map((child) => once(child, 'exit'));
    for (const child of children) child.kill('SIGKILL');
    await Promise.all(exits);
  }

  async freeze(children: readonly ChildProcess[], on: boolean): Promise<void> {
    for (const child of children) child.kill(on ? 'SIGSTOP' : 'SIGCONT');
  }

  askToEnd(server: ChildProcess, signal: NodeJS.Signals, timeoutMs: number): Promise<boolean> {
    const { promise, resolve } = Promise.withResolvers<boolean>();
    const deadline = this.#parent.schedule(timeoutMs, () => resolve(false));
    server.once('exit', () => resolve(true)).kill(signal);
    return promise.finally(() => deadline.cancel());
  }

  killDaemons(): boolean {
    return false;
  }

  wholeLog(file: string): string {
    if (!this.#cut.has(file)) return this.#logs.get(file) ?? '';
    throw new Error(`${file} has more than the ${LONGEST_LOG / 1e6} MB that a simulation keeps; lower the log level`);
  }

  tailOfLog(file: string): string {
    const log = this.#logs.get(file) ?? '';
    if (log.length <= LONGEST_TAIL) return log;
    const tail = log.slice(-LONGEST_TAIL);
    return tail.slice(tail.trimEnd().indexOf('\n') + 1);
  }

  /** The scratch folder ends with the world. */
  async close(): Promise<void> {}

  #append(file: string, chunk: string | Buffer): void {
    this.#logs.set(file, `${this.#logs.get(file) ?? ''}${chunk}`);
    if ((this.#logs.get(file)?.length ?? 0) <= LONGEST_LOG) return;
    this.#logs.set(file, this.tailOfLog(file));
    this.#cut.add(file);
  }
}

const scripts = new Map<string, readonly string[] | undefined>();

/**
 * What `node` gets before the program's own arguments, or undefined if the program is not Node.js.
 *
 * @throws Error if the program is not installed.
 */
function nodeArgumentsFor({ program, env }: Spawn): readonly string[] | undefined {
  if (program === process.execPath || /^node(js)?$/.test(basename(program))) return [];
  if (basename(program) === 'tsx') return ['--import', 'tsx'];
  // They would only start a child process.
  if (/^(npm|npx|pnpm|yarn)$/.test(basename(program))) return undefined;
  const file = locate(program, env.PATH);
  if (!scripts.has(file))
    scripts.set(
      file,
      unsimulated(() => argumentsOfScript(file)),
    );
  return scripts.get(file);
}

/** The command of a package is a script whose first line names `node`. */
function argumentsOfScript(file: string): readonly string[] | undefined {
  if ((statSync(file, { throwIfNoEntry: false })?.size ?? Infinity) > LONGEST_SCRIPT_BYTES) return undefined;
  const [, name, options = ''] = /^#!.*?\b(node|tsx)\b(.*)/.exec(readFileSync(file, 'latin1')) ?? [];
  if (name === undefined) return undefined;
  return [...(name === 'tsx' ? ['--import', 'tsx'] : []), ...(options.match(/\S+/g) ?? []), realpathSync(file)];
}

/** A simulated program as its parent sees it. */

import type { ChildProcess } from 'node:child_process';
import { EventEmitter } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { currentContext, type SimulatedProcess } from '../../../../adapters/simulator/process.ts';
import type { Ending } from '../../../../adapters/simulator/programs/processObject.ts';
import { Program, signalNamed } from '../../../../adapters/simulator/programs/program.ts';
import type { Spawn } from '../kernel.ts';
import { jitiDialect } from './dialect.ts';

export class SimulatedChild extends EventEmitter implements ChildProcess {
  readonly stdin: Writable | null;
  readonly stdout: Readable | null;
  readonly stderr: Readable | null;
  readonly stdio: ChildProcess['stdio'];
  readonly connected = false;
  readonly pid: number;
  readonly spawnfile: string;
  readonly spawnargs: string[];
  exitCode: number | null = null;
  signalCode: NodeJS.Signals | null = null;
  killed = false;
  readonly #parent: SimulatedProcess;
  readonly #context = currentContext();
  readonly #program: Program;

  /** @param args those of `node`. */
  constructor(parent: SimulatedProcess, spawn: Spawn, args: readonly string[], log: (chunk: string | Buffer) => void) {
    super();
    const { node, machine = node, cwd, env, streams } = spawn;
    const pipeFor = (name: string): Readable | null => (name === 'pipe' ? new Readable({ read() {} }) : null);
    this.#parent = parent;
    this.stdin = streams[0] === 'pipe' ? this.#input() : null;
    this.stdout = pipeFor(streams[1]);
    this.stderr = pipeFor(streams[2]);
    this.stdio = [this.stdin, this.stdout, this.stderr, undefined, undefined];
    this.spawnfile = spawn.program;
    this.spawnargs = [spawn.program, ...spawn.args];
    this.#program = new Program(parent.world, {
      node: machine,
      args,
      cwd,
      env,
      hasInput: this.stdin !== null,
      dialect: jitiDialect,
      onOutput: (fd, chunk) => {
        const pipe = fd === 1 ? this.stdout : this.stderr;
        if (pipe === null) return log(chunk);
        const copy = Buffer.from(chunk);
        this.#inParent(() => pipe.push(copy));
      },
      onEnd: (ending) => this.#inParent(() => this.#noteEnd(ending)),
    });
    this.pid = this.#program.pid;
  }

  kill(signal: NodeJS.Signals | number = 'SIGTERM'): boolean {
    if (!this.#program.simulated.isAlive) return false;
    if (signal !== 0) this.#program.signal(signalNamed(signal));
    this.killed ||= signal !== 0;
    return true;
  }

  [Symbol.dispose](): void {
    this.kill();
  }

  send(): never {
    throw new Error('the program has no channel for messages');
  }

  disconnect(): void {}
  ref(): void {}
  unref(): void {}

  #input(): Writable {
    return new Writable({
      write: (chunk: Buffer, _, done) => {
        this.#program.send(Buffer.from(chunk));
        done();
      },
      final: (done) => {
        this.#program.send(null);
        done();
      },
    });
  }

  #inParent(work: () => void): void {
    this.#parent.schedule(0, work, { context: this.#context });
  }

  #noteEnd(ending: Ending): void {
    if ('code' in ending) this.exitCode = ending.code;
    else this.signalCode = ending.signal;
    this.stdin?.destroy();
    for (const pipe of [this.stdout, this.stderr]) pipe?.push(null);
    this.emit('exit', this.exitCode, this.signalCode);
    this.#inParent(() => this.emit('close', this.exitCode, this.signalCode));
  }
}

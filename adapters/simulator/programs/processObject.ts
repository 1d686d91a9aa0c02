/** The `process` of a program. What is not set here, such as `nextTick` and `versions`, it inherits from the real one. */
import { EventEmitter } from 'node:events';
import { statSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { resolve } from 'node:path';
import realProcess from 'node:process';
import { Readable, Writable } from 'node:stream';
import type { SimulatedProcess } from '../process.ts';
import type { Loader } from './modules/loader.ts';
import { codedError } from './modules/sources.ts';

export type Ending = { readonly code: number } | { readonly signal: NodeJS.Signals };

/** What `process` needs of its program. */
export interface RunningProgram {
  readonly simulated: SimulatedProcess;
  readonly options: { readonly cwd: string; readonly env: Readonly<Record<string, unknown>> };
  readonly pid: number;
  readonly loader: Loader;
  openInput(): Readable | undefined;
  print(fd: 1 | 2, chunk: string | Buffer): void;
  kill(pid: number, signal: string | number): true;
  exit(code?: unknown): never;
  halt(ending: Ending): never;
}

export interface ProcessObject extends EventEmitter {
  exitCode: unknown;
  readonly argv: string[];
  readonly execArgv: string[];
  readonly env: Record<string, string | undefined>;
  readonly stdout: Writable;
  readonly stderr: Writable;
  cwd(): string;
}

/** What the real machine would answer differs from run to run. */
const MB = 2 ** 20;
const MEMORY = { rss: 64 * MB, heapTotal: 32 * MB, heapUsed: 16 * MB, external: 2 * MB, arrayBuffers: MB };

const inherited = Object.create(realProcess, {
  ...Object.getOwnPropertyDescriptors(EventEmitter.prototype),
  ...Object.getOwnPropertyDescriptors({
    // The kit's own process may have a channel to its parent.
    send: undefined,
    channel: undefined,
    connected: undefined,
    disconnect: undefined,
    ppid: 1,
    title: 'node',
    argv0: 'node',
    exitCode: undefined,
    memoryUsage: Object.assign(() => ({ ...MEMORY }), { rss: () => MEMORY.rss }),
    cpuUsage: () => ({ user: 0, system: 0 }),
    getActiveResourcesInfo: () => [],
    setSourceMapsEnabled: () => {},
    setuid: () => {},
    setgid: () => {},
    setgroups: () => {},
  }),
});

export function processObjectOf(program: RunningProgram, argv: string[], execArgv: string[]): ProcessObject {
  const { simulated, options } = program;
  let { cwd } = options;
  let stdin: Readable | undefined;
  let stdout: Writable | undefined;
  let stderr: Writable | undefined;
  const own = {
    _events: Object.create(null),
    _eventsCount: 0,
    argv,
    execArgv,
    pid: program.pid,
    env: environmentOf(options.env),
    cwd: () => cwd,
    chdir(folder: string): void {
      const path = resolve(cwd, folder);
      if (!statSync(path).isDirectory()) throw codedError('ENOTDIR', `ENOTDIR: not a directory, chdir '${folder}'`);
      cwd = path;
    },
    get stdin(): Readable {
      stdin ??= Object.assign(program.openInput() ?? Readable.from([]), { fd: 0 });
      return stdin;
    },
    get stdout(): Writable {
      stdout ??= outputOf(program, 1);
      return stdout;
    },
    get stderr(): Writable {
      stderr ??= outputOf(program, 2);
      return stderr;
    },
    exit: (code?: unknown) => program.exit(code),
    reallyExit: (code?: unknown) => program.halt({ code: Number(code ?? 0) }),
    abort: () => program.halt({ signal: 'SIGABRT' }),
    kill: (pid: number, signal: string | number = 'SIGTERM') => program.kill(Number(pid), signal),
    execve: () => simulated.refuse('process.execve'),
    getBuiltinModule: (name: string) =>
      isBuiltin(name) ? program.loader.builtin(name.replace(/^(node:)?/, 'node:')) : undefined,
    emitWarning(warning: string | Error, type?: unknown): void {
      const name = typeof type === 'string' ? type : (Object(type).type ?? 'Warning');
      const error = typeof warning === 'string' ? Object.assign(new Error(warning), { name }) : warning;
      program.print(2, `(node:${program.pid}) ${error.name}: ${error.message}\n`);
      realProcess.nextTick(() => object.emit('warning', error));
    },
    setUncaughtExceptionCaptureCallback: () => simulated.refuse('process.setUncaughtExceptionCaptureCallback'),
  };
  const object: ProcessObject = Object.setPrototypeOf(own, inherited);
  return object;
}

/** As in Node.js, whatever is assigned to a variable becomes a string. */
function environmentOf(given: Readonly<Record<string, unknown>>): Record<string, string | undefined> {
  const set = Object.entries(given).flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]));
  return new Proxy(Object.fromEntries(set), { set: (env, name, value) => Reflect.set(env, name, String(value)) });
}

/** Writes are synchronous, as they are to a file. So nothing is lost at an exit. */
function outputOf(program: RunningProgram, fd: 1 | 2): Writable {
  const stream = new Writable({
    decodeStrings: false,
    write(chunk: string | Buffer, encoding, done) {
      program.print(fd, typeof chunk === 'string' && encoding !== 'utf8' ? Buffer.from(chunk, encoding) : chunk);
      done();
    },
  });
  return Object.assign(stream, { fd });
}

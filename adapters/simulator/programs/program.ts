/** One run of `node ARGUMENTS` within a world: how it starts, what it does with errors and signals, and how it ends. */
import { Console } from 'node:console';
import { existsSync, readFileSync } from 'node:fs';
import { constants } from 'node:os';
import { basename, join, resolve } from 'node:path';
import realProcess from 'node:process';
import { Readable } from 'node:stream';
import { pathToFileURL } from 'node:url';
import { inspect, parseEnv } from 'node:util';
import { currentProcess, SimulatedProcess, type UncaughtOrigin } from '../process.ts';
import { currentPlaces } from '../trace.ts';
import type { World } from '../world.ts';
import { builtinFor } from './builtins.ts';
import { type CommandLine, parseCommandLine } from './commandLine.ts';
import { giveGlobals } from './globals.ts';
import { Loader } from './modules/loader.ts';
import type { Dialect } from './modules/resolve.ts';
import { codedError } from './modules/sources.ts';
import { keepPatchesOf } from './patches.ts';
import { type Ending, type ProcessObject, processObjectOf } from './processObject.ts';
import { confine } from './refusals.ts';
import { placesIn, withoutOwnFrames } from './stacks.ts';

export interface ProgramOptions {
  /** The name of the world's node on which it runs. */
  readonly node: string;
  /** The arguments of `node`. */
  readonly args: readonly string[];
  readonly cwd: string;
  readonly env: Readonly<Record<string, unknown>>;
  /** Whether `send` will give it input. Otherwise its input is empty. */
  readonly hasInput?: boolean;
  /** Reads the program if it asks for tsx. */
  readonly dialect?: Dialect;
  onOutput(fd: 1 | 2, chunk: string | Buffer): void;
  /** Called outside any process. */
  onEnd(ending: Ending): void;
}

/** Unwinds the stack of a program that has ended, since `process.exit` must not return. */
class Exited extends Error {}

/** Node.js takes longer to start, during which a driver would only try in vain to connect. */
const LONGEST_START_MS = 10;
const FIRST_PID = 1000;
const UNSETTLED_AWAIT = 13;
/** The signals that leave a process alone unless it listens for them. */
const HARMLESS = ['SIGCHLD', 'SIGCONT', 'SIGPIPE', 'SIGURG', 'SIGUSR1', 'SIGWINCH', 'SIGXFSZ'];

const programs = new WeakMap<SimulatedProcess, Program>();
const ofWorlds = new WeakMap<World, { started: number; readonly running: Map<number, Program> }>();

/** The program that this process runs. The client and adapters have none. */
export function programOf(process: SimulatedProcess): Program | undefined {
  return programs.get(process);
}

/** @throws Error as `process.kill` does, if no such program runs. A negative id is that of a program's own group. */
export function programWithId(world: World, pid: number): Program {
  const program = ofWorlds.get(world)?.running.get(Math.abs(pid));
  if (program !== undefined) return program;
  throw Object.assign(codedError('ESRCH', 'kill ESRCH'), { errno: -3, syscall: 'kill' });
}

export class Program {
  readonly options: ProgramOptions;
  readonly simulated: SimulatedProcess;
  readonly pid: number;
  readonly process: ProcessObject;
  readonly loader: Loader;
  readonly #line: CommandLine;
  #console: Console | undefined;
  #ending: Ending = { signal: 'SIGKILL' };
  #isExiting = false;
  #isLoading = false;
  #hasWarnedOfExit = false;
  #input: Readable | undefined;
  /** What was sent before the program looked at its input. Null is the end. */
  readonly #unread: (Buffer | null)[] = [];

  /** `installPrograms` must have been called. */
  constructor(world: World, options: ProgramOptions) {
    this.options = options;
    this.simulated = new SimulatedProcess(world, options.node);
    const table = ofWorlds.get(world) ?? { started: 0, running: new Map<number, Program>() };
    this.pid = FIRST_PID + table.started;
    table.started += 1;
    table.running.set(this.pid, this);
    ofWorlds.set(world, table);
    programs.set(this.simulated, this);
    confine(this.simulated);
    keepPatchesOf(this.simulated);

    this.#line = parseCommandLine(options.args, String(options.env.NODE_OPTIONS ?? ''));
    const { script, args, execArgv, usesTsx } = this.#line;
    const argv = [realProcess.execPath, ...(script === undefined ? [] : [resolve(options.cwd, script)]), ...args];
    this.process = processObjectOf(this, argv, [...execArgv]);
    this.loader = new Loader(this.simulated, {
      dialect: usesTsx ? options.dialect : undefined,
      adapt: (url, real) => builtinFor(this, url, real),
    });
    const globals = { process: this.process };
    const get = (): Console => this.console;
    const set = (value: unknown): unknown => Object.defineProperty(globals, 'console', { value, writable: true });
    giveGlobals(this.simulated, Object.defineProperty(globals, 'console', { get, set, configurable: true }));

    this.simulated.onUncaught = (error, origin) => this.#onUncaught(error, origin);
    this.simulated.onIdle = () => this.#onIdle();
    this.simulated.onEnd(() => {
      table.running.delete(this.pid);
      options.onEnd(this.#ending);
    });
    this.simulated.schedule(1 + world.draws('starts').fraction() * LONGEST_START_MS, () => this.#start());
  }

  get console(): Console {
    const { stdout, stderr } = this.process;
    this.#console ??= Object.assign(new Console({ stdout, stderr, ignoreErrors: false, colorMode: false }), {
      Console,
    });
    return this.#console;
  }

  print(fd: 1 | 2, chunk: string | Buffer): void {
    if (this.simulated.isAlive) this.options.onOutput(fd, chunk);
  }

  /** Gives the program input, or with null the end of it. */
  send(chunk: Buffer | null): void {
    const arrive = (): unknown => (this.#input === undefined ? this.#unread.push(chunk) : this.#input.push(chunk));
    this.simulated.schedule(0, arrive, { isReferenced: this.#input !== undefined });
  }

  /** The stream of `process.stdin`, if there is input. It keeps the program alive while that waits for more. */
  openInput(): Readable | undefined {
    if (!this.options.hasInput) return undefined;
    let isHolding = false;
    const hold = (isWanted: boolean): void => {
      if (isWanted && !isHolding) this.simulated.ref();
      if (!isWanted && isHolding) this.simulated.unref();
      isHolding = isWanted;
    };
    const input = new Readable({ read: () => hold(true) });
    input.on('resume', () => hold(!input.destroyed && !input.isPaused()));
    for (const event of ['pause', 'close']) input.on(event, () => hold(false));
    for (const chunk of this.#unread.splice(0)) input.push(chunk);
    this.#input = Object.assign(input, { ref: () => hold(true), unref: () => hold(false) });
    return input;
  }

  /** Does what the kernel does with a signal. SIGKILL takes effect at once, even in the middle of the program's own code. */
  signal(signal: NodeJS.Signals): void {
    const { simulated } = this;
    if (!simulated.isAlive) return;
    if (signal === 'SIGKILL') {
      this.#end({ signal });
      return;
    }
    simulated.world.trace?.record({ node: simulated.node.name, kind: 'signal', text: signal });
    if (signal === 'SIGSTOP') simulated.freeze();
    if (signal === 'SIGCONT') simulated.thaw();
    if (signal === 'SIGSTOP') return;
    simulated.schedule(0, () => {
      const isHandled = this.process.emit(signal, signal, constants.signals[signal]);
      if (!isHandled && !HARMLESS.includes(signal)) this.#end({ signal });
    });
  }

  /** `process.kill`, which reaches only the programs of this world. */
  kill(pid: number, signal: string | number): true {
    const target = pid === 0 ? this : programWithId(this.simulated.world, pid);
    if (signal === 0 || !this.simulated.isAlive) return true;
    const name = signalNamed(signal);
    const isFatal = !HARMLESS.includes(name) && name !== 'SIGSTOP' && this.process.listenerCount(name) === 0;
    if (target === this && (isFatal || name === 'SIGKILL')) this.halt({ signal: name });
    target.signal(name);
    return true;
  }

  /** `process.exit`. */
  exit(code?: unknown): never {
    if (code !== undefined) this.process.exitCode = code;
    this.#finish(0);
    throw new Exited('the simulated process has ended');
  }

  /** Ends the program from within, without its listeners for `exit`. */
  halt(ending: Ending): never {
    this.#end(ending);
    throw new Exited('the simulated process has ended');
  }

  #start(): void {
    const { simulated } = this;
    const { script, code, requires, imports, unsupported } = this.#line;
    if (unsupported !== undefined) simulated.refuse(`node ${unsupported}`);
    if (script === undefined && code === undefined) simulated.refuse('node without a script');
    simulated.world.trace?.record({ node: simulated.node.name, kind: 'start', text: basename(script ?? '[eval]') });
    this.#readEnvFiles();
    const here = pathToFileURL(join(this.options.cwd, '[preload]')).href;
    for (const specifier of requires) this.loader.createRequire(here)(specifier);
    const preload = async (): Promise<unknown> => {
      for (const specifier of imports) await this.loader.import(specifier, here);
      return this.#runMain();
    };
    const loading = imports.length > 0 ? preload() : this.#runMain();
    if (loading === undefined) return;
    this.#isLoading = true;
    void loading
      .catch((error: unknown) => simulated.raise(error, 'uncaughtException'))
      .then(() => {
        this.#isLoading = false;
      });
  }

  #runMain(): Promise<unknown> | undefined {
    const { script, code = '', inputType } = this.#line;
    const { cwd } = this.options;
    return script === undefined ? this.loader.runText(code, inputType, cwd) : this.loader.runMain(resolve(cwd, script));
  }

  #readEnvFiles(): void {
    const named = this.#line.envFiles.map((file) => ({ ...file, path: resolve(this.options.cwd, file.path) }));
    const files = named.filter(({ path, isOptional }) => !isOptional || existsSync(path));
    // A later file overrules an earlier one, and the environment overrules both.
    for (const { path } of files.toReversed())
      for (const [name, value] of Object.entries(parseEnv(readFileSync(path, 'utf8'))))
        this.process.env[name] ??= value;
  }

  #onIdle(): void {
    if (this.#hasWarnedOfExit || this.process.listenerCount('beforeExit') === 0) {
      this.#finish(this.#isLoading ? UNSETTLED_AWAIT : 0);
      return;
    }
    this.process.emit('beforeExit', Number(this.process.exitCode ?? 0));
    // A listener may begin new work, also from a promise. The program then goes on, and is warned again later.
    this.simulated.world.whenSettled(() => {
      this.#hasWarnedOfExit = this.simulated.isIdle;
      if (this.#hasWarnedOfExit) this.simulated.deliver(() => this.#onIdle());
    });
  }

  #onUncaught(error: unknown, origin: UncaughtOrigin): void {
    if (Object(error).code === 'ERR_VM_DYNAMIC_IMPORT_CALLBACK_MISSING')
      this.simulated.refuse('import() in code that eval or Function has made');
    let fatal = { error, code: 1 };
    try {
      if (origin === 'unhandledRejection') {
        const promise = Promise.reject(error);
        promise.catch(() => {});
        if (this.process.emit('unhandledRejection', error, promise) || !this.#line.diesOfRejections) return;
      }
      this.process.emit('uncaughtExceptionMonitor', error, origin);
      if (!this.#isExiting && this.process.emit('uncaughtException', error, origin)) return;
    } catch (second) {
      fatal = { error: second, code: 7 };
    }
    this.print(2, `${withoutOwnFrames(inspect(fatal.error))}\n\nNode.js ${realProcess.version}\n`);
    if (fatal.code !== 1) this.#end(fatal, fatal.error);
    this.process.exitCode = 1;
    this.#finish(1, fatal.error);
  }

  /** Runs the listeners for `exit`, which may still change the code, and ends the program. */
  #finish(defaultCode: number, cause?: unknown): void {
    const code = (): number => Number(this.process.exitCode ?? defaultCode);
    if (!this.#isExiting && this.simulated.isAlive) {
      this.#isExiting = true;
      this.process.emit('exit', code());
    }
    this.#end({ code: code() & 0xff }, cause);
  }

  #end(ending: Ending, cause?: unknown): void {
    const { simulated } = this;
    if (!simulated.isAlive) return;
    this.#ending = 'code' in ending ? { code: ending.code } : ending;
    simulated.world.trace?.record({
      node: simulated.node.name,
      kind: 'exit',
      text:
        ('code' in ending ? `exit code ${ending.code}` : ending.signal) + (cause instanceof Error ? `: ${cause}` : ''),
      places: cause instanceof Error ? placesIn(cause) : currentProcess() === simulated ? currentPlaces() : [],
    });
    simulated.end();
  }
}

/** @throws TypeError as Node.js does, if there is no such signal. */
export function signalNamed(signal: string | number): NodeJS.Signals {
  const [name] = Object.entries(constants.signals).find((entry) => entry.includes(signal)) ?? [];
  if (isSignal(name)) return name;
  throw codedError('ERR_UNKNOWN_SIGNAL', `Unknown signal: ${signal}`, TypeError);
}

function isSignal(name: string | undefined): name is NodeJS.Signals {
  return name !== undefined && name in constants.signals;
}

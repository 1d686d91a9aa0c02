/** Refuses what would run beside the simulation: child processes, threads and addons. Flags of V8 would change the user's process. */
import childProcess from 'node:child_process';
import cluster from 'node:cluster';
import { basename } from 'node:path';
import v8 from 'node:v8';
import workerThreads from 'node:worker_threads';
import { intercept } from '../intercept.ts';
import { currentProcess, type SimulatedProcess } from '../process.ts';

/** An adapter with `fakeTimers` is a simulated process too, and may use all of these. */
const confined = new WeakSet<SimulatedProcess>();

export function confine(process: SimulatedProcess): void {
  confined.add(process);
}

export function isConfined(process: SimulatedProcess): boolean {
  return confined.has(process);
}

export function interceptEscapes(): void {
  const refuse = (owner: object, name: string, what: (args: unknown[]) => string): void =>
    intercept(owner, name, (process, args, real, self) =>
      confined.has(process) ? process.refuse(what(args)) : real.apply(self, args),
    );
  for (const name of ['spawnSync', 'execSync', 'execFileSync', 'fork'])
    refuse(childProcess, name, ([command]) => `the child process ${programIn(command)}`);
  // Every asynchronous way leads here, also that of `promisify(exec)`.
  refuse(childProcess.ChildProcess.prototype, 'spawn', ([options]) => {
    const { file, args }: { file?: string; args?: string[] } = Object(options);
    return `the child process ${programIn(args?.[1] === '-c' ? args[2] : file)}`;
  });
  if (cluster.isPrimary) refuse(cluster, 'fork', () => 'a worker of node:cluster');
  refuse(v8, 'setFlagsFromString', () => 'v8.setFlagsFromString');
  refuse(process, 'dlopen', ([, file]) => `the addon ${basename(String(file))}`);
  workerThreads.Worker = new Proxy(workerThreads.Worker, {
    construct(real, args, target) {
      const process = currentProcess();
      if (process === undefined || !confined.has(process)) return Reflect.construct(real, args, target);
      return process.refuse(args[1]?.eval ? 'a worker thread' : `the worker thread ${basename(String(args[0]))}`);
    },
  });
}

/** Only the first word, since the arguments may hold secrets. */
function programIn(command: unknown): string {
  const words = String(command).trim().split(/\s+/);
  return basename(words.find((word) => !word.includes('=')) ?? '');
}

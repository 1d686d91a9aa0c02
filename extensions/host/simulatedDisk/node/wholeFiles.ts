/**
 * Simulates the asynchronous `readFile` and `writeFile`. Node.js hands them to native jobs, which hide their arguments. So
 * Node.js still checks each call, but the job that it then runs takes the arguments from here.
 */

import fs from 'node:fs';
import type { Builtin } from '../../../../adapters/simulator/intercept.ts';
import { currentPlaces } from '../../../../adapters/simulator/trace.ts';
import type { Caller } from '../calls/caller.ts';
import { close, readRest, writeAll } from '../calls/contents.ts';
import { naming, unlessFailing } from '../errors.ts';
import type { JobClass } from './binding.ts';
import { interceptFiles, submit } from './callers.ts';
import { argumentsOfJob, watchConstruction } from './jobs.ts';
import { bytesOf } from './methods.ts';

type Job = JobClass['prototype'];

interface Options {
  readonly flag?: unknown;
  readonly mode?: unknown;
  readonly encoding?: BufferEncoding | null;
  readonly buffer?: unknown;
}

const optionsOf = (given: unknown): Options =>
  typeof given === 'string' && Buffer.isEncoding(given) ? { encoding: given } : { ...Object(given) };

/** The arguments of the call that Node.js is checking right now. */
let checked: readonly unknown[] | undefined;

function withArguments(args: readonly unknown[], call: () => unknown): unknown {
  checked = args;
  try {
    return call();
  } finally {
    checked = undefined;
  }
}

function argumentsOf({ process }: Caller, name: string): readonly unknown[] {
  return checked ?? process.refuse(`a copy of fs.${name} that was taken before the simulation began`);
}

function argumentsOfRead(caller: Caller): readonly unknown[] {
  const [path, options] = argumentsOf(caller, 'readFile');
  return [path, optionsOf(options).flag ?? 'r'];
}

function argumentsOfWrite(caller: Caller): readonly unknown[] {
  const [path, data, options] = argumentsOf(caller, 'writeFile');
  const { flag, mode, encoding } = optionsOf(options);
  return [path, flag || 'w', mode, typeof data === 'string' ? Buffer.from(data, encoding || 'utf8') : data];
}

/** Packages such as graceful-fs replace the members of `fs`, and must not see the calls that are made here. */
const { open, readFileSync } = fs;

/** Others can see the file, or a crash can come, between its opening and the use of its data. */
function runJob(caller: Caller, job: Job, opening: readonly unknown[], data?: Uint8Array): void {
  const places = data && caller.process.world.trace ? currentPlaces() : undefined;
  const use = (fd: number): Buffer | undefined => {
    try {
      if (data === undefined) return naming(['read'], () => readRest(caller, fd));
      naming(['write'], () => writeAll(caller, fd, data));
      return undefined;
    } finally {
      unlessFailing(() => close(caller, fd));
    }
  };
  const done = (error: unknown, read?: Buffer): void => (read ? job.ondone(null, read, -1) : job.ondone(error));
  const opened = (error: unknown, fd: number): void => {
    if (error) done(error);
    else submit(caller, { file: fd, access: data ? 'write' : 'read', run: () => use(fd) }, done, places);
  };
  Reflect.apply(open, fs, [...opening, opened]);
}

/** With a descriptor or a buffer, Node.js reads through copies of the real methods, which it may have taken long ago. */
function readFile(caller: Caller, args: readonly unknown[], real: Builtin): unknown {
  const [file, options, callback = options] = args;
  const isPlain = typeof file !== 'number' && optionsOf(options).buffer === undefined;
  if (isPlain || typeof callback !== 'function') return withArguments(args, () => real(...args));
  const run = (): unknown => Reflect.apply(readFileSync, fs, [file, options]);
  return submit(caller, { file, access: 'read', run }, (...outcome) => callback(...outcome));
}

export function interceptWholeFiles(binding: { ReadFileJob?: JobClass; WriteFileJob?: JobClass }): void {
  interceptFiles(fs, 'readFile', readFile);
  interceptFiles(fs, 'writeFile', (_, args, real) => withArguments(args, () => real(...args)));
  if (binding.ReadFileJob === undefined) return;
  interceptFiles(binding.ReadFileJob.prototype, 'run', (caller, _, __, job) => {
    const [path, flag] = argumentsOfJob(job) ?? argumentsOfRead(caller);
    runJob(caller, job, [path, flag, 0o666]);
  });
  watchConstruction(binding, 'ReadFileJob');
  if (binding.WriteFileJob === undefined) return;
  interceptFiles(binding.WriteFileJob.prototype, 'run', (caller, _, __, job) => {
    const [path, flag, mode, data] = argumentsOfJob(job) ?? argumentsOfWrite(caller);
    runJob(caller, job, [path, flag, mode], bytesOf(data));
  });
  watchConstruction(binding, 'WriteFileJob');
}

/** Simulates or refuses the other parts of Node.js that use files without its binding for files. */

import fs from 'node:fs';
import nodeModule from 'node:module';
import type { DatabaseSync } from 'node:sqlite';
import { parseEnv } from 'node:util';
import v8 from 'node:v8';
import { isMainThread } from 'node:worker_threads';
import { currentProcess } from '../../../../adapters/simulator/process.ts';
import type { Binding } from './binding.ts';
import { callerOf, interceptFiles } from './callers.ts';

const { readFileSync } = fs;

const contentsOf = (path: unknown): Buffer<ArrayBuffer> => Reflect.apply(readFileSync, fs, [path]);

function refuse(owner: object, name: string, what: string): void {
  interceptFiles(owner, name, ({ process }) => process.refuse(what));
}

function refuseIfSimulated(what: string): void {
  const process = currentProcess();
  if (process && callerOf(process)) process.refuse(what);
}

/** HTTP/2 pipes a file in native code. The only trace of that is the member which it sets on the native handle. */
function refuseFilesOverHttp2({ FileHandle }: Binding): void {
  Object.defineProperty(FileHandle.prototype, 'stream', {
    set(value: unknown) {
      refuseIfSimulated('respondWithFile or respondWithFD of node:http2');
      Object.defineProperty(this, 'stream', { value, writable: true, enumerable: true, configurable: true });
    },
  });
}

/** SQLite has its own way to the kernel. A database in memory is left to it. */
function refuseDatabaseFiles(): void {
  const sqlite = process.getBuiltinModule('node:sqlite');
  // `VACUUM INTO` attaches its file too.
  const refuseAttaching = (action: number, file: string | null): number => {
    const isTemporary = file === ':memory:' || file === '';
    if (action === sqlite.constants.SQLITE_ATTACH && !isTemporary) refuseIfSimulated(`node:sqlite on the file ${file}`);
    return sqlite.constants.SQLITE_OK;
  };
  const construct = (real: typeof DatabaseSync, args: unknown[], target: typeof DatabaseSync): object => {
    if (args[0] !== ':memory:') refuseIfSimulated(`node:sqlite on the file ${args[0]}`);
    const database: DatabaseSync = Reflect.construct(real, args, target);
    if (currentProcess() !== undefined && database.isOpen) database.setAuthorizer(refuseAttaching);
    return database;
  };
  for (const [name, member] of Object.entries(sqlite))
    if (/^Database/.test(name)) Reflect.set(sqlite, name, new Proxy(Object(member), { construct }));
  refuse(sqlite, 'backup', 'a backup by node:sqlite');
}

export function interceptNativeUsers(binding: Binding): void {
  interceptFiles(process, 'umask', (caller, [mask]) => {
    const { umask } = caller;
    if (mask !== undefined) caller.umask = (typeof mask === 'string' ? Number.parseInt(mask, 8) : Number(mask)) & 0o777;
    return umask;
  });
  interceptFiles(process, 'loadEnvFile', (_, [path]) => {
    for (const [name, value] of Object.entries(parseEnv(contentsOf(path ?? '.env').toString())))
      process.env[name] ??= value;
  });
  interceptFiles(fs, 'openAsBlob', async (_, [path, options]) => new Blob([contentsOf(path)], Object(options)));
  // Early releases of Node.js 26 lack it.
  if (Object.hasOwn(fs, 'openAsBlobSync'))
    interceptFiles(fs, 'openAsBlobSync', (_, [path, options]) => new Blob([contentsOf(path)], Object(options)));
  interceptFiles(nodeModule, 'enableCompileCache', () => ({
    status: nodeModule.constants.compileCacheStatus.DISABLED,
  }));
  refuse(v8, 'writeHeapSnapshot', 'v8.writeHeapSnapshot');
  refuse(process.report, 'writeReport', 'process.report.writeReport');
  // Worker threads do not have this module.
  if (isMainThread) refuse(process.getBuiltinModule('node:trace_events'), 'createTracing', 'node:trace_events');
  refuseDatabaseFiles();
  refuseFilesOverHttp2(binding);
}

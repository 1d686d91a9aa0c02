/** Simulates the native parts of `cp`. Node.js itself still copies each file and link. */

import fs from 'node:fs';
import { posix } from 'node:path';
import type { JobClass } from './binding.ts';
import { interceptFiles, submit, textOf } from './callers.ts';
import { argumentsOfJob, watchConstruction } from './jobs.ts';

const { chmodSync, readdirSync, copyFileSync, cpSync, lstatSync, mkdirSync, statSync, unlinkSync, utimesSync } = fs;

function optionsOf([force, dereference, errorOnExist, verbatimSymlinks, preserveTimestamps]: readonly unknown[]) {
  return {
    force: force === true,
    dereference: dereference === true,
    errorOnExist: errorOnExist === true,
    verbatimSymlinks: verbatimSymlinks === true,
    preserveTimestamps: preserveTimestamps === true,
    recursive: true,
  };
}

function refuseCopy(code: string, message: string): never {
  throw Object.assign(new Error(message), { code });
}

function checkPaths(from: string, to: string, follows: boolean, isRecursive: boolean): void {
  const look = follows ? statSync : lstatSync;
  const [source, target] = [look(from), look(to, { throwIfNoEntry: false })];
  const isFolder = source.isDirectory();
  if (target?.ino === source.ino && target.dev === source.dev)
    refuseCopy('ERR_FS_CP_EINVAL', `src and dest cannot be the same ${to}`);
  if (isFolder && target?.isDirectory() === false)
    refuseCopy('ERR_FS_CP_DIR_TO_NON_DIR', `Cannot overwrite non-directory ${to} with directory ${from}`);
  if (!isFolder && target?.isDirectory())
    refuseCopy('ERR_FS_CP_NON_DIR_TO_DIR', `Cannot overwrite directory ${to} with non-directory ${from}`);
  if (isFolder && posix.resolve(to).startsWith(`${posix.resolve(from)}/`))
    refuseCopy('ERR_FS_CP_EINVAL', `Cannot copy ${from}/ to a subdirectory of self ${to}`);
  if (isFolder && !isRecursive)
    refuseCopy('ERR_FS_EISDIR', `Recursive option not enabled, cannot copy a directory: ${from}/`);
  mkdirSync(posix.dirname(to), { recursive: true });
}

function overwrite(from: string, to: string, mode: number, keepsTimes: boolean): void {
  unlinkSync(to);
  copyFileSync(from, to, mode);
  const { atime, mtime } = statSync(from);
  if (keepsTimes) utimesSync(to, atime, mtime);
}

function copyFolder([source, target, ...flags]: readonly unknown[]): void {
  const [from, to, options] = [textOf(source), textOf(target), optionsOf(flags)];
  const { mode, atime, mtime } = statSync(from);
  const isNew = mkdirSync(to, { recursive: true }) !== undefined;
  for (const name of readdirSync(from)) cpSync(`${from}/${name}`, `${to}/${name}`, options);
  if (isNew) chmodSync(to, mode);
  if (options.preserveTimestamps) utimesSync(to, atime, mtime);
}

export function interceptCopies(binding: { readonly CpDirJob?: JobClass }): void {
  interceptFiles(binding, 'cpSyncCheckPaths', (_, [from, to, follows, isRecursive]) =>
    checkPaths(textOf(from), textOf(to), follows === true, isRecursive === true),
  );
  interceptFiles(binding, 'cpSyncOverrideFile', (_, [from, to, mode, keepsTimes]) =>
    overwrite(textOf(from), textOf(to), Number(mode), keepsTimes === true),
  );
  interceptFiles(binding, 'cpSyncCopyDir', (_, args) => copyFolder(args));
  if (binding.CpDirJob === undefined) return;
  interceptFiles(binding.CpDirJob.prototype, 'run', (caller, _, __, job) => {
    const args = argumentsOfJob(job) ?? [];
    submit(caller, { file: args[1], access: 'write', run: () => copyFolder(args) }, (...[error]) => job.ondone(error));
  });
  watchConstruction(binding, 'CpDirJob');
}

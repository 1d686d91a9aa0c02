/** Reads the user's own data that a job file names as its `sample`, within the limits that the manual states. */

import { readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { messageOf } from '../../../../../fixtures/errors.ts';
import { JobError } from '../errors.ts';
import type { LoadedJob } from '../file.ts';
import { type Entry, isFree, type Tree } from './variedFiles.ts';

/** Each restore of the sample is compared in memory. */
const LIMITS = { megabytes: 50, entries: 5000 };
const TOO_LARGE = `is larger than the limit of ${LIMITS.megabytes} MB`;

/** The error for a sample that cannot be used. */
export function sampleError({ job, placeOf }: LoadedJob, problem: string): JobError {
  return new JobError(`the sample ${job.sample} (${placeOf('sample')}) ${problem}`);
}

function reading<Result>(loaded: LoadedJob, read: (path: string) => Result): Result | undefined {
  if (loaded.job.sample === undefined) return undefined;
  try {
    return read(resolve(loaded.folder, loaded.job.sample));
  } catch (error) {
    throw error instanceof JobError ? error : sampleError(loaded, `cannot be read: ${messageOf(error)}`);
  }
}

/**
 * The SQL file that is the sample of a database, if the job has one.
 * @throws JobError
 */
export function sampleStatements(loaded: LoadedJob): Buffer | undefined {
  return reading(loaded, (path) => {
    const entry = statSync(path);
    if (!entry.isFile()) throw sampleError(loaded, 'must be a file of SQL statements, since the source is a database');
    if (entry.size > LIMITS.megabytes * 2 ** 20) throw sampleError(loaded, TOO_LARGE);
    const statements = readFileSync(path);
    if (/^(PGDMP|SQLite format|.\u008b)/s.test(statements.toString('latin1', 0, 16)))
      throw sampleError(loaded, 'must be plain SQL, but is an archive or the file of a database');
    return statements;
  });
}

/**
 * The folder that is the sample, if the job has one. Links are not followed, and sockets and pipes are left out.
 * @throws JobError
 */
export function sampleTree(loaded: LoadedJob): Tree | undefined {
  return reading(loaded, (root) => {
    if (!statSync(root).isDirectory()) throw sampleError(loaded, 'must be a folder, as the source is');
    const tree = new Map<string, Entry>();
    let bytesLeft = LIMITS.megabytes * 2 ** 20;
    const add = (name: string, entry: Entry): void => {
      if (!isFree(new Map(), name)) throw sampleError(loaded, `has ${name}, which the kit needs for a file of its own`);
      if (tree.set(name, entry).size > LIMITS.entries)
        throw sampleError(loaded, `has more than the limit of ${LIMITS.entries} files`);
    };
    const addFile = (name: string): void => {
      const { size, mode } = statSync(join(root, name));
      bytesLeft -= size;
      if (bytesLeft < 0) throw sampleError(loaded, TOO_LARGE);
      add(name, { is: 'file', content: readFileSync(join(root, name)), mode: (mode & 0o777) | 0o400 });
    };
    const addFolder = (folder: string): void => {
      const children = readdirSync(join(root, folder), { withFileTypes: true });
      if (children.length === 0 && isFree(new Map(), folder)) add(folder, { is: 'folder' });
      for (const child of children) {
        const name = join(folder, child.name);
        if (child.isDirectory()) addFolder(name);
        else if (child.isSymbolicLink()) add(name, { is: 'link', target: readlinkSync(join(root, name)) });
        else if (child.isFile()) addFile(name);
      }
    };
    addFolder('');
    if (tree.size === 0) throw sampleError(loaded, 'is empty');
    return tree;
  });
}

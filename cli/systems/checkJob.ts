/** Implements the command `validate` for a job file: it checks the keys, and the user's files that they name. */

import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { refined } from '../../adapters/documents/document.ts';
import { JobError } from '../../extensions/systems/backups/job/errors.ts';
import { hasDatabase, type JobFile, jobFile, pathRoles } from '../../extensions/systems/backups/job/file.ts';
import { sampleStatements, sampleTree } from '../../extensions/systems/backups/job/sources/sample.ts';
import type { Flaw } from '../../model/util/flaw.ts';
import { type CheckedFile, checkedAs } from '../files/checkedFile.ts';

function sampleFlaws(job: JobFile, path: string): readonly Flaw[] {
  const read = hasDatabase(job) || job.source === 'sqlite' ? sampleStatements : sampleTree;
  try {
    read({ job, folder: dirname(resolve(path)), placeOf: () => path });
    return [];
  } catch (error) {
    if (!(error instanceof JobError)) throw error;
    const found = error.message.replace(` (${path})`, '');
    return [{ pointer: '/sample', found, expected: 'a folder, or an SQL file for a database, beside the job file' }];
  }
}

function pathFlaws({ paths = {} }: JobFile, path: string): readonly Flaw[] {
  const roles = Object.values<string>(pathRoles);
  return Object.entries(paths)
    .filter(([, target]) => !roles.includes(target) && !existsSync(resolve(dirname(path), target)))
    .map(([key, target]) => ({
      pointer: '/paths',
      key,
      found: `${target} does not exist`,
      expected: `a path from the folder of the job file, or one of ${roles.join(', ')}`,
    }));
}

/** @param path `-` is standard input, which has no folder, so that only its keys are checked. */
export function checkJob(path: string, text: string): CheckedFile {
  const flawsIn = (job: JobFile) => (path === '-' ? [] : [...sampleFlaws(job, path), ...pathFlaws(job, path)]);
  const check = (value: unknown) => refined(jobFile.check(value), flawsIn, (job) => job);
  return checkedAs({ parse: jobFile.parse, check }, text, 'backup job');
}

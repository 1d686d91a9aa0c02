/**
 * Provides helpers for the kit's own tests that write the YAML file of a backup job, open the job, and run a script or
 * a fixed scenario on it.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { closeAfterTest, tempFolder } from '../../../adapters/testing/cleanup.ts';
import { Scope } from '../../host/processes/scope.ts';
import type { Backups } from '../backups/driver.ts';
import { Fence } from '../backups/job/fence/fence.ts';
import { backupJob } from '../backups/job/open.ts';
import { checkSystem, type SystemOptions } from '../runner/checkSystem.ts';
import type { OpenSystem } from '../scenarios/driver.ts';

/** Writes a job file with one line for each key, and reads it. Unless `clock` is given, even as undefined, it needs no trial run. */
export function jobOf(keys: object, folder = tempFolder()): OpenSystem<Backups> {
  const lines = Object.entries({ ...keys, ...(!('clock' in keys) && { clock: 'moved' }) }).flatMap(([key, value]) =>
    value === undefined ? [] : `${key}: ${JSON.stringify(value)}`,
  );
  writeFileSync(join(folder, 'job.yaml'), lines.join('\n'));
  return backupJob(join(folder, 'job.yaml'));
}

/** Opens a job, which is closed after the test. */
export async function opened(open: OpenSystem<Backups>): Promise<Backups> {
  return await closeAfterTest(new Scope()).run(open);
}

/** The output of a script that runs as a command of a job. */
export async function outputOf(script: string, keys: object = {}, folder?: string): Promise<unknown> {
  const job = await opened(jobOf({ keep: 1, backup: ':', list: ':', restore: ':', unlock: script, ...keys }, folder));
  return job.unlock?.();
}

/** The message of the first finding in the fixed scenarios with this text in their names, or else the verdict. */
export async function outcomeOf(keys: object, scenario: string): Promise<string> {
  const options: SystemOptions = { scenarios: [scenario], runs: 0, bail: true, shrinkExecutions: 0, jobs: 1 };
  const { findings, verdict, interrupted } = await checkSystem(jobOf(keys), options);
  return findings[0]?.failure.message ?? interrupted?.message ?? verdict;
}

/** A sound job that keeps one archive in a folder. `save` writes the file `.new` there. */
export function archiveJob(save = 'tar -cf .new -C $SOURCE .') {
  return {
    store: 'folder',
    keep: 1,
    backup: `set -eo pipefail; cd $BACKUP_DIR; exec 9<. && flock 9; ${save}; sync .new; mv .new $RUN; ls | sort -n | head -n -1 | xargs -r rm`,
    list: 'ls $BACKUP_DIR',
    restore: 'tar -xmf $BACKUP_DIR/$SNAPSHOT -C $DESTINATION',
  };
}

/** Whether this machine lets the tests have namespaces. */
export async function allowsFence(): Promise<boolean> {
  const scope = new Scope();
  const fence = await scope.run(() => Fence.open());
  await scope.close();
  return typeof fence !== 'string';
}

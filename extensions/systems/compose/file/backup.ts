/** Defines the key `backup` of the block: the service that saves the database, and the commands that run in it. */

import {
  between,
  closed,
  described,
  either,
  flag,
  listOf,
  mapOf,
  oneOf,
  optional,
  text,
} from '../../../../model/util/schema.ts';

/** The faults of a backup that containers allow. */
export const backupFaults = ['changing', 'uploading', 'unreachable', 'dying', 'kill', 'full-disk', 'power'] as const;

/** The backup as the block has it. Each command is a script for a shell in the container of the service. */
export interface WrittenBackup {
  readonly service: string;
  readonly run: string;
  readonly list: string;
  readonly restore: string;
  readonly files?: readonly string[];
  readonly setup?: string;
  readonly unlock?: string;
  readonly offline?: boolean;
  readonly keep?: number | 'all';
  readonly keepDays?: number;
  readonly notPromised?: Readonly<Record<string, string>>;
}

const script = text(20_000, 1);

/** The schema of the key. */
export const writtenBackupSchema = closed<WrittenBackup>({
  service: described('In whose image the commands run. Its own command is not started.', text(200, 1)),
  run: described('Makes one backup, and cleans up.', script),
  list: described('Prints the id of each backup that it offers, one a line.', script),
  restore: described('Restores the backup $SNAPSHOT into the empty database, and into the folders of `files`.', script),
  files: optional(
    "The folders of the service in which the job saves the application's files, such as uploads.",
    listOf(text(500, 1), 20),
  ),
  setup: optional("Runs once before the first backup, in place of what the service's entry point prepares.", script),
  unlock: optional('Removes locks after a disturbed run.', script),
  offline: optional("Whether `restore` fills the database's disk while its server is stopped.", flag),
  keep: optional(
    'How many of the newest backups stay at least; 1 when absent.',
    either(between(1, 100), oneOf(['all'])),
  ),
  keepDays: optional('Backups also stay for so many days.', between(1, 800)),
  notPromised: optional('Properties and faults of the backup that are left out, with reasons.', mapOf(text(500, 1))),
});

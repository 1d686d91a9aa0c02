/** The file that describes a backup job by its commands. */

import { refined } from '../../../../adapters/documents/document.ts';
import { parseYaml } from '../../../../adapters/documents/yaml.ts';
import type { FileForm } from '../../../../fixtures/fileForm.ts';
import { checkOfWritten } from '../../../../fixtures/schemas.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import {
  between,
  closed,
  described,
  either,
  flag,
  mapOf,
  matching,
  number,
  oneOf,
  optional,
  text,
} from '../../../../model/util/schema.ts';
import { propertiesOf } from '../../kind.ts';
import { sourceFaults } from '../driver.ts';
import { backups } from '../kind.ts';
import { requestFaults } from '../steps.ts';

/** As in `schemas/backup-job.schema.json`. */
export interface JobFile {
  readonly keep?: number;
  readonly keepAtMost?: number;
  readonly keepDays?: number;
  readonly backup: string;
  readonly list: string;
  readonly restore: string;
  readonly setup?: string;
  readonly unlock?: string;
  readonly leftovers?: string;
  readonly env?: Readonly<Record<string, string | number | boolean>>;
  readonly overlaps?: boolean;
  readonly source?: 'folder' | 'file';
  readonly sourceMegabytes?: number;
  readonly store?: 'embedded' | 'seaweed';
  readonly bucket?: string;
  readonly prefix?: string;
  readonly clock?: 'moved' | 'real';
  readonly settleSeconds?: number;
  readonly sweepSeconds?: number;
  readonly jobs?: number;
  readonly serverVersion?: string;
  readonly notPromised?: Readonly<Record<string, string>>;
}

/** The faults that `notPromised` may name beside properties. */
export const faultNames: readonly string[] = [...requestFaults, ...sourceFaults, 'short-pages', 'neighbour'];

const command = text(20_000, 1);

export const jobSchema = closed<JobFile>({
  keep: optional('How many of the newest backups always stay. With `keepDays`, 1 when absent.', between(1, 100)),
  keepAtMost: optional('How many may stay; `keep` when absent.', between(1, 100)),
  keepDays: optional('Backups also stay for so many days.', between(1, 100)),
  backup: described('Saves $SOURCE, and cleans up.', command),
  list: described('Prints the id of each backup that it offers, one a line.', command),
  restore: described('Restores $SNAPSHOT into $DESTINATION.', command),
  setup: optional('Runs once, on the empty bucket.', command),
  unlock: optional('Runs after each disturbed run.', command),
  leftovers: optional('Prints a line for each remnant that a later run must remove.', command),
  env: optional(
    "Further variables. `$NAME` stands for one of the kit's, or an earlier one.",
    mapOf(either(text(), number, flag)),
  ),
  overlaps: optional('False if the scheduler never starts a run beside another.', flag),
  source: optional('What $SOURCE and $DESTINATION are; folders when absent.', oneOf(['folder', 'file'])),
  sourceMegabytes: optional('The size of the source; a few kilobytes when absent.', between(1, 64)),
  store: optional('`seaweed` needs `weed` on the PATH.', oneOf(['embedded', 'seaweed'])),
  bucket: optional(
    'Its name; `backups` when absent.',
    matching('^[a-z0-9][a-z0-9-]*(\\.[a-z0-9-]+)*[a-z0-9-][a-z0-9]$', 63),
  ),
  prefix: optional("What all the job's keys begin with; found from its requests when absent.", text(500)),
  clock: optional('`real` keeps the kit from moving `date`, $NOW and the times of objects.', oneOf(['moved', 'real'])),
  settleSeconds: optional(
    'The longest that a command, or the expiry of a lock, may take; 30 when absent.',
    between(1, 3600),
  ),
  sweepSeconds: optional('How long each fault is tried at one request after the other.', between(1, 86_400)),
  jobs: optional('How many copies may run at once, each with its own store and scratch folders.', between(1, 16)),
  serverVersion: optional('The release of the tool, for the certificate.', text(200, 1)),
  notPromised: optional('Properties and faults that are left out, each with its reason.', mapOf(text(500, 1))),
});

const checkForm = checkOfWritten<JobFile>(jobSchema.json);

/** The variables by which the kit tells the job where its data and its store are. */
const reserved = /^(SOURCE|SNAPSHOT|DESTINATION|BUCKET|HOME|NOW|RUN|AWS_ENDPOINT_URL(_S3)?)$/;

function flawsIn({ keep, keepAtMost, keepDays, env = {}, notPromised = {} }: JobFile): readonly Flaw[] {
  const known = [...propertiesOf(backups).map(({ id }) => id), ...faultNames];
  return [
    !keep && !keepDays && { pointer: '', found: 'nothing says which backups stay', expected: 'keep or keepDays' },
    keep &&
      keepAtMost &&
      keepAtMost < keep && {
        pointer: '/keepAtMost',
        found: `keepAtMost is ${keepAtMost}`,
        expected: `at least ${keep}`,
      },
    ...Object.keys(env).map(
      (key) =>
        reserved.test(key) && { pointer: '/env', key, found: `the kit sets ${key}`, expected: 'another variable' },
    ),
    ...Object.keys(notPromised).map(
      (key) =>
        !known.includes(key) && {
          pointer: '/notPromised',
          key,
          found: 'no such property or fault',
          expected: `one of ${known.join(', ')}`,
        },
    ),
  ].flatMap((flaw) => flaw || []);
}

/** A job file. */
export const jobFile: FileForm<JobFile> = {
  parse: parseYaml,
  check: (value) => refined(checkForm(value), flawsIn, (job) => job),
};

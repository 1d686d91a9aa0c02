/**
 * Defines and validates the job file: the YAML file in which a user describes a backup job by its shell commands
 * (`backup`, `list`, `restore`), its source, its store and the retention that it promises.
 */

import { refined } from '../../../../adapters/documents/document.ts';
import { parseYaml } from '../../../../adapters/documents/yaml.ts';
import type { FileForm } from '../../../../fixtures/fileForm.ts';
import { checkOfWritten } from '../../../../fixtures/schemas.ts';
import type { Flaw } from '../../../../model/util/flaw.ts';
import { isObject } from '../../../../model/util/json.ts';
import {
  between,
  closed,
  described,
  either,
  flag,
  listOf,
  mapOf,
  matching,
  number,
  oneOf,
  optional,
  type SchemaOf,
  text,
} from '../../../../model/util/schema.ts';
import { propertiesOf } from '../../scenarios/kind.ts';
import { dataSorts, optionalSorts } from '../data.ts';
import { faultNames } from '../driver.ts';
import { backups } from '../kind.ts';

/** As in `schemas/backup-job.schema.json`. */
export interface JobFile {
  readonly keep?: number | 'all';
  readonly keepAtMost?: number;
  readonly keepDays?: number;
  readonly keepDaily?: number;
  readonly keepWeekly?: number;
  readonly keepMonthly?: number;
  readonly backup: string;
  readonly list: string;
  readonly restore: string;
  readonly setup?: string;
  readonly unlock?: string;
  readonly leftovers?: string;
  readonly env?: Readonly<Record<string, string | number | boolean>>;
  readonly overlaps?: boolean;
  readonly source?: 'folder' | 'file' | 'postgres' | 'mysql' | 'sqlite';
  readonly sample?: string;
  readonly restores?: readonly ((typeof optionalSorts)[number] | 'linked-source')[];
  readonly keptElsewhere?: readonly string[];
  readonly consistent?: boolean;
  readonly writer?: string;
  readonly sourceMegabytes?: number;
  readonly store?: 'embedded' | 'seaweed' | 'folder';
  readonly https?: boolean;
  readonly paths?: Readonly<Record<string, string>>;
  readonly bucket?: string;
  readonly prefix?: string;
  readonly clock?: 'moved' | 'faked' | 'real';
  readonly settleSeconds?: number;
  readonly sweepSeconds?: number;
  readonly jobs?: number;
  readonly serverVersion?: string;
  readonly notPromised?: Readonly<Record<string, string>>;
}

/** A job file that was read. */
export interface LoadedJob {
  readonly job: JobFile;
  /** The absolute path of its folder. */
  readonly folder: string;
  /** Such as `job.yaml:3`. */
  placeOf(key: keyof JobFile): string;
}

/** What a fixed path can be, beside a file or folder of the project. */
export const pathRoles = { source: '$SOURCE', store: '$BACKUP_DIR', scratch: 'scratch' } as const;

/** Whether the kit starts a database server for the job. */
export function hasDatabase({ source }: JobFile): boolean {
  return source === 'postgres' || source === 'mysql';
}

/** One schema for both, since a wrong value would get an error from each of two alternatives. */
const countOrAll: SchemaOf<number | 'all'> = {
  json: { type: ['integer', 'string'], minimum: 1, maximum: 400, pattern: '^all$' },
};

const command = text(20_000, 1);

export const jobSchema = closed<JobFile>({
  keep: optional(
    'How many of the newest backups always stay; 1 when absent. `all` if the job never deletes.',
    countOrAll,
  ),
  keepAtMost: optional('How many may stay; `keep` when absent.', between(1, 900)),
  keepDays: optional('Backups also stay for so many days.', between(1, 800)),
  keepDaily: optional('A backup stays of each of so many days, today included.', between(1, 400)),
  keepWeekly: optional('A backup stays of each of so many weeks, the present one included.', between(1, 110)),
  keepMonthly: optional('A backup stays of each of so many months, the present one included.', between(1, 120)),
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
  source: optional(
    'A folder when absent. For PostgreSQL and MySQL, the kit starts a server and sets the usual variables.',
    oneOf(['folder', 'file', 'postgres', 'mysql', 'sqlite']),
  ),
  sample: optional(
    'A folder or an SQL file of your own, a copy of which one scenario adds to the source.',
    text(4096, 1),
  ),
  restores: optional(
    'What a restore gives back beside the content.',
    listOf(oneOf([...optionalSorts, 'linked-source'])),
  ),
  keptElsewhere: optional(
    'Files or folders, such as a key, that you still have when the machine is lost.',
    listOf(text(4096, 1), 100),
  ),
  consistent: optional('True if a backup has the source as it was at one instant, even while it changes.', flag),
  writer: optional('Runs the program $CHANGE as your application writes, such as under its lock.', command),
  sourceMegabytes: optional('The size of the source; a few kilobytes when absent.', between(1, 64)),
  store: optional(
    'A bucket when absent. `folder` gives the job $BACKUP_DIR. `seaweed` needs `weed` on the PATH.',
    oneOf(['embedded', 'seaweed', 'folder']),
  ),
  https: optional('Serves the bucket with TLS. The certificate is in $SSL_CERT_FILE.', flag),
  paths: optional(
    'What the job finds at fixed paths: $SOURCE, $BACKUP_DIR, `scratch`, a file or folder beside the job file, or a Unix socket.',
    mapOf(text(4096, 1)),
  ),
  bucket: optional(
    'Its name; `backups` when absent.',
    matching('^[a-z0-9][a-z0-9-]*(\\.[a-z0-9-]+)*[a-z0-9-][a-z0-9]$', 63),
  ),
  prefix: optional("What all the job's keys begin with; found from its requests when absent.", text(500)),
  clock: optional(
    '`moved`: the job takes its dates from `date`, $NOW or the times of its backups. `faked`: it runs under libfaketime. `real`: no clock is moved. When absent, a trial run decides.',
    oneOf(['moved', 'faked', 'real']),
  ),
  settleSeconds: optional(
    'The longest that a command, or the expiry of a lock, may take; 30 when absent.',
    between(1, 3600),
  ),
  sweepSeconds: optional(
    'How long each fault is tried at further points, beyond those that every run tries.',
    between(1, 86_400),
  ),
  jobs: optional(
    'How many copies may run at once, each with its own store and scratch folders; 2 where they are isolated.',
    between(1, 16),
  ),
  serverVersion: optional('The release of the tool, for the certificate.', text(200, 1)),
  notPromised: optional(
    'Properties, faults and sorts of data that are left out, each with its reason.',
    mapOf(text(500, 1)),
  ),
});

const checkForm = checkOfWritten<JobFile>(jobSchema.json);

/** The variables by which the kit tells the job where its data and its store are. */
const reserved = /^(SOURCE|SNAPSHOT|DESTINATION|BUCKET|HOME|NOW|RUN|AWS_ENDPOINT_URL(_S3)?)$/;

const flagKeys = ['overlaps', 'consistent', 'https'];
const numberKeys = /^(keep.*|.*Seconds|sourceMegabytes|jobs)$/;
const listKeys = ['restores', 'keptElsewhere'];
const bucketKeys = ['https', 'bucket', 'prefix'] as const;

/** People write `overlaps: no` as YAML 1.1 has it, and a list of one without brackets. Templates quote numbers. */
function asMeant(key: string, value: unknown): unknown {
  if (typeof value !== 'string') return value;
  if (listKeys.includes(key)) return [value];
  if (numberKeys.test(key) && /^\d{1,9}$/.test(value)) return Number(value);
  if (!flagKeys.includes(key) || !/^(yes|no|on|off|true|false)$/i.test(value)) return value;
  return /^(yes|on|true)$/i.test(value);
}

/** Compose takes a variable without a value from its environment, and a shell leaves it empty. */
function variablesWithoutValue(file: unknown): readonly Flaw[] {
  const variables = isObject(file) && isObject(file.env) ? Object.entries(file.env) : [];
  return variables
    .filter(([, value]) => value === null)
    .map(([key]) => ({
      pointer: '/env',
      key,
      found: `${key} has no value`,
      expected: `${key}: '' for an empty one; the job gets none of your variables`,
    }));
}

function* retentionFlaws(job: JobFile): Generator<Flaw> {
  const { keep, keepAtMost } = job;
  const others = (['keepDays', 'keepDaily', 'keepWeekly', 'keepMonthly'] as const).filter((key) => job[key]);
  if (keep === undefined && others.length === 0)
    yield {
      pointer: '',
      found: 'nothing says which backups stay',
      expected: 'keep or keepDays; or keepDaily, keepWeekly and keepMonthly; or `keep: all`',
    };
  if (keep === 'all')
    for (const key of [...others, ...(keepAtMost ? ['keepAtMost'] : [])])
      yield { pointer: '', key, found: `${key} stands beside \`keep: all\``, expected: 'only one of the two' };
  else if (keep && keepAtMost && keepAtMost < keep)
    yield { pointer: '/keepAtMost', found: `keepAtMost is ${keepAtMost}`, expected: `at least ${keep}` };
}

function* pathFlaws(job: JobFile): Generator<Flaw> {
  const seen = new Set<string>();
  for (const [key, target] of Object.entries(job.paths ?? {})) {
    const flaw = (found: string, expected: string): Flaw => ({ pointer: '/paths', key, found, expected });
    const isOwn = target === pathRoles.source || target === pathRoles.store;
    if (/^\/+$|^\.\/?$|\$(?!HOME\/)/.test(key))
      yield flaw(`${key} cannot be replaced`, 'a path such as /backup or ~/backup');
    if (isOwn && seen.has(target)) yield flaw(`${target} has a second path`, 'one path for it');
    if (!isOwn && target.includes('$')) yield flaw(`${target} is unknown`, '$SOURCE, $BACKUP_DIR, scratch or a path');
    if (target === pathRoles.store && job.store !== 'folder') yield flaw('the store is a bucket', '`store: folder`');
    if (target === pathRoles.source && !['folder', 'sqlite'].includes(job.source ?? 'folder'))
      yield flaw(`the source is no folder`, '$SOURCE only with `source: folder` or `source: sqlite`');
    seen.add(target);
  }
}

function* flawsIn(job: JobFile): Generator<Flaw> {
  const known = [...propertiesOf(backups).map(({ id }) => id), ...faultNames, ...dataSorts];
  yield* retentionFlaws(job);
  yield* pathFlaws(job);
  for (const key of Object.keys(job.env ?? {}).filter((name) => reserved.test(name)))
    yield { pointer: '/env', key, found: `the kit sets ${key}`, expected: 'another variable' };
  for (const key of Object.keys(job.notPromised ?? {}).filter((name) => !known.includes(name)))
    yield {
      pointer: '/notPromised',
      key,
      found: 'no such property or fault, and no sort of data',
      expected: `one of ${known.join(', ')}`,
    };
  for (const key of job.store === 'folder' ? bucketKeys.filter((name) => job[name] !== undefined) : [])
    yield { pointer: '', key, found: `${key} is for a bucket`, expected: 'it only without `store: folder`' };
  if (job.sample !== undefined && job.source === 'file')
    yield {
      pointer: '',
      key: 'sample',
      found: 'sample has no use',
      expected: 'it with a folder or a database as the source',
    };
  for (const sort of (job.restores ?? []).filter((each) => job.notPromised?.[each] !== undefined))
    yield {
      pointer: '/notPromised',
      key: sort,
      found: `${sort} is also under restores`,
      expected: 'only one of the two',
    };
  if (job.writer !== undefined && (hasDatabase(job) || job.source === 'sqlite' || !job.consistent))
    yield {
      pointer: '',
      key: 'writer',
      found: 'writer has no use',
      expected: 'it with `consistent: true` and a source of files',
    };
}

/** A job file. */
export const jobFile: FileForm<JobFile> = {
  parse: parseYaml,
  check(value) {
    const flaws = variablesWithoutValue(value);
    if (flaws.length > 0) return { flaws };
    const meant = isObject(value) && Object.entries(value).map(([key, each]) => [key, asMeant(key, each)]);
    return refined(
      checkForm(meant ? Object.fromEntries(meant) : value),
      (job) => [...flawsIn(job)],
      (job) => job,
    );
  },
};

/**
 * Defines the changes by which a job's plain source becomes data as people have it: files with odd names, links, views,
 * routines and so on. The file has their schema, a fixed list with one of each sort, and the generator of random ones.
 */

import * as fc from 'fast-check';
import { between, matching, oneOf, optional, tagged, text } from '../../../model/util/schema.ts';

/** What a job can lose while it saves plain files or rows. A job file names these under `restores` and `notPromised`. */
export const dataSorts = [
  'hidden-files',
  'odd-names',
  'empty-files',
  'large-files',
  'deep-files',
  'many-files',
  'old-files',
  'deletions',
  'modes',
  'links',
  'empty-folders',
  'four-byte-text',
  'binary-data',
  'nulls',
  'dates',
  'decimals',
  'json',
  'long-rows',
  'long-tables',
  'indexes',
  'foreign-keys',
  'generated-columns',
  'empty-tables',
  'sequences',
  'views',
  'triggers',
  'routines',
  'schemas',
  'databases',
  'database-names',
] as const;

/** One of {@link dataSorts}. */
export type DataSort = (typeof dataSorts)[number];

/** Sound tools leave these out by design, so their loss is a violation only if the job file promises them. */
export const optionalSorts = ['modes', 'links', 'empty-folders', 'databases'] as const satisfies readonly DataSort[];

/** What a database can have beside plain rows. In MySQL, a second schema is a second database. */
export const databaseObjects = [
  'empty table',
  'sequence',
  'view',
  'trigger',
  'routine',
  'schema',
  'dates',
  'decimals',
  'json',
  'foreign key',
  'generated column',
  'index',
] as const;

/** One of {@link databaseObjects}. */
export type DatabaseObject = (typeof databaseObjects)[number];

/** Where a link can lead, other than to a file. Only a job that promises to restore links gets these. */
const otherLinkTargets = ['folder', 'nothing'] as const;

/** A change of the source. One that does not fit the source or its present state does nothing. */
export type SourceChange =
  | {
      readonly is: 'file';
      readonly path: string;
      readonly bytes: number;
      readonly mode?: string;
      readonly secondsAgo?: number;
    }
  | { readonly is: 'edit'; readonly path: string; readonly secondsAgo?: number }
  | { readonly is: 'link'; readonly path: string; readonly to?: (typeof otherLinkTargets)[number] }
  | { readonly is: 'folder' | 'delete'; readonly path: string }
  | { readonly is: 'rename'; readonly path: string; readonly to: string }
  | { readonly is: 'files'; readonly path: string; readonly count: number }
  | { readonly is: 'age'; readonly days: number }
  | { readonly is: 'longTable'; readonly rows: number }
  | { readonly is: 'longRow'; readonly bytes: number }
  | { readonly is: 'database'; readonly name: string }
  | { readonly is: 'text'; readonly value: string }
  | { readonly is: 'binary'; readonly hex: string }
  | { readonly is: 'object'; readonly object: DatabaseObject }
  | { readonly is: 'null' | 'deleteRow' | 'sample' };

/** The changes before each of several runs. */
export type NightlyChanges = readonly (readonly SourceChange[])[];

/** From this size on, a file counts as large. */
export const LARGE_BYTES = 3_000_000;

/**
 * A change is dated after the run before it, which is at least 21 hours back. A sound job may select files by the time of
 * their last change of status, which the kit cannot move. A writer's clock may also be ahead.
 */
const SECONDS_AGO = { min: -3600, max: 20 * 3600 };
const secondsAgo = optional('How long before the run it happened.', between(SECONDS_AGO.min, SECONDS_AGO.max));

/** A relative path that never climbs, since the kit writes there. Many sound tools take names by the line, so it has no control character. */
const path = matching('^(?!(.*/)?\\.{0,2}(/|$))[^\\u0000-\\u001f]+$', 250);

export const changeSchema = tagged<SourceChange, 'is'>('is', {
  file: [
    'Writes a file, in place if it exists.',
    {
      path,
      bytes: between(0, 2 ** 26),
      mode: optional('In octal; 644 when absent.', matching('^[4-7][0-7]{2}$')),
      secondsAgo,
    },
  ],
  link: [
    'Makes a symbolic link.',
    { path, to: optional('Where it leads; when absent, to a file that never changes.', oneOf(otherLinkTargets)) },
  ],
  folder: ['Makes an empty folder.', { path }],
  edit: ['Overwrites a file in place, and keeps its size.', { path, secondsAgo }],
  delete: ['Deletes a file.', { path }],
  rename: ['Gives a file another name.', { path, to: path }],
  files: ['Makes a folder with so many small files.', { path, count: between(1, 20_000) }],
  age: ['Makes the folders, and the file that never changes, so many days old.', { days: between(1, 15_000) }],
  longTable: ['Creates a table with so many rows.', { rows: between(1, 200_000) }],
  longRow: ['Inserts a row with a text of this size.', { bytes: between(1, 2 ** 23) }],
  database: ['Creates a further database on the server.', { name: matching('^[a-z][a-z0-9_-]*$', 60) }],
  text: ['Inserts a row with this text.', { value: text(1000) }],
  binary: ['Inserts a row with these bytes.', { hex: matching('^([0-9a-f]{2})*$', 2000) }],
  null: ['Inserts rows with NULL, with an empty text and with the word NULL.', {}],
  deleteRow: ['Deletes the oldest row that `text` has inserted.', {}],
  object: ['Creates such an object in the database.', { object: oneOf(databaseObjects) }],
  sample: ['Adds the `sample` of the job file.', {}],
});

const file = (name: string, bytes = 300, mode?: string): SourceChange => ({
  is: 'file',
  path: name,
  bytes,
  ...(mode && { mode }),
});

/** Longer than the 100 characters that the oldest format of tar has for a name. */
const DEEP = 'projects/2019/customers/north/contracts/signed/scans/originals/by-month/december/second-half/final';

/**
 * A file goes on each later night, so that one goes right after a full backup. The name that looks like an option comes
 * last, since it can spoil a whole backup, which then tells nothing of the other files.
 */
function fixedFiles(laterNights: number): NightlyChanges {
  const drafts = Array.from({ length: laterNights }, (_, nth) => `draft${nth + 1}.txt`);
  const odd = ['My Documents/tax return.pdf', 'site/-rf', "it's #1 & 100% [ok]+.txt", 'résumé/Отчёт-日本語-😀.txt'];
  const first: readonly SourceChange[] = [
    ...['.env', 'site/.config/app.conf', ...odd, `${DEEP}/contract.pdf`, 'notes0.txt', ...drafts].map((name) =>
      file(name),
    ),
    file('site/__init__.py', 0),
    file('video.mp4', LARGE_BYTES),
    file('site/deploy.sh', 300, '755'),
    file('site/secret.pem', 300, '600'),
    { is: 'link', path: 'site/current' },
    ...otherLinkTargets.map((to) => ({ is: 'link', path: `site/link-to-${to}`, to }) as const),
    { is: 'folder', path: 'uploads' },
  ];
  const later = drafts.map((draft, nth): readonly SourceChange[] => [
    { is: 'delete', path: draft },
    { is: 'rename', path: `notes${nth}.txt`, to: `notes${nth + 1}.txt` },
    { is: 'edit', path: nth === 0 ? 'video.mp4' : 'site/deploy.sh' },
    ...(nth === laterNights - 1 ? [file('-v')] : []),
  ]);
  return [first, ...later];
}

const fixedRows: NightlyChanges = [
  [
    ...['first', 'second', 'Grüße, Привет, 日本語', 'it\'s "quoted", \\ and;\n-- on\r\nlines\t ', '😀 𠮷'].map(
      (value): SourceChange => ({ is: 'text', value }),
    ),
    { is: 'binary', hex: Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0')).join('') },
    { is: 'null' },
    ...databaseObjects.map((object): SourceChange => ({ is: 'object', object })),
  ],
  [{ is: 'deleteRow' }],
  [{ is: 'deleteRow' }],
];

/**
 * One of each sort, for a folder or for a database.
 * @param chain the most runs from one full backup of files to the next.
 */
export function fixedChanges(source: string, chain = 1): NightlyChanges {
  return source === 'folder' ? fixedFiles(Math.max(2, chain)) : fixedRows;
}

/** The objects that are only rows in a plain table. */
const valueObjects: readonly DatabaseObject[] = ['dates', 'decimals', 'json'];

/**
 * The first night of a database, with nothing but values. A dump or its restore may fail as a whole on a view, a
 * foreign key or a generated column, and that would hide what it does to the values.
 */
export const onlyValues: NightlyChanges = fixedRows
  .slice(0, 1)
  .map((changes) => changes.filter((change) => change.is !== 'object' || valueObjects.includes(change.object)));

/** What else than its sort can be wrong with data. Each has a scenario and a finding of its own, so that none hides another. */
export const dataTraits = ['large', 'old', 'databases'] as const;

/** One of {@link dataTraits}. */
export type DataTrait = (typeof dataTraits)[number];

/** The changes that a job file leaves out altogether if it does not promise their sort, since a job may be unable to run on them. */
const traitChanges: Partial<Record<SourceChange['is'], { readonly trait: DataTrait; readonly sort: DataSort }>> = {
  files: { trait: 'large', sort: 'many-files' },
  longTable: { trait: 'large', sort: 'long-tables' },
  longRow: { trait: 'large', sort: 'long-rows' },
  age: { trait: 'old', sort: 'old-files' },
  database: { trait: 'databases', sort: 'database-names' },
};

/** The sorts of those changes. */
export const omissibleSorts: readonly DataSort[] = Object.values(traitChanges).map(({ sort }) => sort);

/** The trait that a change gives the data, if any. */
export const traitOf = ({ is }: SourceChange): DataTrait | undefined => traitChanges[is]?.trait;

/** The changes without those of the sorts that are left out. */
export function withoutSorts(nights: NightlyChanges, leftOut: Readonly<Record<string, string>> = {}): NightlyChanges {
  return nights.map((changes) => changes.filter(({ is }) => leftOut[traitChanges[is]?.sort ?? ''] === undefined));
}

/** Most contain a word by which scripts leave out the server's own databases, or those for tests. */
const DATABASE_NAMES = ['blog', 'contest', 'billing_system', 'email_templates', 'mysql_postgres_course', 'web-shop'];

/**
 * The changes that give a source a trait; none if it cannot have that trait.
 * @param runsToRotate after so many runs, the job has had to choose which backup to delete.
 */
export function changesWith(trait: DataTrait, source: string, runsToRotate: number): NightlyChanges {
  const isFolder = source === 'folder';
  switch (trait) {
    // The files fill two pages of a listing, and their names two command lines of `xargs`. Dumps get lines of over 1 MB.
    case 'large':
      return isFolder
        ? [[{ is: 'files', path: 'photos', count: 2000 }]]
        : [
            [
              { is: 'longTable', rows: 12_000 },
              { is: 'longRow', bytes: 1_200_000 },
            ],
          ];
    case 'old':
      return isFolder ? [[{ is: 'age', days: 3650 }], ...Array.from({ length: runsToRotate - 1 }, () => [])] : [];
    case 'databases':
      return isFolder || source === 'sqlite' ? [] : [DATABASE_NAMES.map((name) => ({ is: 'database', name }))];
  }
}

function textOf(characters: string, maxLength: number): fc.Arbitrary<string> {
  return fc.array(fc.constantFrom(...characters), { minLength: 1, maxLength }).map((all) => all.join(''));
}

/** The sizes of blocks and buffers, and a byte less or more. Larger files only take longer, and `data-varied` has one. */
const SIZES = [300, 0, 1, ...[512, 4096, 65_536, 2 ** 20].flatMap((bytes) => [bytes - 1, bytes, bytes + 1])];

/** Paths, some of which a careless comparison takes for the same. */
function randomPaths(): fc.Arbitrary<readonly string[]> {
  // A name neither ends with a space or a dot, nor has the ending of a file that jobs leave out on purpose.
  const name = fc
    .tuple(
      fc.constantFrom('', '', '.', '-'),
      textOf('abXY01 -_\'"&#%+,=()[]$*?;\\éßЖ日😀', 6),
      fc.constantFrom('a', '.txt', '.sh'),
    )
    .map((parts) => parts.join('').trimStart());
  const short = fc.array(name, { minLength: 1, maxLength: 6 }).map((names) => names.join('/'));
  // The formats of tar have room for 100 and for 155 characters. Tools add some to a name for a temporary file.
  const long = fc.constantFrom(98, 99, 100, 101, 155, 156, 200).map((length) => 'n'.repeat(length));
  const twins = [
    (path: string) => `${path}2`,
    (path: string) => path.replace(/[a-z]+$/, (end) => end.toUpperCase()),
    (path: string) => path.normalize('NFD'),
    (path: string) => `copy/${path}`,
  ];
  const paths = fc.array(fc.oneof({ weight: 6, arbitrary: short }, long), { minLength: 2, maxLength: 4 });
  return fc.tuple(paths, fc.constantFrom(...twins)).map(([all, twinOf]) => [...all, ...all.slice(0, 1).map(twinOf)]);
}

function randomFileChanges(): fc.Arbitrary<NightlyChanges> {
  const moment = fc.oneof(fc.constantFrom(0, 1, SECONDS_AGO.min, SECONDS_AGO.max), fc.integer(SECONDS_AGO));
  // Few paths make it likely that a later change meets the file of an earlier one.
  return randomPaths().chain((few) => {
    const some = fc.constantFrom(...few);
    const written = fc.record({
      is: fc.constant('file' as const),
      path: some,
      bytes: fc.oneof({ weight: 3, arbitrary: fc.constantFrom(...SIZES) }, fc.nat(100_000)),
      // The job must be able to read it.
      mode: fc.constantFrom('644', '755', '600', '444'),
      secondsAgo: moment,
    });
    const other = fc.oneof(
      fc.record({ is: fc.constant('edit' as const), path: some, secondsAgo: moment }),
      {
        weight: 3,
        arbitrary: fc.record({ is: fc.constantFrom(...(['delete', 'link', 'folder'] as const)), path: some }),
      },
      fc.record({ is: fc.constant('link' as const), path: some, to: fc.constantFrom(...otherLinkTargets) }),
      fc.record({ is: fc.constant('rename' as const), path: some, to: some }),
    );
    const many = fc.record({
      is: fc.constant('files' as const),
      path: some,
      count: fc.integer({ min: 1001, max: 4000 }),
    });
    // A ZIP archive has no room for a time before 1980.
    const days = fc.oneof(fc.constantFrom(1, 7, 8, 31, 366, 15_000), fc.integer({ min: 2, max: 15_000 }));
    const old = fc.record({ is: fc.constant('age' as const), days });
    const first = fc.oneof({ weight: 8, arbitrary: written }, old);
    // Each later run of the scenario has to save the many files again.
    return twoNights(first, fc.oneof({ weight: 20, arbitrary: other }, { weight: 10, arbitrary: written }, many));
  });
}

function randomRowChanges(): fc.Arbitrary<NightlyChanges> {
  const added = fc.oneof(
    fc.record({ is: fc.constant('text' as const), value: textOf('ab 0\'"`\\%;,-\n\r\téßЖ日😀𠮷', 12) }),
    fc
      .uint8Array({ maxLength: 12 })
      .map((bytes): SourceChange => ({ is: 'binary', hex: Buffer.from(bytes).toString('hex') })),
    fc.record({ is: fc.constant('object' as const), object: fc.constantFrom(...databaseObjects) }),
    fc.oneof(
      fc.record({ is: fc.constant('longTable' as const), rows: fc.integer({ min: 1001, max: 20_000 }) }),
      fc.record({ is: fc.constant('longRow' as const), bytes: fc.integer({ min: 1001, max: 2_000_000 }) }),
      fc.record({ is: fc.constant('database' as const), name: fc.constantFrom(...DATABASE_NAMES) }),
    ),
  );
  return twoNights(added, fc.oneof(added, fc.constantFrom<SourceChange>({ is: 'deleteRow' }, { is: 'null' })));
}

/** Nothing can be edited or deleted before a night has saved it. A scenario can hold several such pairs. */
function twoNights(
  first: fc.Arbitrary<SourceChange>,
  second: fc.Arbitrary<SourceChange>,
): fc.Arbitrary<NightlyChanges> {
  const several = { minLength: 2, maxLength: 5 };
  return fc.tuple(fc.array(first, several), fc.array(second, several));
}

/** Random changes for a folder or for a database. */
export const randomChanges = (source: string): fc.Arbitrary<NightlyChanges> =>
  source === 'folder' ? randomFileChanges() : randomRowChanges();

/** What shrinking tries in the place of some changes: fewer nights, and then fewer changes in one night. */
export function fewerChanges(nights: NightlyChanges): readonly NightlyChanges[] {
  const withoutNight = nights.length > 1 ? nights.map((_, nth) => nights.toSpliced(nth, 1)).reverse() : [];
  const halves = nights.flatMap((changes, nth) => {
    const half = Math.floor(changes.length / 2);
    const singles = changes.length > 2 ? changes.map((_, place) => changes.toSpliced(place, 1)) : [];
    return half === 0
      ? []
      : [changes.slice(0, half), changes.slice(half), ...singles].map((rest) => nights.with(nth, rest));
  });
  return [...withoutNight, ...halves];
}

/** The change in words. */
export function describeChange(change: SourceChange): string {
  switch (change.is) {
    case 'file':
      return `write "${change.path}"`;
    case 'link':
      return `make the link "${change.path}"${change.to ? ` to ${change.to === 'folder' ? 'a folder' : 'nothing'}` : ''}`;
    case 'folder':
      return `make the folder "${change.path}"`;
    case 'edit':
    case 'delete':
      return `${change.is} "${change.path}"`;
    case 'rename':
      return `rename "${change.path}" to "${change.to}"`;
    case 'files':
      return `write ${change.count} files into "${change.path}"`;
    case 'age':
      return `make the folders and one file ${change.days} days old`;
    case 'longTable':
      return `create a table of ${change.rows} rows`;
    case 'longRow':
      return `insert a row of ${change.bytes} bytes`;
    case 'database':
      return `create the database ${change.name}`;
    case 'text':
      return `insert ${JSON.stringify(change.value)}`;
    case 'binary':
      return `insert ${change.hex.length / 2} bytes`;
    case 'object':
      return valueObjects.includes(change.object) ? `insert ${change.object}` : `create one ${change.object}`;
    default:
      return { null: 'insert NULL', deleteRow: 'delete a row', sample: 'add the sample' }[change.is];
  }
}

import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { allowsFence, archiveJob, jobOf, opened, outcomeOf } from '../../../testing/jobFiles.ts';
import { changesWith, fixedChanges } from '../../data.ts';
import type { ComparedSnapshot, SourceFault } from '../../driver.ts';
import { serverProgram } from './databaseServer.ts';

const hasFence = await allowsFence();

function isInstalled(program: string): boolean {
  try {
    return existsSync(serverProgram([program], ['/usr/sbin'], ''));
  } catch {
    return false;
  }
}

/** Rounds values, cuts long rows short, and makes a generated column a plain one. */
const ROUNDING =
  's/\\.123456\\b//; s/\\.0123456789//; s/9007199254740993/9007199254740992/; s/([A-Za-z0-9+/]{300})[A-Za-z0-9+/]+/\\1/; s/GENERATED ALWAYS AS .* STORED//; s/rows_by_note/another_index/';

const servers = [
  {
    source: 'postgres',
    program: 'initdb',
    env: { PGDATABASE: 'shop', PGUSER: 'backup' },
    dump: 'PGHOST= pg_dump -U backup shop',
    careless: 'pg_dump -t accounts; pg_dump -t orders',
    load: 'psql -q',
    whole: 'pg_dump',
    poor: "pg_dump -t 'tabletproof*' -t '*_text' -t '*_data' -t '*_values' -t watched -t computed -t children -t parents",
    lost: ['empty-tables', 'sequences', 'views', 'routines', 'schemas', 'the table own is missing'],
    others: (filter: string) =>
      `for name in $(printf 'blog\\ncontest\\n' | grep ${filter}); do pg_dump --create $name; done`,
    spoiling: `${ROUNDING}; s/ADD CONSTRAINT .* FOREIGN KEY .*/ADD CHECK (true);/`,
  },
  {
    source: 'mysql',
    program: 'mariadbd',
    env: { MYSQL_DATABASE: 'shop', MYSQL_USER: 'backup' },
    dump: 'mysqldump -h localhost --single-transaction --databases shop',
    careless: 'mysqldump --skip-lock-tables shop',
    load: 'mysql shop',
    whole: 'mysqldump --routines shop',
    poor: 'mysqldump --skip-triggers --default-character-set=utf8 --ignore-table=shop.own shop',
    lost: ['four-byte-text', 'triggers', 'routines', 'the table own is missing'],
    others: (filter: string) => `mysqldump --databases $(printf 'blog\\ncontest\\n' | grep ${filter})`,
    spoiling: `${ROUNDING}; s/CONSTRAINT .* FOREIGN KEY .*/CHECK (true)/`,
  },
];

for (const { source, program, env, dump, careless, load } of servers)
  test.runIf(hasFence && isInstalled(program))(
    `${source} is saved, broken and restored`,
    { tags: 'long' },
    async () => {
      const backup = `if [ $RUN = 5 ]; then ${careless}; else ${dump}; fi >$BACKUP_DIR/dump`;
      const restore = `${load} <$BACKUP_DIR/dump`;
      const job = await opened(jobOf({ source, store: 'folder', keep: 1, env, backup, list: 'echo dump', restore }));
      const night = async (fault?: SourceFault) => {
        await job.renewSource?.(1, fault);
        const outcome = await job.backup?.().then(
          () => 'success',
          () => 'failure',
        );
        expect([job.hasSourceFaultStruck?.(), await job.sourceDamage?.()]).toEqual([fault !== undefined, undefined]);
        return { outcome, ...(await job.list())[0] };
      };
      expect(await night()).toMatchObject({ outcome: 'success', restorable: true, version: 1 });
      expect(await night('unreachable')).toMatchObject({
        outcome: 'failure',
        problem: expect.stringContaining('without its rows'),
      });
      expect(await night('dying')).toMatchObject({ outcome: 'failure', restorable: false });
      expect(await night('changing')).toMatchObject({ outcome: 'success', restorable: true, version: 4 });
      expect(await night('changing')).toMatchObject({
        outcome: 'success',
        problem: expect.stringContaining('mixes rows'),
      });
    },
  );

for (const { source, program, env, whole, poor, load, lost } of servers)
  test.runIf(hasFence && isInstalled(program))(
    `a dump of ${source} must have all sorts of data, and the sample`,
    { tags: 'long' },
    async () => {
      const sample = join(tempFolder(), 'own.sql');
      writeFileSync(
        sample,
        "CREATE TABLE own (name text); INSERT INTO own VALUES ('a'); CREATE TABLE orders (id integer);",
      );
      const backup = `if [ $RUN = 1 ]; then ${whole}; else ${poor}; fi >$BACKUP_DIR/$RUN`;
      const restore = `${load} <$BACKUP_DIR/$SNAPSHOT`;
      const job = await opened(
        jobOf({ source, store: 'folder', keep: 2, env, sample, backup, list: 'ls $BACKUP_DIR', restore }),
      );
      job.changeData?.([...fixedChanges(source).flat(), { is: 'sample' }]);
      for (const _ of [whole, poor]) {
        await job.renewSource?.(1);
        await job.backup?.();
      }
      const [first, second] = await job.list();
      expect(first).toEqual({
        id: '1',
        restorable: true,
        version: 1,
        ...(source === 'mysql' && { notRestored: ['databases'] }),
      });
      for (const words of lost)
        expect(second).toMatchObject({ isIncomplete: true, problem: expect.stringContaining(words) });
    },
  );

for (const { source, program, env, whole, load, others, spoiling } of servers)
  test.runIf(hasFence && isInstalled(program))(
    `a dump of ${source} must keep values exact, long tables whole, and all databases if any`,
    { tags: 'long' },
    async () => {
      const dumps = [`${whole}; ${others('.')}`, `${whole} | sed -E '${spoiling}'; ${others('-v test')}`];
      const backup = `if [ $RUN = 1 ]; then ${dumps[0]}; else ${dumps[1]}; fi >$BACKUP_DIR/$RUN`;
      const restore = `${load} <$BACKUP_DIR/$SNAPSHOT`;
      const job = await opened(
        jobOf({ source, store: 'folder', keep: 2, env, backup, list: 'ls $BACKUP_DIR', restore }),
      );
      const objects = ['dates', 'decimals', 'json', 'foreign key', 'generated column', 'index'] as const;
      job.changeData?.([
        ...objects.map((object) => ({ is: 'object', object }) as const),
        ...changesWith('large', source, 1).flat(),
        ...['blog', 'contest'].map((name) => ({ is: 'database', name }) as const),
      ]);
      for (const _ of dumps) {
        await job.renewSource?.(1);
        await job.backup?.();
      }
      const [first, second]: readonly ComparedSnapshot[] = await job.list();
      expect(first).toEqual({ id: '1', restorable: true, version: 1 });
      const sorts = ['dates', 'decimals', 'json', 'foreign-keys', 'generated-columns', 'long-rows', 'database-names'];
      for (const sort of [...sorts, 'indexes']) expect(second?.problem).toContain(`(${sort})`);
    },
  );

test.runIf(hasFence && isInstalled('mariadbd'))('a dump of mysql must keep its keys', { tags: 'long' }, async () => {
  const edits = 'case $RUN in 1) edit="s/PRIMARY KEY (.name.)/KEY (name)/" ;; 2) edit="s/UNIQUE KEY/KEY/" ;; esac';
  const backup = `${edits}; mysqldump app | sed "$edit" >$BACKUP_DIR/$RUN`;
  const restore = 'mysql app <$BACKUP_DIR/$SNAPSHOT';
  const job = await opened(
    jobOf({ source: 'mysql', store: 'folder', keep: 2, backup, list: 'ls $BACKUP_DIR', restore }),
  );
  job.changeData?.([{ is: 'object', object: 'index' }]);
  for (let night = 0; night < 2; night += 1) {
    await job.renewSource?.(1);
    await job.backup?.();
  }
  expect(await job.list()).toMatchObject([
    { problem: expect.stringContaining('indexed_rows_pkey is missing') },
    { problem: expect.stringContaining('the unique key code of indexed_rows is missing') },
  ]);
});

describe.runIf(hasFence && isInstalled('sqlite3'))('a live SQLite database', { tags: 'long' }, () => {
  const keysWith = (save: string) => ({
    ...archiveJob(save),
    source: 'sqlite',
    restore: 'cp $BACKUP_DIR/$SNAPSHOT $DESTINATION',
  });
  const sound = keysWith('sqlite3 -readonly $SOURCE ".backup .new"');
  const withLog = {
    ...keysWith('tar -cf .new -C $(dirname $SOURCE) app.db app.db-wal || :'),
    restore: 'mkdir $DESTINATION; tar -xmf $BACKUP_DIR/$SNAPSHOT -C $DESTINATION',
  };

  test.each([
    ['as people have it', { ...sound, paths: { '/var/lib/shop/shop.db': '$SOURCE' } }, /^conforms$/],
    ['the source is missing', { ...sound, paths: { '/var/lib/shop/shop.db': '$SOURCE' } }, /^conforms$/],
    ['the machine is lost', { ...sound, paths: { '/var/lib/shop/shop.db': '$SOURCE' } }, /^conforms$/],
    ['the source changes', { ...sound, consistent: true }, /^conforms$/],
    ['the data is large', keysWith('sqlite3 $SOURCE .dump | sqlite3 .new'), /^conforms$/],
    ['a rotation', withLog, /^conforms$/],
    ['the source changes', { ...withLog, consistent: true }, /^the source changes during the run; /],
    ['a rotation', keysWith('cp $SOURCE .new'), /latest rows are in the write-ahead log/],
    ['the source is missing', keysWith('sqlite3 $SOURCE ".backup .new"'), /no backup can be restored.*-readonly/],
    ['as people have it', keysWith('sqlite3 $SOURCE ".dump accounts orders" | sqlite3 .new'), /some_view is missing/],
    [
      'as people have it',
      keysWith('sqlite3 -readonly $SOURCE .dump | sed "/^CREATE INDEX/d; s/ UNIQUE//" | sqlite3 .new'),
      /the index sqlite_autoindex_indexed_rows_2 is missing.*the index rows_by_note is missing/,
    ],
    [
      'as people have it',
      keysWith('sqlite3 $SOURCE .dump | grep -v quoted | sqlite3 .new'),
      /the table other_text lacks 1 of 4 rows, such as "it's .* and;\\n-- on/,
    ],
    [
      'awkward values',
      keysWith(
        'sqlite3 $SOURCE .dump >.sql; if grep -qE "VIEW|FOREIGN|GENERATED" .sql; then exit 1; fi; grep -v quoted .sql | sqlite3 .new',
      ),
      /the table other_text lacks 1 of 4 rows/,
    ],
    ['a rotation', { ...sound, source: 'file' }, /say `source: sqlite`/],
  ])('in "%s" (%#)', async (scenario, keys, outcome) => {
    expect(await outcomeOf(keys, scenario)).toMatch(outcome);
  });
});

describe('a server that is not installed', () => {
  test('gets a message that says what to install', () => {
    vi.stubEnv('PATH', tempFolder());
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(() => serverProgram(['initdb'], [], 'apt-get install postgresql')).toThrow(
      /initdb is not on the PATH.*apt-get/,
    );
  });
});

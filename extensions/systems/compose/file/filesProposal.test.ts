// What `init compose` proposes for a backup that saves files beside its dump. The scripts and the proposed commands are
// run on folders of this machine, with two lines of shell in the place of the database.
import { execFileSync } from 'node:child_process';
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { projectOf } from '../testing/projects.ts';
import type { Mount, Service } from './project.ts';
import { proposalFor } from './proposal.ts';

const volume = (source: string, target: string): Mount => ({ type: 'volume', source, target });
const db: Service = { image: 'postgres:18', volumes: [volume('db', '/var/lib/postgresql')] };
const web: Service = {
  image: 'shop',
  depends_on: { db: {} },
  volumes: [volume('uploads', '/srv/uploads'), volume('config', '/srv/config')],
};

function backupIn(services: Record<string, Service>) {
  return parse(proposalFor(projectOf(services)).block)['x-tabletproof'].backup;
}

/** @param root stands for the root of the job's container. */
function proposedFor(script: string, root = '') {
  const volumes = ['uploads', 'config'].map((name) => ({ ...volume(name, `${root}/app/${name}`), read_only: true }));
  const backup = {
    image: 'postgres:18',
    command: ['bash', '-c', script],
    depends_on: { db: {} },
    environment: { APP: `${root}/app`, OUT: `${root}/backups` },
    volumes: [...volumes, volume('backups', `${root}/backups`)],
  };
  return backupIn({ web, db, backup });
}

/** Each call of `date` is a second later than the last. */
const PROGRAMS = `pg_dump() { if [ "$1" = -f ]; then echo "rows $DAY" >"$2"; else echo "rows $DAY"; fi; }
  psql() { cat; }
  date() { echo >>"$APP/../ticks"; command date -d "2030-01-0$DAY 03:00:0$(($(wc -l <"$APP/../ticks") % 10))" "$@"; }`;

test.each([
  'now=$(date +%F_%H%M%S); tar -czf $OUT/files-$now.tar.gz -C $APP/uploads .; pg_dump | gzip >$OUT/db-$now.sql.gz',
  'pg_dump >"$OUT/$(date +%Y%m%d-%H%M%S).sql"; tar czf "$OUT/$(date +%Y%m%d-%H%M%S).tgz" "$APP/uploads/"',
  'cd $OUT; day=`date +%F`; pg_dump -f $day.sql; gzip $day.sql; tar cf - -C $APP uploads config | gzip >$day.tar.gz',
  'to="$OUT/$(date +%s)"; mkdir $to.part; pg_dump >$to.part/db.sql; tar -cf $to.part/app.tar -C $APP .; mv $to.part $to',
  'to=$OUT/$(date +%F); mkdir -p "$to"; pg_dump >"$to/db.sql" && cp -a $APP/uploads "$to"',
  't=$(mktemp -d); pg_dump >$t/db.sql; tar -czf $OUT/all-$(date +%F).tar.gz -C $t db.sql -C $APP uploads; rm -r $t',
  'n=$(date +%F); cd $OUT; mkdir $n; pg_dump | gzip >$n/db.sql.gz; cp -r $APP/uploads $n/files; tar czf $n.tgz $n; rm -r $n',
  't=$(mktemp -d); pg_dump >$t/$(date +%s).sql; tar -cf $t/u.tar $APP/uploads; tar -cf $OUT/$(date +%F).tar -C $t .',
  'name=$OUT/$(date +%F); pg_dump >$name.tmp; mv $name.tmp $name.sql; cd $APP/uploads; tar --exclude x -cf $name.tar *',
])('each dump is restored with the files of its own run: %s', { tags: 'long' }, (script) => {
  const root = tempFolder();
  const uploads = join(root, 'app/uploads');
  for (const folder of ['app/uploads', 'app/config', 'backups']) mkdirSync(join(root, folder), { recursive: true });
  const run = (command: string, variables: object = {}): string => {
    const env = { PATH: process.env.PATH, TMPDIR: root, APP: `${root}/app`, OUT: `${root}/backups`, ...variables };
    const words = ['-eo', 'pipefail', '-c', `${PROGRAMS}\n${command.replaceAll('$$', '$')}`];
    return execFileSync('bash', words, { env, encoding: 'utf8', stdio: 'pipe' }).trim();
  };
  for (const DAY of ['1', '2']) {
    writeFileSync(join(uploads, DAY), DAY);
    run(script, { DAY });
  }
  const { files, list, restore } = proposedFor(script, root);
  expect(files).toEqual([uploads]);
  const restored = run(list)
    .split('\n')
    .map((SNAPSHOT) => {
      for (const name of readdirSync(uploads)) rmSync(join(uploads, name));
      return [run(restore, { SNAPSHOT }), ...readdirSync(uploads)];
    });
  expect(restored).toEqual([
    ['rows 1', '1'],
    ['rows 2', '1', '2'],
  ]);
});

const DUMP = 'pg_dump | gzip >$OUT/$(date +%F).sql.gz';

test.each([
  ['rsync -a --delete $APP/uploads/ $OUT/mirror/', ['/app/uploads'], 'cp -R /backups/mirror/. /app/uploads'],
  ['rsync -a $APP $OUT', ['/app/uploads'], 'cp -R /backups/app/uploads/. /app/uploads'],
  ['tar -cf $OUT/a.tar -C $APP/uploads docs', ['/app/uploads/docs'], 'tar -xf /backups/a.tar -C /app/uploads docs'],
])('one copy serves all dumps: %s', (copy, files, command) => {
  expect(proposedFor(`${DUMP}; ${copy}`)).toMatchObject({ files, restore: expect.stringContaining(` && ${command}`) });
});

test.each([
  ['settings, which no row names', 'tar -cf $OUT/$(date +%F).tar $APP/config'],
  ['an incremental archive', 'tar -g $OUT/state -cf $OUT/$(date +%F).tar $APP/uploads'],
  ['a name that does not tell the dump', 'tar -cf $OUT/$(date +%s).tar $APP/uploads'],
  ['a name with an unknown part', 'tar -cf $OUT/$RANDOM.tar $APP/uploads'],
  ['a copy on another machine', 'rsync -a $APP/uploads/ nas:/backups'],
])('only the database is proposed beside %s', (_, copy) => {
  const { files, restore } = proposedFor(`${DUMP}; ${copy}`);
  expect([files, restore]).toEqual([undefined, expect.stringMatching(/^gunzip [^&]*$/)]);
});

test('a job that pauses the application is not tried with uploads', () => {
  const script = `tar -cf $OUT/a.tar $APP/uploads; ${DUMP}`;
  expect(proposedFor(script).notPromised).toBeUndefined();
  expect(proposedFor(`occ maintenance:mode --on; ${script}`).notPromised).toHaveProperty('uploading');
});

test("Zammad's backup is proposed with its files, and with its own account where it lacks the server's", () => {
  const zammad: Service = {
    image: 'ghcr.io/zammad/zammad:7',
    depends_on: { db: {} },
    environment: { POSTGRESQL_USER: 'desk', POSTGRESQL_PASS: 'zammad-example', POSTGRESQL_DB: 'desk', HOLD_DAYS: '10' },
    volumes: [volume('storage', '/opt/zammad/storage'), volume('backups', '/var/tmp/zammad')],
  };
  expect(backupIn({ db, web: zammad, backup: { ...zammad, command: ['zammad-backup'] } })).toMatchObject({
    list: 'ls -d /var/tmp/zammad/[0-9]*[0-9]_zammad_db.psql.gz',
    restore: expect.stringMatching(
      /PGPASSWORD="\$\$POSTGRESQL_PASS" psql -q -h db -U desk .* -C \/ opt\/zammad\/storage$/,
    ),
    files: ['/opt/zammad/storage'],
    keepDays: 10,
  });
});

// What `init compose` proposes for the file of an application: its database, and the backup of that.
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { projectOf } from '../testing/projects.ts';
import type { Mount, Service } from './project.ts';
import { proposalFor } from './proposal.ts';
import { referenceFlaws, withReferencesFilled } from './references.ts';
import { noteSecretsOf } from './secrets.ts';

type Services = Record<string, Service>;

const volume = (source: string, target = '/data'): Mount => ({ type: 'volume', source, target });
const using = (...names: string[]) => ({ depends_on: Object.fromEntries(names.map((name) => [name, {}])) });

function textFor(services: Services): string {
  const project = projectOf(services);
  noteSecretsOf(project);
  return proposalFor(project, project).block;
}

const blockFor = (services: Services) => parse(textFor(services))['x-tabletproof'];

const db: Service = {
  image: 'postgres:18',
  environment: { POSTGRES_USER: 'shop', POSTGRES_DB: 'orders', POSTGRES_PASSWORD: 'hunter22' },
  volumes: [volume('db', '/var/lib/postgresql')],
};
const web: Service = { image: 'shop', volumes: [volume('files', '/srv')], ...using('db') };
const peer = (source: string, image = 'ledger'): Service => ({ image, volumes: [volume(source)] });

test.each<[string, Services, object]>([
  ['web and worker', { web, worker: web, db }, { client: 'postgres', nodes: ['db'], skip: ['web', 'worker'] }],
  [
    'two caches',
    { web, db, jobs: { image: 'redis' }, pages: { image: 'redis' } },
    { client: 'postgres', nodes: ['db'], skip: ['web', 'jobs', 'pages'] },
  ],
  [
    'replicas that need no other service',
    {
      php: { image: 'php' },
      watcher: { image: 'watcher', ...using('main') },
      main: { image: 'redis' },
      copy: { image: 'redis', command: ['redis-server', '--slaveof', 'main', '6379'] },
    },
    { nodes: ['main', 'copy'], skip: ['php'] },
  ],
  [
    'a second database',
    { 'keycloak-db': { image: 'postgres' }, keycloak: { image: 'keycloak', ...using('keycloak-db') }, web, db },
    { nodes: ['db'], skip: ['keycloak-db', 'keycloak', 'web'] },
  ],
  [
    'a replica beside an unrelated server',
    { web, db, 'db-replica': { image: 'postgres' }, wiki: { image: 'postgres' } },
    { nodes: ['db', 'db-replica'], leader: 'db' },
  ],
  ['an image of any name', { web, db: { ...db, image: 'pgvecto-rs' } }, { client: 'postgres', nodes: ['db'] }],
  [
    'an application whose image ends with the name of its database, and a container that only holds the volume',
    { web: { ...web, image: 'example/shop-postgres' }, db, 'db-data': { ...db, image: 'busybox' } },
    { nodes: ['db'], skip: ['web', 'db-data'] },
  ],
  [
    'a replica whose image ends with the name of its server',
    {
      db,
      'db-2': { image: 'example/tuned-postgres', volumes: [volume('two', '/var/lib/postgresql')], ...using('db') },
    },
    { nodes: ['db', 'db-2'] },
  ],
  ['peers without volumes', { peer1: { image: 'ledger' }, peer2: { image: 'ledger' } }, { nodes: ['peer1', 'peer2'] }],
  [
    'more voters than nodes',
    {
      ...{ data1: peer('a'), data2: peer('b') },
      ...{ c1: peer('c', 'coordinator'), c2: peer('d', 'coordinator'), c3: peer('e', 'coordinator') },
    },
    { client: 'commands', nodes: ['data1', 'data2'] },
  ],
  [
    'a backup of a volume',
    {
      backup: {
        image: 'offen/docker-volume-backup',
        volumes: [volume('site', '/backup/site'), volume('b', '/archive')],
      },
      site: { image: 'nginx', volumes: [volume('site')] },
    },
    { nodes: ['site'], backup: { service: 'backup', run: 'backup', restore: 'tar -xf "$$SNAPSHOT" -C /' } },
  ],
])('the data is found beside %s', (_, services, expected) => {
  expect(blockFor(services)).toMatchObject(expected);
});

test('every store with a client is proposed, the others are named, and no cache is assumed', () => {
  const services = {
    ...{ web, db, jobs: { image: 'redis:7' }, search: { image: 'elasticsearch:8' } },
    files: { image: 'minio/minio', command: ['server', '/data'], volumes: [volume('objects')] },
  };
  const { stores, caches } = blockFor(services);
  expect(stores).toEqual({
    jobs: { client: 'redis', nodes: ['jobs'], leader: 'jobs' },
    files: { client: 's3', nodes: ['files'] },
  });
  expect(caches).toBeUndefined();
  expect(textFor(services)).toMatch(/search \(elasticsearch:8\).*client: commands/);
  expect(textFor(services)).toMatch(/^ {2}# caches: \[jobs, search\]$/m);
  expect(proposalFor(projectOf(services)).packages).toEqual(['pg', 'ioredis']);
});

test('a further store that needs a service which its keys do not name says what to skip', () => {
  const files = { image: 'minio/minio', command: ['server', '/data'] };
  const buckets = { image: 'minio/minio', entrypoint: ['mc', 'mb', 'local/uploads'], ...using('files') };
  expect(blockFor({ web, db, files, buckets }).stores.files.skip).toEqual(['web', 'db']);
});

test('a second database is proposed with its own backup', () => {
  const nightly = { image: 'prodrigestivill/postgres-backup-local', environment: { POSTGRES_HOST: 'auth' } };
  const auth = { image: 'postgres:18', volumes: [volume('auth', '/var/lib/postgresql')] };
  const text = textFor({ web, db, auth, nightly: { ...nightly, volumes: [volume('dumps', '/backups')] } });
  expect(parse(text)['x-tabletproof'].stores.auth.backup.service).toBe('nightly');
  expect(text).not.toContain('looks like a backup service');
});

/** A backup service that mounts this script. */
function withScript(image: string, script: string, environment: Record<string, string>): Service {
  const source = join(tempFolder(), 'nightly.sh');
  writeFileSync(source, `#!/bin/bash\n${script}`);
  const volumes = [{ type: 'bind', source, target: '/nightly.sh' }, volume('backups', '/backups')];
  return { image, command: ['sh', '-c', 'while sleep 1d; do /nightly.sh; done'], environment, volumes, ...using('db') };
}

const mysql: Service = { image: 'mysql', environment: { MYSQL_ROOT_PASSWORD: 'hunter22', MYSQL_DATABASE: 'orders' } };

test.each<[string, Service, string]>([
  [
    'pg_dump | gzip >/backups/$(date +%F).sql.gz',
    db,
    'gunzip -c "$$SNAPSHOT" | PGPASSWORD="$$DB_PASS" psql -q -h db -U shop -d orders',
  ],
  [
    'pg_dump -Fc -f /backups/$(date +%F).dump',
    db,
    'cat "$$SNAPSHOT" | PGPASSWORD="$$DB_PASS" pg_restore --clean --if-exists -h db -U shop -d orders',
  ],
  [
    'mysqldump orders | zstd >/backups/$(date +%F).sql.zst',
    mysql,
    'zstd -dc "$$SNAPSHOT" | MYSQL_PWD="$$DB_PASS" mysql -h db -u root orders',
  ],
  [
    'mongodump --gzip --archive=/backups/$(date +%F).gz',
    { image: 'mongo' },
    'mongorestore --host db --gzip --archive="$$SNAPSHOT"',
  ],
])('a restore is proposed for %s', (script, node, restore) => {
  const backup = withScript(node.image ?? '', `${script}\nfind /backups -mtime +7 -delete`, { DB_PASS: 'hunter22' });
  expect(blockFor({ db: node, nightly: backup })).toMatchObject({
    nodes: ['db'],
    backup: { service: 'nightly', run: 'bash /nightly.sh', restore, keep: 1, keepDays: 7 },
  });
});

test('the days of a backup are found in any variable that its script gives to find', () => {
  const nightly = withScript('postgres', 'pg_dump >/backups/a.sql\nfind /backups -mtime "+$PRUNE" -delete', {
    PRUNE: '9',
  });
  expect(blockFor({ db, nightly }).backup.keepDays).toBe(9);
});

test('an inline loop is referred to, and the reference stands for one round of it', () => {
  const round = 'echo spelled-out | pg_dump -h db >/backups/$(date +%F).sql;';
  const command = ['sh', '-c', `set -e\nwhile true; do ${round} sleep 86400; done`];
  const services = { db, backup: { image: 'postgres', command, volumes: [volume('b', '/backups')] } };
  const text = textFor(services);
  expect(text).not.toMatch(/spelled-out|pg_dump/);
  const project = { ...projectOf(services), ...parse(text) };
  expect(project['x-tabletproof'].backup.run).toBe('{{backup.script}}');
  expect(withReferencesFilled(project)['x-tabletproof']).toMatchObject({ backup: { run: `set -e\n${round}` } });
  expect(referenceFlaws({ ...project, services: { db, backup: { command: ['crond', '-f'] } } })).toMatchObject([
    { found: 'backup has no script of which one round can be run' },
  ]);
});

test('a script with a loop of its own is proposed for one round, whose exit code is kept', () => {
  const job = 'sleep 0; while true; do\n  echo pg_dump; (exit 3)\n  sleep "$PAUSE" # a day\ndone\n';
  const backup = withScript('postgres', `PAUSE=1d; echo a.sql; ${job}`, {});
  const run = blockFor({ db, backup }).backup.run.replaceAll('$$', '$');
  const command = run.replace('/nightly.sh', backup.volumes?.[0]?.source);
  expect(spawnSync('sh', ['-c', command], { encoding: 'utf8' })).toMatchObject({
    stdout: 'a.sql\npg_dump\n',
    status: 3,
  });
  // This one would end before its first backup.
  expect(
    blockFor({ db, backup: withScript('postgres', `sleep "$PAUSE"; echo a.sql; ${job}`, {}) }).backup,
  ).toBeUndefined();
});

test('a guessed restore keeps the variables of Compose', () => {
  const command = ['sh', '-c', 'pg_dump postgres://shop:resolved@db >/backups/a.sql'];
  const project = projectOf({
    db,
    backup: { image: 'postgres', command, volumes: [volume('b', '/backups')], ...using('db') },
  });
  const sources = [{ value: 'shop', service: 'db', names: 'POSTGRES_USER', written: '$DB_USER' }];
  const { backup } = parse(proposalFor(project, project, { sources }).block)['x-tabletproof'];
  expect(backup.restore).toContain("-U '$DB_USER' -d orders");
});

test('a backup that cannot be guessed or imitated leaves a block for the database alone', () => {
  const encrypted = withScript('postgres', 'pg_dump | age -r $KEY >/backups/$(date +%F).sql.age', {});
  expect(blockFor({ db, backup: encrypted })).toEqual({
    client: 'postgres',
    nodes: ['db'],
    leader: 'db',
    skip: ['backup'],
  });
  expect(textFor({ db, backup: encrypted })).toMatch(/# +restore: "" # fill this in/);
  const remote = { image: 'restic/restic', environment: { RESTIC_REPOSITORY: 'sftp:nas:/b' }, ...using('db') };
  expect(textFor({ db, backup: remote })).toContain('remote in RESTIC_REPOSITORY (sftp)');
});

test('the kit is told to write to the database that the backup saves', () => {
  const backup = withScript('mongo', 'mongodump --uri $URI --archive=/backups/a.archive', {
    URI: 'mongodb://db/shop?w=1',
  });
  expect(blockFor({ db: { image: 'mongo' }, backup }).database).toBe('shop');
});

test('the backups are sought where the script writes, whatever another volume is called', () => {
  const backup = {
    image: 'postgres',
    command: ['sh', '-c', 'while true; do pg_dump -h db | gzip >"$TARGET/$(date +%s).sql.gz"; sleep 1d; done'],
    environment: { TARGET: '/srv/out' },
    volumes: [volume('backup-unused', '/var/lib/postgresql/data'), volume('out', '/srv/out')],
  };
  expect(blockFor({ db, backup }).backup.list).toMatch(/^find \/srv\/out /);
});

test('a script that can compress in two ways has both listed, and mongorestore gets a plain path', () => {
  const script =
    'mongodump --out=$D\n[ $COMP = bzip2 ] && END=.tar.bz2 || END=.tgz\ntar -caf /backups/$(date +%F)$END $D';
  const { list, restore } = blockFor({ db: { image: 'mongo' }, backup: withScript('mongo', script, {}) }).backup;
  expect(list).toContain("\\( -name '*.tar.bz2' -o -name '*.tgz' \\)");
  expect(restore).toMatch(/mongorestore --host db "\$\$\(dirname "\$\$\(dirname /);
});

test("a script that also archives the application's files has its dumps listed", () => {
  const script = 'tar -czf /backups/$(date +%F).tar.gz /srv &&\npg_dump |\n  gzip >"$DUMPS/$(date +%F).gz"';
  const backup = withScript('postgres', script, { DUMPS: '/out' });
  const volumes = [...(backup.volumes ?? []), volume('out', '/out')];
  expect(blockFor({ db, backup: { ...backup, volumes } }).backup.list).toMatch(/^find \/out -type f -name '\*\.gz'/);
});

test('a dump whose name the script first puts into a variable is told from the archive beside it', () => {
  const script = [
    'rows="$OUT/db-$(date +%F).gz"',
    'pg_dump | gzip >"$rows.part" && mv "$rows.part" "$rows"',
    'tar -czf "$OUT/files-$(date +%F).tar.gz" /srv',
  ].join('\n');
  const { list, restore } = blockFor({ db, backup: withScript('postgres', script, { OUT: '/backups' }) }).backup;
  expect(list).toBe("find /backups -type f -name '*.gz' ! -name '*.tar.gz' ! -name '.*'");
  expect(restore).toMatch(/^gunzip -c "\$\$SNAPSHOT" \| psql/);
});

// Flawed and sound backup services on a real PostgreSQL. These tests need the images `base` and `postgres` of
// tools/compose/standIns.sh, and run only on an engine of tools/compose/withEngine.sh, which sets the variable below.
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { isWhole } from '../../../../adapters/testing/effort.ts';
import { checkSystem } from '../../runner/checkSystem.ts';
import { composeSystem } from '../index.ts';

const DATA = 'data:/var/lib/postgresql/data';
const NAME = '/backups/$(date +%F)';
const SOUND = `pg_dump >/backups/.new && sync /backups/.new && mv /backups/.new ${NAME} && sync /backups`;

interface Variant {
  readonly volumes?: readonly string[];
  readonly environment?: object;
  readonly service?: string;
  readonly run: string;
  readonly list?: string;
  readonly restore?: string;
  readonly keepDays?: number;
}

/** Checks a backup in one scenario. Gives the findings or else the verdict, and the loss in the table. */
async function outcomeOf({ volumes = ['./backups:/backups'], environment, ...keys }: Variant, scenario: string) {
  const folder = tempFolder();
  mkdirSync(join(folder, 'backups'));
  writeFileSync(join(folder, 'backups/real'), 'a real backup');
  const login = { PGHOST: 'db', PGUSER: 'postgres', PGPASSWORD: 'hunter22' };
  const backup = { service: 'job', list: 'ls /backups', restore: 'psql -qf /backups/$SNAPSHOT', ...keys };
  const file = {
    services: {
      db: {
        image: 'postgres:15',
        environment: { POSTGRES_PASSWORD: 'hunter22', PGUSER: 'postgres' },
        volumes: [DATA, ...(backup.service === 'db' ? volumes : [])],
      },
      job: { image: 'postgres:15', command: 'sleep 1000', environment: { ...login, ...environment }, volumes },
    },
    volumes: { data: {} },
    'x-tabletproof': { client: 'postgres', nodes: ['db'], diskGigabytes: 1, backup },
  };
  const path = join(folder, 'compose.yaml');
  writeFileSync(path, stringify(file).replaceAll('$', '$$$$'));
  const options = { scenarios: [scenario], jobs: 1, shrinkExecutions: 0, bail: true };
  const { findings, verdict, totals, interrupted } = await checkSystem(composeSystem(path), options);
  expect(readdirSync(join(folder, 'backups'))).toEqual(['real']);
  const said = findings[0]?.failure.kind ?? interrupted?.message ?? verdict;
  return `${said}; ${totals?.incidents?.[0]?.costs[0]?.text}`;
}

const archive = { volumes: ['./backups:/backups', 'data:/data:ro'], restore: 'cp -a /backups/$SNAPSHOT/. /data' };
const expiring = (age: string) => ({ run: `${SOUND} && find /backups -type f ${age} -delete`, keepDays: 7 });

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE === '1' && isWhole)('a backup service', { timeout: 300_000 }, () => {
  test.each<[string, Variant, string, RegExp]>([
    [
      'on the volume of the database',
      { volumes: ['data:/backups'], run: `pg_dump >${NAME}.sql`, list: 'cd /backups; ls *.sql' },
      'a backup is taken',
      /no backup is left, since the backups lie on the volume.*; everything: the backups lie on that disk/,
    ],
    [
      'that dumps one table after the other',
      { run: `{ pg_dump -T tabletproof_rows; pg_dump -t tabletproof_rows; } >${NAME}` },
      'a backup is taken',
      /the copy is not consistent/,
    ],
    ['that deletes first', { run: `rm -f /backups/*; ${SOUND}` }, 'backup job is killed', /gives up a backup before/],
    ['that writes under the final name', { run: `pg_dump >${NAME}` }, 'backup job is killed', /has its name before/],
    ['that never syncs', { run: `pg_dump >${NAME}` }, 'power fails after a backup', /does not sync/],
    [
      "that never syncs, and has AWS' key",
      { run: `pg_dump >${NAME}`, environment: { AWS_ACCESS_KEY_ID: 'example-key' } },
      'power fails after a backup',
      /does not sync/,
    ],
    [
      'that saves no key or index',
      { run: `pg_dump --section=pre-data --section=data >${NAME}` },
      'a backup is taken',
      /differs from its source|cannot be restored/,
    ],
    ['that keeps seven days', expiring('-mtime +6'), 'backup stays', /^conforms/],
    ['that keeps seven minutes', expiring('-mmin +7'), 'backup stays', /lost too early/],
    ['that hides a full disk', { run: `${SOUND}; true` }, "backup's disk is full", /success without a backup/],
    [
      'that saves another database',
      { run: `pg_dump template1 >${NAME}` },
      'a backup is taken',
      /name that under database/,
    ],
    ['that saves nothing', { run: `pg_dump --wrong | cat >${NAME}` }, 'a backup is taken', /; everything: no backup/],
    ['whose restore is wrong', { run: SOUND, restore: 'psql -c "SELECT 1"' }, 'a backup is taken', /cannot be checked/],
    [
      'in the container of the database, with a PATH of its own',
      { service: 'db', run: `PATH=/usr/bin:/bin; ${SOUND}` },
      'backup job is killed',
      /^conforms/,
    ],
    [
      'that copies the files of a live server',
      { ...archive, run: `mkdir /backups/.new; cp -a /data/. /backups/.new; mv /backups/.new ${NAME}` },
      'database is down during a backup',
      /^conforms/,
    ],
  ])('%s', async (_, variant, scenario, expected) => {
    expect(await outcomeOf(variant, scenario)).toMatch(expected);
  });
});

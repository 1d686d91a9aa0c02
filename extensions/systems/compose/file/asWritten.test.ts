import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { projectOf } from '../testing/projects.ts';
import { forShell, valuesAsWritten } from './asWritten.ts';
import { mapValues, type Service } from './project.ts';
import { proposalFor } from './proposal.ts';
import { referenceFlaws, withReferencesFilled } from './references.ts';

const variable = (name: string): string => `$\{${name}}`;

/** The proposal for services that are written in one way, and that Compose has resolved to the other. */
function proposed(written: object, resolved: Readonly<Record<string, Service>>, dotEnv: string) {
  const folder = tempFolder();
  const path = join(folder, 'compose.yaml');
  writeFileSync(path, stringify({ services: written }));
  writeFileSync(join(folder, '.env'), dotEnv);
  const project = projectOf(resolved);
  const { block, switchover } = proposalFor(
    project,
    project,
    valuesAsWritten({ paths: [path], folder, project, notes: [] }),
  );
  return { block: block.replace(/^ {2}# (?=backup:| )/gm, '  '), switchover };
}

const db = { image: 'postgres', environment: { POSTGRES_USER: 'shop', POSTGRES_DB: 'shop', PGDATA: '/srv/pg' } };
const backup: Service = {
  image: 'postgres',
  depends_on: { db: {} },
  command: ['sh', '-c', 'pg_dump -h db >/backups/a.sql'],
  environment: { KEEP_DAYS: '14', PGUSER: 'shop' },
  volumes: [{ type: 'volume', source: 'backups', target: '/backups' }],
};

test('a block keeps each variable, also where two have the same value', () => {
  const environment = { POSTGRES_USER: '$OWNER', POSTGRES_DB: '$SCHEMA', PGDATA: `/srv/${variable('FOLDER')}` };
  const written = { db: { environment }, backup: { environment: [`KEEP_DAYS=${variable('KEPT:-14')}`] } };
  const { block } = proposed(written, { db, backup }, 'OWNER=shop\nSCHEMA=shop\nFOLDER=pg\n');
  expect(parse(block)['x-tabletproof']).toMatchObject({
    data: environment.PGDATA,
    backup: { keepDays: variable('KEPT:-14'), restore: expect.stringContaining("-U '$OWNER' -d '$SCHEMA'") },
  });
});

test('a value from an env_file comes from .env, or else from its service', () => {
  const written = { db: { env_file: '.env' }, backup: { env_file: 'backup.env' } };
  const { block } = proposed(written, { db, backup }, 'POSTGRES_DB=shop\n');
  expect(parse(block)['x-tabletproof'].backup.restore).toContain(
    `-U '{{backup.env.PGUSER}}' -d '${variable('POSTGRES_DB')}'`,
  );
});

const owned = { ...db, environment: { POSTGRES_USER: 'hidden owner', POSTGRES_DB: 'hidden', PGDATA: '/hidden' } };
const job = (environment: Record<string, string>, more: Service = {}) => ({ ...backup, environment, ...more });
const member = { image: 'mongo', command: ['mongod', '--replSet', '$MONGO_REPLICA_SET', '--port', '$PORT'] };
const inSet = { ...member, environment: { MONGO_REPLICA_SET: 'hidden', PORT: '377' } };

test.each<[string, Record<string, Service>]>([
  ['an account and a folder', { db: owned, backup: job({}) }],
  ['another database', { db: owned, backup: job({ PGDATABASE: 'hidden2', KEEP_DAYS: '377' }) }],
  ['a list of databases', { db: owned, backup: job({ POSTGRES_DB: 'hidden2,hidden3' }) }],
  ['a URL', { db: owned, backup: job({ DATABASE_URL: 'postgres://db/hidden2' }) }],
  ['a suffix', { db: owned, backup: job({ BACKUP_SUFFIX: '.hidden.gz' }, { image: 'postgres-backup-local' }) }],
  [
    'a stanza',
    { db: owned, backup: job({ PGBACKREST_STANZA: 'hidden' }, { command: ['sh', '-c', 'pgbackrest backup'] }) },
  ],
  ['a replica set', { a: inSet, b: inSet }],
])('no value of an env_file is written, and the kit finds each again: %s', (_, services) => {
  const written = mapValues(services, () => ({ env_file: 'own.env' }));
  const { block, switchover } = proposed(written, services, '');
  expect(block + switchover).not.toMatch(/hidden|377/);
  const project = projectOf(services);
  const literal = proposalFor(project).block.replace(/^ {2}# (?=backup:| )/gm, '  ');
  const unquoted = (value: unknown) => JSON.stringify(value).replace(/['"\\]/g, '');
  expect(literal).toMatch(/hidden/);
  expect(unquoted(withReferencesFilled({ ...project, ...parse(block) })['x-tabletproof'])).toBe(
    unquoted(parse(literal)['x-tabletproof']),
  );
});

test('a reference to a variable that its service lacks is refused, and other braces stay', () => {
  const project = { ...projectOf({ db }), 'x-tabletproof': { user: '{{db.env.GONE}}', write: '{{a.env.B}} {{.Id}}' } };
  expect(referenceFlaws(project)).toMatchObject([{ pointer: '/x-tabletproof/user', found: 'db has no variable GONE' }]);
  expect(withReferencesFilled(project)).toEqual(project);
});

test('a switchover keeps the variable of a port', () => {
  const a = { image: 'valkey/valkey', command: ['valkey-server', '--port', '6391'] };
  const b = { image: 'valkey/valkey', command: ['valkey-server', '--replicaof', 'a', '6391'] };
  const { switchover } = proposed({ a: { command: 'valkey-server --port $A' } }, { a, b }, 'A=6391\n');
  expect(switchover).toContain('valkey-cli -p $A failover');
  expect(switchover).not.toContain('6391');
});

test('a shell does not fall back on a default, since .env may name another folder', () => {
  expect(forShell(`${variable('ROOT:-/srv')}/$NAME`)).toEqual({
    word: `"${variable('ROOT:?')}/${variable('NAME:?')}"`,
    variables: ['ROOT', 'NAME'],
  });
});

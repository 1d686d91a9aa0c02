import { expect, test } from 'vitest';
import { projectOf } from '../testing/projects.ts';
import type { WrittenBackup } from './backup.ts';
import { backupCoverageOf } from './backupCoverage.ts';
import type { Mount, Service } from './project.ts';

const volume = (source: string, target: string): Mount => ({ type: 'volume', source, target });
const bind = (source: string, target: string): Mount => ({ type: 'bind', source, target });
const depends_on = { db: {}, queue: {} };
const db: Service = { image: 'postgres:18', volumes: [volume('db', '/var/lib/postgresql')] };
const queue: Service = { image: 'valkey/valkey:9', volumes: [volume('queue', '/data')] };
const web: Service = {
  image: 'shop',
  depends_on,
  volumes: [
    volume('uploads', '/srv/uploads'),
    bind('/nowhere/shop/media', '/srv/media'),
    volume('model-cache', '/srv/models'),
    volume('logs', '/var/log/shop'),
    bind('/nowhere/shop/src', '/srv/app'),
  ],
};
const job = (...volumes: Mount[]): Service => ({ image: 'postgres:18', command: ['pg_dump'], depends_on, volumes });

function coverageOf(services: Record<string, Service>, keys?: Partial<WrittenBackup>, caches: string[] = []) {
  const backup = keys && { backup: { service: 'backup', run: 'save', list: 'ls', restore: 'load', ...keys } };
  const project = projectOf(services);
  return backupCoverageOf(project, project, [{ client: 'postgres', nodes: ['db'], ...backup }], caches);
}

const UPLOADS = 'the files in the volume uploads (/srv/uploads in web)';
const MEDIA = 'the files in the folder media (/srv/media in web)';

test('without a backup, each store and each volume of files is named once, but no cache, log or code', () => {
  const { withoutBackup } = coverageOf({ web, worker: web, db, queue });
  expect(withoutBackup).toEqual(['the data of db', 'the data of queue', UPLOADS, MEDIA]);
  expect(coverageOf({ db }).withoutBackup).toEqual([]);
});

test('a dump covers only its own database, whatever else its service waits for', () => {
  const services = { web, db, queue, backup: job() };
  expect(coverageOf(services).withoutBackup).toEqual(['the data of queue', UPLOADS, MEDIA]);
  expect(coverageOf(services, {}, ['queue']).withoutBackup).toEqual([UPLOADS, MEDIA]);
});

test('files that the backup mounts count as unchecked until the block names them', () => {
  const services = { web, db, backup: job(volume('uploads', '/uploads'), bind('/nowhere/shop', '/shop')) };
  expect(coverageOf(services, { files: ['/uploads'] })).toEqual({
    withoutBackup: [],
    unchecked: [expect.stringMatching(/^the backup of \/shop\/media \(/)],
  });
  expect(coverageOf(services, { files: ['/uploads', '/shop/media'] }).unchecked).toEqual([]);
});

test("nothing is said to lack a backup if a job has Docker's socket", () => {
  const backup = job(bind('/var/run/docker.sock', '/var/run/docker.sock'));
  expect(coverageOf({ web, db, queue, backup }).withoutBackup).toEqual([]);
});

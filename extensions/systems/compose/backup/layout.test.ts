import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { storageFor } from '../copy/storage.ts';
import type { Service } from '../file/project.ts';
import { clusterOf } from '../testing/projects.ts';
import { layoutOf } from './layout.ts';

const data = { type: 'volume', source: 'data', target: '/var/lib/mysql' };

function clusterWith(job: Service, keys: object = {}, nodes = ['a']) {
  const backup = { service: 'job', run: 'save', list: 'ls /backups', restore: 'mysql <$SNAPSHOT', ...keys };
  return clusterOf({ a: { volumes: [data] }, job: { command: ['crond'], ...job } }, { nodes, backup });
}

test("the schedule of the service runs in neither copy, and the host's folder for backups is never mounted", () => {
  const source = tempFolder();
  writeFileSync(join(source, 'real.sql'), 'real');
  const cluster = clusterWith({ volumes: [{ type: 'bind', source, target: '/backups' }] });
  expect(cluster.project.services.job).toBeUndefined();
  const { cluster: copy = cluster } = layoutOf(cluster) ?? {};
  expect(copy.project.services.job).toMatchObject({
    command: [],
    entrypoint: ['sh', '-c', expect.stringContaining('sleep')],
  });
  const storage = storageFor(copy, new Map());
  expect(storage.mountsOf('job')).toMatchObject([{ type: 'volume', source: 'disk2', target: '/backups' }]);
  expect(storage.volumes).toEqual([]);
});

test('an archive of the volume is restored offline, by a second container that may write to it', () => {
  const job = { volumes: [{ ...data, target: '/data', read_only: true }] };
  const layout = layoutOf(clusterWith(job, { restore: 'tar -xf $SNAPSHOT -C /data' }));
  const { job: saving, 'job-restore': restoring } = layout?.cluster.project.services ?? {};
  expect(layout).toMatchObject({ isOffline: true, restorer: 'job-restore' });
  expect([saving, restoring].map((service) => service?.volumes?.[0]?.read_only)).toEqual([true, false]);
  expect(layoutOf(clusterWith(job))).toMatchObject({ isOffline: false, restorer: 'job' });
});

test.each([
  ['S3_ENDPOINT', 'https://s3.example.com', 'http://tabletproof-gate:9000'],
  ['AWS_ENDPOINT', 's3.example.com', 'tabletproof-gate:9000'],
  ['RESTIC_REPOSITORY', 's3:https://s3.example.com/shop', 's3:http://tabletproof-gate:9000/shop'],
  ['S3_ENDPOINT', 'http://b:9000', 'http://b:9000'],
])('%s=%s becomes %s', (name, given, redirected) => {
  const layout = layoutOf(clusterWith({ environment: { [name]: given } }));
  expect(layout?.cluster.project.services.job?.environment?.[name]).toBe(redirected);
  expect(layout?.usesKitBucket).toBe(given !== redirected);
});

const socket = { type: 'bind', source: '/var/run/docker.sock', target: '/var/run/docker.sock' };

test.each<[Service, object, RegExp]>([
  [{ volumes: [socket] }, {}, /job has Docker's socket.*Remove it for the test/s],
  [{ environment: { BORG_REPO: 'ssh://me@nas/./shop' } }, {}, /remote in BORG_REPO \(ssh\).*mounted folder/s],
  [{}, { offline: true }, /job does not mount the volume/],
  [{}, { files: ['/uploads'] }, /\/uploads lies in no named volume/],
  [{ volumes: [{ ...data, source: 'files' }] }, { files: ['/var/lib/mysql/..'] }, /lies in no named volume/],
  [{ volumes: [{ ...data, target: '/data' }] }, { files: ['/data/uploads'] }, /lies in the volume of the database/],
  [{}, { notPromised: { powr: 'a battery' } }, /did you mean power/],
  [{}, { service: 'jobs' }, /jobs is no service.*did you mean job/],
])('a backup is refused for %j %j', (job, keys, message) => {
  expect(() => layoutOf(clusterWith(job, keys))).toThrow(message);
});

test('the backup of several nodes is refused', () => {
  expect(() => layoutOf(clusterWith({}, {}, ['a', 'b']))).toThrow('more than one server');
});

test("the application's files get a disk that a restore may write, and the host's folder is never mounted", () => {
  const job = { volumes: [{ type: 'bind', source: tempFolder(), target: '/app', read_only: true }] };
  const layout = layoutOf(clusterWith(job, { files: ['/app/uploads/'] }));
  expect(layout?.fileFolders).toEqual(['/app/uploads']);
  const mounts = layout && storageFor(layout.cluster, new Map()).mountsOf('job');
  expect(mounts).toMatchObject([{ type: 'volume', source: 'disk2', target: '/app', read_only: false }]);
});

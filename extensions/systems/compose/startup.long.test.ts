// Starts that take their time. These tests need the images `base`, `valkey`, `mariadb` and `postgres` of
// tools/compose/standIns.sh, and run only on an engine of tools/compose/withEngine.sh, which sets the variable below.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { closeAfterTest, tempFolder } from '../../../adapters/testing/cleanup.ts';
import { Engine } from '../../host/containers/engine.ts';
import { Scope } from '../../host/processes/scope.ts';
import { checkSystem } from '../runner/checkSystem.ts';
import { startupHints } from '../runner/logs.ts';
import type { Store } from '../stores/driver/store.ts';
import { composeSystem } from './index.ts';
import { createFixedNetworks } from './networks.ts';
import { Stack } from './stack.ts';
import { clusterOf } from './testing/projects.ts';

const slowStore = `
services:
  store: { image: 'valkey/valkey:9', command: valkey-server }
x-tabletproof:
  client: commands
  nodes: [store]
  service: store
  setup: [{ service: store, run: valkey-cli ping }]
  write: valkey-cli sadd ids $$ID
  read: valkey-cli smembers ids`;

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE === '1')('a start', () => {
  test('repeats a setup for a minute if the client cannot ask the nodes', async () => {
    const path = join(tempFolder(), 'compose.yaml');
    writeFileSync(path, slowStore);
    // The clock moves only with the attempts.
    let nowMs = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => nowMs);
    vi.spyOn(Stack.prototype, 'run').mockImplementation(async () => {
      nowMs += 15_000;
      if (nowMs < 60_000) throw new Error('Connection refused');
    });
    const scope = new Scope();
    onTestFinished(() => scope.close().then(() => void vi.restoreAllMocks()));
    expect(await scope.run(composeSystem<Store>(path))).toMatchObject({ nodes: ['store'] });
  });

  test('waits for a fixed subnet that an earlier copy still has', async () => {
    const engine = await Engine.open();
    const cluster = clusterOf({}, {}, { networks: { default: { ipam: { config: [{ subnet: '10.77.0.0/24' }] } } } });
    const earlier = engine.lease();
    const later = engine.lease();
    onTestFinished(later.release);
    await createFixedNetworks(engine.docker, earlier, cluster);
    const attempts = vi.spyOn(engine.docker, 'createNetwork');
    const creating = createFixedNetworks(engine.docker, later, cluster);
    await Promise.race([creating, vi.waitUntil(() => attempts.mock.calls.length > 1, { timeout: 120_000 })]);
    await earlier.release();
    await expect(creating).resolves.toBeUndefined();
  });
});

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE === '1')('the first start of an image', () => {
  /** The system of one database, beside these further files. */
  function systemOf(client: string, db: object, files: Readonly<Record<string, string>> = {}) {
    const folder = tempFolder();
    const project = { services: { db }, volumes: { data: {} }, 'x-tabletproof': { client, nodes: ['db'] } };
    for (const [name, text] of Object.entries({ ...files, 'compose.yaml': JSON.stringify(project) }))
      writeFileSync(join(folder, name), text);
    return composeSystem<Store>(join(folder, 'compose.yaml'));
  }

  const script = './init.sh:/docker-entrypoint-initdb.d/init.sh:ro';

  test("runs once for all copies, and the application's account is enough", async () => {
    const environment = {
      MYSQL_RANDOM_ROOT_PASSWORD: '1',
      MYSQL_DATABASE: 'app',
      MYSQL_USER: 'app',
      MYSQL_PASSWORD_FILE: '/password',
    };
    const volumes = ['data:/var/lib/mysql', './password:/password:ro', script];
    const files = { password: 'of-the-app', 'init.sh': 'echo the script has run' };
    const open = systemOf('mysql', { image: 'mariadb:10.11', environment, volumes }, files);
    const scope = closeAfterTest(new Scope());
    const [one, other] = await scope.run(() => Promise.all([open(), open()]));
    expect((await scope.logs()).filter(({ text }) => text.includes('the script has run'))).toHaveLength(1);
    expect(await one.write('w1')).toBe('ok');
    expect(await other.write('w2')).toBe('ok');
    expect([await one.read(), await other.read()]).toEqual([['w1'], ['w2']]);
  });

  test('runs once for all copies of a backup, too', async () => {
    const environment = { POSTGRES_PASSWORD: 'example' };
    const db = { image: 'postgres:15', environment, volumes: ['data:/var/lib/postgresql/data', script] };
    const job = { image: 'postgres:15', volumes: ['/backups'] };
    const backup = { service: 'job', run: ':', list: ':', restore: ':' };
    const more = { services: { job }, 'x-tabletproof': { backup, diskGigabytes: 1 } };
    const files = { 'init.sh': 'echo the script has run', 'compose.override.yaml': JSON.stringify(more) };
    const open = await systemOf('postgres', db, files).backups?.();
    const scope = closeAfterTest(new Scope());
    expect(await scope.run(() => Promise.all([open?.(), open?.()]))).toMatchObject([
      { service: 'job' },
      { service: 'job' },
    ]);
    expect((await scope.logs()).filter(({ text }) => text.includes('the script has run'))).toHaveLength(1);
  });

  test('runs for each copy if it leaves a setting outside the disks', async () => {
    const environment = { POSTGRES_PASSWORD: 'example', PGDATA: '/var/lib/postgresql/data' };
    const db = { image: 'postgres:18', environment, volumes: ['data:/var/lib/postgresql/data', script] };
    const outside = `echo fsync=off >/tmp/more.conf; echo "include_if_exists '/tmp/more.conf'" >>$PGDATA/postgresql.conf`;
    const open = systemOf('postgres', db, { 'init.sh': `${outside}; echo the script has run` });
    const scope = closeAfterTest(new Scope());
    const [, later] = await scope.run(async () => [await open(), await open()]);
    expect((await scope.logs()).filter(({ text }) => text.includes('the script has run'))).toHaveLength(2);
    // The volume that the image declares above the data holds nothing.
    expect(later?.notes?.join(' ')).not.toMatch(/initialised once|names no volume/);
  });

  test.each([
    ['begins anew', 'conforms', '[ -e $$PGDATA/ready ] || rm -rf $$PGDATA/*'],
    ['takes its files for finished', 'violates', ':'],
  ])('that is killed and then %s gets the verdict %s', async (_, verdict, beforeStart) => {
    const db = {
      image: 'postgres:15',
      restart: 'always',
      entrypoint: ['sh', '-c', `${beforeStart}; exec docker-entrypoint.sh postgres`],
      environment: { POSTGRES_PASSWORD: 'example' },
      volumes: ['data:/var/lib/postgresql/data', script],
    };
    // Most of the log is printed while the server could not yet start on its files.
    const init =
      'mv $PGDATA/postgresql.conf $PGDATA/new; for n in $(ls /usr/share/zoneinfo/America); do echo $n; done; sleep 3; mv $PGDATA/new $PGDATA/postgresql.conf';
    const open = systemOf('postgres', db, { 'init.sh': `${init}; : >$PGDATA/ready` });
    const result = await checkSystem(open, {
      nemesis: 'first-start',
      scenarios: ['first-start'],
      jobs: 1,
      shrinkExecutions: 0,
    });
    expect(result.verdict).toBe(verdict);
  });

  test('is given up as soon as it repeats its error, which is quoted from its beginning', async () => {
    const db = { image: 'postgres:18', restart: 'always', volumes: ['data:/var/lib/postgresql/data'] };
    const scope = closeAfterTest(new Scope());
    await expect(
      scope.run(systemOf('postgres', { ...db, environment: { POSTGRES_PASSWORD: 'example' } })),
    ).rejects.toThrow('db keeps ending in the same way');
    expect(await startupHints(scope)).toEqual([expect.stringMatching(/^db printed: Error: /)]);
  });
});

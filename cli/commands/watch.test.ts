import { Ajv2020 } from 'ajv/dist/2020.js';
import { afterAll, beforeAll, describe, expect, it, test } from 'vitest';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { createMemoryStore } from '../../adapters/objects/memoryStore.ts';
import { effort } from '../../adapters/testing/effort.ts';
import { openClient, startServer, type TestClient } from '../../adapters/testing/servers.ts';
import { faultyTarget } from '../../adapters/testing/targets.ts';
import { pollAndCheck } from '../../extensions/operators/watch/judging/index.ts';
import { serveMetrics } from '../../extensions/operators/watch/metrics.ts';
import { type Observer, openObserver } from '../../extensions/operators/watch/observer/observer.ts';
import type { WatchedBucket } from '../../extensions/operators/watch/observer/snapshotFolders.ts';
import type { RunningServer } from '../../extensions/server/serve.ts';
import watchSchema from '../../fixtures/schemas/watch.schema.json' with { type: 'json' };
import { exits } from '../exits.ts';
import { tabletproof } from '../testing/judging.ts';

const isWatchLine = new Ajv2020({ strict: true, discriminator: true }).compile(watchSchema);

/** Time passes by itself and there are no procedures, as in a release; clones time out soon. */
function startRelease(mutant?: string, port = 0, cloneTimeoutSeconds = 1): Promise<RunningServer> {
  const rules = mutant === undefined ? {} : { rules: mutantNamed(mutant)?.rules ?? expect.fail('no such mutant') };
  const settings = [
    { name: 'tablet_sched_checker_interval_seconds', value: '1' },
    { name: 'tablet_sched_repair_delay_factor_second', value: '0' },
    { name: 'tablet_sched_min_clone_task_timeout_sec', value: String(cloneTimeoutSeconds) },
    { name: 'tablet_sched_max_clone_task_timeout_sec', value: String(cloneTimeoutSeconds) },
  ];
  return startServer('documented-3.4', { clock: 'real', controlPort: 0, settings, port, ...rules });
}

function observerOf({ port }: RunningServer, bucket?: WatchedBucket): Observer {
  const target = { host: '127.0.0.1', port, user: 'root', password: '', timeoutMs: 10_000 };
  return openObserver(target, bucket === undefined ? {} : { bucket });
}

const watch = (port: number, ...args: readonly string[]) =>
  tabletproof(['watch', '--target', `mysql://root@127.0.0.1:${port}/`, ...args]);

describe('beside a cluster whose clones keep their slots when they time out', { tags: 'long' }, () => {
  let server: RunningServer;
  let client: TestClient;
  beforeAll(async () => {
    server = await startRelease('slot-kept-on-timeout');
    client = await openClient(server);
  });
  afterAll(async () => {
    await client.close();
    await server.close();
  });

  /** Spoils a replica while no backend reports a clone, and waits until a clone was given up. */
  async function clonesTimeOut(): Promise<void> {
    await client.query('CREATE DATABASE d');
    await client.query('CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1');
    for (const id of await client.column('SHOW BACKENDS')) {
      await fetch(`http://127.0.0.1:${server.controlPort}/stall_clones/${id}/1`, { method: 'POST' });
    }
    const [tablet, , backend] = (await client.query('SHOW TABLET FROM d.t')).rows[0] ?? [];
    const replica = `"tablet_id" = "${tablet}", "backend_id" = "${backend}"`;
    await client.query(`ADMIN SET REPLICA STATUS PROPERTIES(${replica}, "status" = "bad")`);
    const states = async () => {
      const { columns, rows } = await client.query("SHOW PROC '/cluster_balance/history_tablets'");
      return rows.map((row) => row[columns.indexOf('State')]);
    };
    await expect.poll(states, { timeout: 60_000 }).toContain('TIMEOUT');
  }

  it('finds it within two looks', async () => {
    const observer = observerOf(server);
    expect((await pollAndCheck(observer)).judgement.failures).toEqual([]);
    await clonesTimeOut();
    const looks = [await pollAndCheck(observer), await pollAndCheck(observer)];
    const found = looks.flatMap(({ judgement }) => judgement.failures.map(({ property }) => property));
    expect(found).toEqual(expect.arrayContaining([expect.stringMatching(/^SL-[24]$/)]));
    observer.close();
  });

  it('ends with exit code 1, and says what is wrong', async () => {
    const { code, out } = await watch(server.port, '--interval', '1', '--time', '30', '--format', 'json');
    expect(code).toBe(exits.violates);
    const lines = out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line));
    for (const line of lines) expect(isWatchLine(line), JSON.stringify(isWatchLine.errors)).toBe(true);
    expect(lines.at(-1)).toMatchObject({ event: 'end', verdict: 'fail' });
    expect(lines.at(-2)).toMatchObject({
      event: 'look',
      verdict: 'fail',
      health: { backends: 4, unhealthyTablets: 1 },
    });
  });
});

describe('beside a sound cluster', () => {
  let server: RunningServer;
  beforeAll(async () => {
    server = await startRelease();
  });
  afterAll(() => server.close());

  it('looks once, and says how it is', async () => {
    const { code, out } = await watch(server.port, '--once');
    expect(code).toBe(exits.conforms);
    expect(out).toMatch(
      /Z pass: 4 of 4 backends alive, 0 of 0 tablets unhealthy, no task\npass: 1 poll, \d+ statements\n$/,
    );
  });

  it('only ever reads, and an idle cluster five statements a look', async () => {
    const sent: string[] = [];
    const target = await faultyTarget(server, (sql) => {
      sent.push(sql);
      return 'pass';
    });
    const observer = observerOf(target);
    await observer.look();
    await observer.look();
    const before = sent.length;
    await observer.look();
    expect(sent.length - before).toBe(5);
    expect(
      sent.filter((sql) => !/^(SHOW|ADMIN SHOW|SELECT|SET (time_zone|query_timeout|insert_timeout)) /.test(sql)),
    ).toEqual([]);
    observer.close();
    await target.close();
  });

  it('knows nothing while the cluster is away, and goes on when it is back', async () => {
    const first = await startRelease();
    const { port } = first;
    const observer = observerOf(first);
    await observer.look();
    await first.close();
    await expect(observer.look()).rejects.toMatchObject({ name: 'TargetError' });
    await expect(observer.look()).rejects.toMatchObject({ fault: 'unreachable' });
    const second = await startRelease(undefined, port);
    const { judgement, poll } = await pollAndCheck(observer);
    expect(judgement.failures).toEqual([]);
    expect(poll.before.backends).toEqual([]);
    observer.close();
    await second.close();
  });
});

test('a partition whose version falls is found within two looks', async () => {
  const rules = mutantNamed('published-out-of-order')?.rules ?? expect.fail('no such mutant');
  const server = await startServer('documented-3.4', { rules });
  const client = await openClient(server);
  const stall = async (isOn: boolean): Promise<void> => {
    for (const id of await client.column('SHOW BACKENDS'))
      await client.query(`CALL chaos.stall_publish(${id}, ${isOn})`);
  };
  await client.query('CREATE DATABASE d');
  await client.query('CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 1');
  await stall(true);
  await client.query('INSERT INTO d.t VALUES (1)');
  await stall(false);
  await client.query('INSERT INTO d.t VALUES (2)');
  const observer = observerOf(server);
  const looks = [await pollAndCheck(observer)];
  await client.query('CALL chaos.advance(1)');
  looks.push(await pollAndCheck(observer));
  expect(looks.map(({ judgement }) => judgement.failures.map(({ property, kind }) => `${property}: ${kind}`))).toEqual([
    [],
    ['WQ-8: version lowered'],
  ]);
  observer.close();
  await client.close();
  await server.close();
});

// It has to be neglected for half a minute; without a wire the same is judged in virtual time.
test.runIf(effort > 1)(
  'a tablet that is never repaired is found when its time is over',
  async () => {
    const server = await startRelease('checker-skips-tablets', 0, 60);
    const client = await openClient(server);
    await client.query('CREATE DATABASE d');
    await client.query('CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 8');
    const { rows } = await client.query('SHOW TABLET FROM d.t');
    for (const [tablet, , backend] of rows.filter((_row, nth) => nth % 3 === 0)) {
      const replica = `"tablet_id" = "${tablet}", "backend_id" = "${backend}"`;
      await client.query(`ADMIN SET REPLICA STATUS PROPERTIES(${replica}, "status" = "bad")`);
    }
    const observer = observerOf(server);
    const found: string[] = [];
    const look = async () => {
      const { judgement } = await pollAndCheck(observer);
      found.push(...judgement.failures.map(({ property, kind }) => `${property}: ${kind}`));
      return found;
    };
    await expect.poll(look, { timeout: 110_000, interval: 500 }).toContain('CK-1: never queued');
    expect(new Set(found).size).toBe(1);
    observer.close();
    await client.close();
    await server.close();
  },
  120_000,
);

test('a live snapshot that loses a file in the bucket is found within two looks', async () => {
  const volumes = [{ name: 'builtin_storage_volume', location: 's3://watched/cluster' }];
  const topology = { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } };
  const store = createMemoryStore();
  const server = await startServer('starrocks-main', { topology, objects: { store, bucket: 'watched' } });
  const client = await openClient(server);
  await client.query('ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON');
  await client.query('CALL chaos.advance(7200)');
  const observer = observerOf(server, { store, name: 'watched' });
  const { poll, judgement } = await pollAndCheck(observer);
  expect([poll.health, judgement.failures]).toEqual([expect.objectContaining({ snapshotsInBucket: 1 }), []]);
  const image = (await store.list('')).find(({ key }) => key.includes('/v2/image.'))?.key ?? expect.unreachable();
  await store.delete([image]);
  const failing = (await pollAndCheck(observer)).judgement.failures.map(({ property }) => property);
  expect([...new Set(failing)].sort()).toEqual(['SP-3', 'SP-8']);
  observer.close();
  await client.close();
  await server.close();
});

test('a cluster with shared data is judged by its snapshots', async () => {
  const volumes = [{ name: 'builtin_storage_volume', location: 's3://watched/cluster' }];
  const topology = { backends: [], sharedData: { volumes, frontends: ['fe1'], computeNodes: ['cn1'] } };
  const objects = { store: createMemoryStore(), bucket: 'watched' };
  const server = await startServer('starrocks-main', { topology, objects });
  const client = await openClient(server);
  await client.query('ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON');
  await client.query('CALL chaos.advance(7200)');
  const { code, out } = await watch(server.port, '--once', '--format', 'json');
  expect(code).toBe(exits.conforms);
  const [look, end] = out
    .split('\n')
    .slice(0, 2)
    .map((line) => JSON.parse(line));
  expect(isWatchLine(look)).toBe(true);
  expect(look).toMatchObject({ verdict: 'pass', health: { snapshots: 1, failedJobs: 0 } });
  expect(end.properties).toContainEqual({ id: 'SN-6', verdict: 'pass', exercised: 1 });
  await client.close();
  await server.close();
});

test('a cluster that is away is unknown, never sound', async () => {
  const server = await startRelease();
  await server.close();
  const { code, out } = await watch(server.port, '--once');
  expect(code).toBe(exits.unknown);
  expect(out).toMatch(/unknown: cannot reach 127\.0\.0\.1/);
});

test('another target than a cluster is wrong usage, and its password is not repeated', async () => {
  const { code, err } = await tabletproof(['watch', '--target', 'http://root:secret@host/']);
  expect(code).toBe(exits.usage);
  expect(err).not.toContain('secret');
});

test('metrics are told in the OpenMetrics format', async () => {
  const metrics = await serveMetrics('127.0.0.1', 0);
  const violation = { property: 'SL-4', clauses: ['R29'], title: '', kind: 'slot not released', message: '' };
  const at = new Date(0).toISOString();
  metrics.update({ event: 'look', at, verdict: 'fail', statements: 4, violations: [violation] });
  const answer = await fetch(metrics.url);
  expect(answer.headers.get('content-type')).toMatch(/^application\/openmetrics-text/);
  const text = await answer.text();
  expect(text).toContain('tabletproof_violations_total{property="SL-4"} 1\n');
  expect(text).toContain('tabletproof_target_up 0\n');
  expect(text).toMatch(/# EOF\n$/);
  expect((await fetch(metrics.url.replace('metrics', ''))).status).toBe(404);
  await metrics.close();
});

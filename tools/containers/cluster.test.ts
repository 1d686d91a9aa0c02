import { spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import type { ContainerRuntimeClient } from 'testcontainers';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { openClient } from '../../adapters/testing/servers.ts';
import { type ContainerCluster, startCluster } from '../../extensions/cluster/containers/cluster.ts';
import { readClusterDefinition } from '../../extensions/cluster/containers/file.ts';
import { openRuntime } from '../../extensions/host/containers/connection.ts';
import { certified } from '../certified.ts';
import { buildReferenceImage, hasPacketFilter, referenceImage } from './image.ts';
import { referenceBuild } from './referenceBuild.ts';
import { certifiedUnderLoad } from './underLoad.ts';

const file = 'tools/containers/reference.yaml';

/** How many of the three nodes are lost in turn: killed, frozen, cut off. More takes longer. */
const lostNodes = Number(process.env.TABLETPROOF_LOST_NODES ?? 1);

/** Half a minute and more is too long for a pipeline that has not asked for it. */
const isWanted = process.env.CI === undefined || process.env.TABLETPROOF_CONTAINERS !== undefined;
/** The library takes seconds to load, which would be in vain where there surely is no engine. */
const mayAnswer = process.env.DOCKER_HOST !== undefined || existsSync('/var/run/docker.sock');
const answers =
  isWanted &&
  mayAnswer &&
  (await openRuntime().then(
    () => true,
    () => false,
  ));
const reason = isWanted ? 'no container engine answers here' : 'a pipeline asks for it with TABLETPROOF_CONTAINERS=1';
const without = answers ? '' : ` (skipped: ${reason})`;

describe.skipIf(!answers)(`a cluster in containers${without}`, () => {
  const definition = readClusterDefinition(file);
  let client: ContainerRuntimeClient;
  let cluster: ContainerCluster;

  beforeAll(async () => {
    client = await openRuntime();
    await buildReferenceImage();
    cluster = await startCluster(definition);
  }, 300_000);
  afterAll(() => cluster?.close());

  const backend = (nth: number) => ({ name: `b${nth}`, id: '', host: `be${nth}`, heartbeatPort: 9050 });
  const stateOf = async (nth: number) => {
    const { State, NetworkSettings } = await client.container.getById(`${cluster.name}-be${nth}`).inspect();
    const address = NetworkSettings.Networks[cluster.name]?.IPAddress;
    return { running: State.Running, paused: State.Paused, exitCode: State.ExitCode, address };
  };

  test('is certified while nodes are lost under load', async () => {
    const { verdict, failures, acknowledged, kept } = await certifiedUnderLoad(cluster, lostNodes);
    expect({ verdict, failures }).toEqual({ verdict: 'pass', failures: [] });
    expect(acknowledged.length).toBeGreaterThan(0);
    expect(kept).toEqual(expect.arrayContaining([...acknowledged]));
  }, 300_000);

  test('loses backends by a kill, a pause and a cut, and gets them back where they were', async () => {
    const { faults } = cluster;
    const before = [await stateOf(1), await stateOf(2), await stateOf(3)];
    for (const nth of [1, 2, 3]) await faults.inject({ do: 'crashBackend', backend: `b${nth}` }, backend(nth));
    expect([await stateOf(1), await stateOf(2), await stateOf(3)]).toMatchObject([
      { running: false, exitCode: 137 },
      { running: true, paused: true },
      { running: true, paused: false, address: undefined },
    ]);
    await faults.inject({ do: 'restartBackend', backend: 'b1' }, backend(1));
    expect([await stateOf(1), (await stateOf(2)).paused]).toEqual([{ ...before[0], exitCode: 0 }, true]);
    await faults.heal();
    expect([await stateOf(1), await stateOf(2), await stateOf(3)]).toEqual(before);
  });

  test('is not certified when the loss of a node shows a fault', async () => {
    const { frontend } = definition;
    // A node that is away for long would be filled anew when it comes back, and be right again.
    const patient = '--config=tablet_sched_be_down_tolerate_time_s=600';
    const command = [...(frontend.command ?? []), patient, '--mutant=publish-advances-all'];
    const faulty = await startCluster({ ...definition, frontend: { ...frontend, command } });
    const { verdict, failures } = await certifiedUnderLoad(faulty, 1).finally(() => faulty.close());
    expect({ verdict, properties: failures.map(({ property }) => property) }).toEqual({
      verdict: 'fail',
      properties: expect.arrayContaining(['CL-10']),
    });
  }, 300_000);

  /** How a download ends that one backend begins at another. */
  async function download({ name }: ContainerCluster, by: number, from: number): Promise<string> {
    const asked = `fetch('http://be${from}:9050/', { signal: AbortSignal.timeout(3000) })`;
    const script = `${asked}.then(() => 'works', ({ name }) => (name === 'TimeoutError' ? 'hangs' : 'fails')).then(console.log)`;
    const container = client.container.getById(`${name}-be${by}`);
    return (await client.container.exec(container, ['node', '--eval', script])).stdout.trim();
  }

  test.runIf(hasPacketFilter)('stalls and fails downloads between backends, also after a restart', async () => {
    const filtered = await startCluster({ ...definition, clones: { port: 9050, image: referenceImage } });
    onTestFinished(filtered.close);
    const { faults } = filtered;
    const both = async () => [await download(filtered, 1, 2), await download(filtered, 2, 1)];
    await faults.inject({ do: 'stallClones', backend: 'b1', on: true }, backend(1));
    expect(await both()).toEqual(['hangs', 'works']);
    await faults.inject({ do: 'crashBackend', backend: 'b1' }, backend(1));
    await faults.inject({ do: 'failClones', backend: 'b1', on: true }, backend(1));
    await faults.inject({ do: 'restartBackend', backend: 'b1' }, backend(1));
    expect(await both()).toEqual(['hangs', 'fails']);
    await faults.inject({ do: 'stallClones', backend: 'b1', on: false }, backend(1));
    expect([...(await both()), await download(filtered, 2, 3)]).toEqual(['fails', 'fails', 'works']);
    await faults.heal();
    expect(await both()).toEqual(['works', 'works']);
    expect(await leftOf(client, filtered.name)).toEqual([4, 1]);
  });

  test('goes on without faults of clones where no packet filter can be set', async () => {
    const told: string[] = [];
    // No filter takes such a port.
    const clones = { port: 70_000, image: referenceImage };
    const plain = await startCluster({ ...definition, clones }, (line) => void told.push(line));
    onTestFinished(plain.close);
    expect(told.at(-1)).toContain(
      'clones cannot be stalled or made to fail here: the packet filter of be1 cannot be set',
    );
    expect([...plain.faults.commands]).toEqual(['crashBackend', 'restartBackend', 'heal']);
  });

  test('that can do everything gets the default certificate', { tags: 'long', timeout: 3_600_000 }, async () => {
    const folder = tempFolder();
    const target = `containers:${join(import.meta.dirname, 'shared-data.yaml')}`;
    expect(await certified(folder, ['--target', target, '--runs', '20'])).toEqual({
      code: 0,
      verdict: expect.stringMatching(/^conforms: /),
    });
  });

  test('runs a build from its folder, which it cannot change, also after a crash', { tags: 'long' }, async () => {
    const output = tempFolder();
    const built = await startCluster(referenceBuild(output));
    onTestFinished(built.close);
    const { hostname: host, port } = new URL(built.url);
    const frontend = await openClient({ host, port: Number(port) });
    onTestFinished(frontend.close);
    const shown = async (name: string) => (await frontend.row(`ADMIN SHOW FRONTEND CONFIG LIKE '${name}'`)).Value;
    // One is of the build, and one of the kit.
    const items = ['tablet_sched_slot_num_per_path', 'tablet_sched_checker_interval_seconds'];
    expect(await Promise.all(items.map(shown))).toEqual(['5', '1']);
    const alive = async () => (await frontend.query('SHOW BACKENDS')).rows.filter((row) => row[8] === 'true').length;
    await built.faults.inject({ do: 'crashBackend', backend: 'b1' }, backend(1));
    await expect.poll(alive, { timeout: 300_000, interval: 500 }).toBe(3);
    await built.faults.heal();
    await expect.poll(alive, { timeout: 300_000, interval: 500 }).toBe(4);
    const container = client.container.getById(`${built.name}-be1`);
    const { output: said } = await client.container.exec(container, ['touch', '/mnt/starrocks-build/conf/be.conf']);
    expect(said).toContain('Read-only file system');
  });

  test('does not heal a node that has ended by itself', async () => {
    await client.container.getById(`${cluster.name}-be2`).kill();
    await expect.poll(async () => (await stateOf(2)).running, { timeout: 60_000 }).toBe(false);
    await expect(cluster.faults.heal()).rejects.toThrow(/^be2 .* ended with exit code 137/);
  });

  test('says when a node needs more memory than it may have', async () => {
    const command = ['--eval', 'for (const kept = []; ; ) kept.push(Buffer.alloc(2 ** 24, 1))'];
    const backends = { image: referenceImage, count: 1, heartbeatPort: 9050, command, memoryGiB: 0.06 };
    await expect(startCluster({ ...definition, backends })).rejects.toThrow(/^be1 .* ran out of memory/);
  }, 120_000);

  test('leaves nothing when it is closed', async () => {
    const { name } = cluster;
    expect(await leftOf(client, name)).toEqual([4, 1]);
    await cluster.close();
    expect(await leftOf(client, name)).toEqual([0, 0]);
  });

  test('leaves nothing when it does not come to life, and tells what was said last', async () => {
    const broken = {
      image: referenceImage,
      count: 1,
      heartbeatPort: 9050,
      command: ['--eval', 'throw new Error("no disk")'],
    };
    const known = await namesIn(client);
    await expect(startCluster({ ...definition, backends: broken })).rejects.toThrow(/be1 .* exit code 1.*no disk/s);
    expect(await namesIn(client)).toEqual(known);
  });

  test('leaves nothing when the kit is killed', async () => {
    const known = await namesIn(client);
    const main = ['cli/main.ts', 'certify', '--target', `containers:${file}`];
    const kit = spawn(process.execPath, main, { stdio: 'ignore' });
    const started = async () => (await namesIn(client)).find((name) => !known.includes(name));
    let name = await started();
    for (; name === undefined; name = await started()) await wait(50);
    kit.kill('SIGKILL');
    while ((await namesIn(client)).includes(name)) await wait(200);
    expect(await leftOf(client, name)).toEqual([0, 0]);
  });
});

/** The clusters that have containers. */
async function namesIn({ container: { dockerode } }: ContainerRuntimeClient): Promise<readonly string[]> {
  const containers = await dockerode.listContainers({ all: true, filters: { label: ['tabletproof.cluster'] } });
  return [...new Set(containers.map(({ Labels }) => Labels['tabletproof.cluster'] ?? ''))].sort();
}

/** How many containers and networks a cluster has. */
async function leftOf({ container: { dockerode } }: ContainerRuntimeClient, name: string): Promise<readonly number[]> {
  const filters = { label: [`tabletproof.cluster=${name}`] };
  const containers = await dockerode.listContainers({ all: true, filters });
  return [containers.length, (await dockerode.listNetworks({ filters })).length];
}

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { sumOf, tallyOf } from '../../engine/index.ts';
import { recordedCase } from '../../reports/testing/planted.ts';
import { tabletproof } from '../testing/judging.ts';
import { withRedis } from './redis.ts';
import { CampaignStore } from './store.ts';
import { started } from './testing/processes.ts';
import { redisProgram, startRedis } from './testing/redisServer.ts';

const runs = Number(process.env.TABLETPROOF_QUEUE_RUNS ?? (isWhole ? 2_000 : 500));
const password = 'a-secret-of-the-test';

describe.skipIf(redisProgram === undefined)('a campaign in a queue (needs redis-server)', () => {
  const folder = tempFolder();
  let server: Awaited<ReturnType<typeof startRedis>>;
  beforeAll(async () => {
    server = await startRedis(password);
  });
  afterAll(async () => {
    await server.stop();
  });

  const campaign = (...args: string[]) => tabletproof(['campaign', ...args], { TABLETPROOF_REDIS_URL: server.url });
  const statusOf = async (name: string) => JSON.parse((await campaign('status', name, '--format', 'json')).out);
  const out = (name: string): string[] => ['--out', join(folder, name)];
  const reportIn = (name: string): string => readFileSync(join(folder, name, 'report.json'), 'utf8');

  /** Keeps some workers going. One of them is killed every few seconds. */
  async function workAndKill(name: string): Promise<number> {
    const start = () => started(['campaign', 'work', name, '--redis', server.url]);
    const workers = Array.from({ length: isWhole ? 4 : 2 }, start);
    let kills = 0;
    try {
      await vi.waitUntil(async () => (await statusOf(name)).runs > 0, { timeout: 200_000, interval: 200 });
      for (; !(await statusOf(name)).finished; kills += 1) {
        // The first is spared, so that the campaign ends even on a machine where starting takes longer than the others live.
        await workers.splice(1, 1)[0]?.kill();
        workers.push(start());
        await setTimeout(isWhole ? 8_000 : 5_000);
      }
      for (const { ended } of workers) expect(await ended).toEqual([0, null]);
      return kills;
    } finally {
      await Promise.all(workers.map(({ kill }) => kill()));
    }
  }

  test('gives the report of one process although workers are killed', { timeout: 240_000 + 20 * runs }, async () => {
    const drawing =
      `--target memory:any-failure-fails-the-load --suite replication --length 5 --shrink 50 --runs ${runs}`.split(' ');
    await campaign('submit', 'killing', ...drawing);
    expect(await campaign('submit', 'killing', ...drawing)).toMatchObject({ code: 0 });
    expect(await workAndKill('killing')).toBeGreaterThan(0);
    expect(await campaign('report', 'killing', ...out('queued'))).toMatchObject({ code: 1 });
    await tabletproof(['certify', ...drawing, '--jobs', '1', ...out('alone')]);
    expect(JSON.parse(reportIn('queued'))).toMatchObject({ runs });
    expect(reportIn('queued')).toContain('fixture.json');
    expect(reportIn('queued')).toBe(reportIn('alone'));
  });

  test('does not call a dead worker busy', { timeout: 300_000 }, async () => {
    await campaign('submit', 'deserted', '--suite', 'replication', '--runs', '100000');
    const worker = started(['campaign', 'work', 'deserted', '--redis', server.url]);
    const busy = async () => (await statusOf('deserted')).workers;
    try {
      await expect.poll(busy, { timeout: 200_000, interval: 200 }).toBe(1);
    } finally {
      await worker.kill();
    }
    await expect.poll(busy, { timeout: 30_000, interval: 1_000 }).toBe(0);
  });

  test('keeps the earliest run of a failure, and the most harmful', () =>
    withRedis(server.url, async (redis) => {
      const store = new CampaignStore(redis, 'harm');
      const scenario = recordedCase('lagging-replica-read');
      const failure = { property: 'DU-1', kind: 'lost', message: '', index: 0 };
      for (const [run, lostLoads, outageMs] of [
        [9, 2, 5],
        [3, 1, 900],
        [7, 2, 5],
        [8, 2, 1],
      ] as const)
        await store.addFailures([{ failure, scenario, run, worst: { scenario, run, harm: { lostLoads, outageMs } } }]);
      expect((await store.standing()).waiting).toMatchObject([{ run: 3, worst: { run: 7 } }]);
    }));

  test('counts a job once that two workers have done', () =>
    withRedis(server.url, async (redis) => {
      const store = new CampaignStore(redis, 'twice');
      const tally = { ...tallyOf(sumOf([])), runs: 5, exercised: { 'WQ-3': 2 } };
      await Promise.all([7, 7, 8].map((job) => store.add(job, tally)));
      expect(await store.standing()).toMatchObject({
        done: 2,
        totals: { runs: 10, exercised: new Map([['WQ-3', 4]]) },
      });
    }));

  test('certifies nothing before it is finished, keeps its name, and can be removed', async () => {
    await campaign('submit', 'idle');
    const report = await campaign('report', 'idle', ...out('idle'));
    expect(report).toMatchObject({ code: 2, out: expect.stringContaining('not finished') });
    expect((await campaign('submit', 'idle', '--seed', '2')).err).toContain('belongs to another campaign');
    await campaign('remove', 'idle');
    expect(await withRedis(server.url, (redis) => redis.keys('*:idle:*'))).toEqual([]);
    expect((await campaign('status', 'idle')).err).toContain('there is no campaign idle');
  });

  test('is judged by the terms with which it was submitted, and by no list whose causes nobody has looked for', async () => {
    const list = ['--deviations', 'starrocks-main'];
    const drawn = ['--target', 'memory:starrocks-main', '--suite', 'snapshot', '--runs', '1', '--length', '40'];
    const terms = [...list, '--without', 'stepClock'];
    for (const [name, given] of Object.entries({ told: terms, untold: [] })) {
      await campaign('submit', name, ...drawn, '--shrink', '0', ...given);
      await campaign('work', name);
    }
    await tabletproof(['certify', ...drawn, '--shrink', '0', ...terms, ...out('single')]);
    expect((await campaign('report', 'told', '--verbose', ...out('told'))).out).toContain('is known, seen');
    expect(reportIn('told')).toBe(reportIn('single'));
    expect(await campaign('report', 'untold', ...list, ...out('untold'))).toMatchObject({
      code: 64,
      err: expect.stringContaining('the cause was not noted'),
    });
  });

  test('is worked on only with a target that the worker names, and only with the right one', async () => {
    const target = ['--target', 'stdio:python3 examples/python/main.py'];
    await campaign('submit', 'program', ...target, '--suite', 'snapshot', '--runs', '2', '--length', '5');
    expect((await campaign('work', 'program')).err).toContain('pass --target yourself');
    expect((await campaign('work', 'program', '--target', 'memory')).err).toContain('belongs to another campaign');
    expect((await campaign('work', 'program', ...target)).out).toContain('this worker made 2 runs');
  });

  test('keeps the combinations that every job has missed', () =>
    withRedis(server.url, async (redis) => {
      const store = new CampaignStore(redis, 'reach');
      const after = async (job: number, missed: readonly string[]) => {
        await store.add(job, { ...tallyOf(sumOf([])), reach: { known: 5, missed } });
        return (await store.standing()).totals.reach;
      };
      expect(await after(0, ['a', 'b', 'c'])).toEqual({ known: 5, missed: ['a', 'b', 'c'] });
      expect(await after(1, ['b', 'c', 'd'])).toEqual({ known: 5, missed: ['b', 'c'] });
      expect(await after(2, [])).toEqual({ known: 5, missed: [] });
      expect(await after(3, ['a'])).toEqual({ known: 5, missed: [] });
    }));

  test('says why the server cannot be used, and shows no password', async () => {
    const { code, err } = await campaign('status', '--redis', server.url.replace(password, 'a-wrong-secret'));
    expect({ code, err }).toMatchObject({ code: 78, err: expect.stringContaining('WRONGPASS') });
    expect(err).not.toContain('secret');
  });
});

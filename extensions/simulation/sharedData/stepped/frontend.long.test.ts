import { describe, expect, onTestFinished, test } from 'vitest';
import type { AsyncAdapter } from '../../../../adapters/adapter.ts';
import { startFrontend } from '../../../../cli/startFrontend.ts';
import type { Command } from '../../../../model/scenario.ts';
import { sharedDataAbilities } from './abilities.ts';

const folder = process.env.TABLETPROOF_TEST_FRONTEND;
const table = (name: string) => ({ kind: 'table', name, database: 'd1' }) as const;

/** The frontend dies during an upload, with a partition in its recycle bin. A later snapshot is restored. */
const history: readonly Command[] = [
  { do: 'createObject', object: { kind: 'database', name: 'd1' } },
  { do: 'createObject', object: table('t1') },
  { do: 'writeTable', table: 't1', load: 'l1' },
  { do: 'enableSnapshots' },
  { do: 'advance', seconds: 1209 },
  { do: 'dropObject', object: table('t1'), partitionFirst: true },
  { do: 'crashFrontend' },
  { do: 'restartFrontend' },
  { do: 'createObject', object: table('t2') },
  { do: 'writeTable', table: 't2', load: 'l2' },
  { do: 'advance', seconds: 1500 },
  { do: 'writeTable', table: 't2', load: 'l3' },
  { do: 'restore', source: { from: 'snapshot' } },
];

/** What each step shows, without ids. */
async function traceOn(open: AsyncAdapter['open']) {
  const session = await open(sharedDataAbilities.topology);
  const trace = [];
  for (const command of history) {
    const outcome = await session.apply(command, []);
    const { jobs, bucket, catalog } = (await session.observe()).sharedData ?? expect.unreachable();
    trace.push({
      outcome,
      jobs: jobs.map(({ JOB_ID: _, ...row }) => row),
      objects: [bucket.data.size, ...bucket.folders.map(({ files }) => files.length)],
      orders: [...new Set((await session.details?.())?.orders.map(({ verb }) => verb))],
      loads: catalog.tables.map(({ loads }) => loads),
    });
  }
  await session.close();
  return trace;
}

describe.skipIf(folder === undefined)('on the frontend in TABLETPROOF_TEST_FRONTEND', () => {
  test('with shared data, all shortcuts agree with a fresh JVM that is killed, restarted and read by SQL', async () => {
    const adapter = await startFrontend(folder ?? '', { hasSharedData: true, clock: 'virtual', mustBeConfined: true });
    onTestFinished(adapter.close);
    const trace = await traceOn(adapter.open);

    expect([trace[6], trace[7]].map((step) => step?.jobs.at(-1)?.STATE)).toEqual(['UPLOADING', 'ERROR']);
    expect(trace[4]?.orders).toEqual(['vacuum below version 2']);
    expect(trace.at(-1)?.loads).toEqual([['l2']]);
    expect((await adapter.stepping?.afresh(traceOn))?.result).toEqual(trace);
  }, 900_000);
});

import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { runCampaign } from '../runCampaign.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import { testCampaign } from '../testing/index.ts';
import { sumOf } from '../verdict/tally.ts';
import { jobsOf } from './jobs.ts';
import type { Checkpoint, Pool } from './options.ts';
import { runJob } from './work.ts';

const profile = profiles['documented-3.4'];
const options = testCampaign({
  adapter: memoryAdapter(profile, mutantNamed('any-failure-fails-the-load')),
  properties: propertiesOf(['replication']).filter(({ id }) => id.startsWith('WQ-')),
  seed: 3,
  runs: 43,
  length: 15,
  shrinkExecutions: 30,
});

const sent = <T>(value: T): T => JSON.parse(JSON.stringify(value));

/** Jobs and tallies go through JSON, and earlier jobs tend to end later. */
function disorderlyPool(): Pool {
  let begun = 0;
  return {
    size: 4,
    run: async (job) => {
      begun += 1;
      for (let turns = 20 - 5 * (begun % 4); turns > 0; turns -= 1) await setImmediate();
      return sent(await runJob(options, sent(job)));
    },
  };
}

test.each([1, 20, 21, 25, 43])('the jobs of %i runs hold each run once', (runs) => {
  const jobs = jobsOf({ ...options, runs });
  const numbers = Array.from({ length: jobs.count }, (_, number) => jobs.at(number)).flatMap((job) =>
    job.do === 'scenarios' ? Array.from({ length: job.last - job.first + 1 }, (_, nth) => job.first + nth) : [],
  );
  expect(numbers).toEqual(Array.from({ length: runs }, (_, nth) => nth + 1));
});

test('a campaign gives the same bytes alone, in a pool, and resumed while jobs were under way', {
  tags: 'long',
}, async () => {
  const alone = await runCampaign(options);
  expect(alone.counterexamples.some(({ evidence }) => evidence.form === 'scenario')).toBe(true);
  const checkpoints: Checkpoint[] = [];
  const onCheckpoint = (checkpoint: Checkpoint): void => void checkpoints.push(sent(checkpoint));
  const pooled = await runCampaign({ ...options, pool: disorderlyPool(), onCheckpoint });
  expect(JSON.stringify(pooled)).toBe(JSON.stringify(alone));
  const resumed = checkpoints.find(({ open, tally }) => open.length > 0 && tally.found.length > 0);
  expect(JSON.stringify(await runCampaign({ ...options, resumed: resumed ?? expect.unreachable() }))).toBe(
    JSON.stringify(alone),
  );
});

test('a thread kept for the laws changes no byte, also when the run is resumed', { tags: 'long' }, async () => {
  const alone = JSON.stringify(await runCampaign(options));
  const checkpoints: Checkpoint[] = [];
  const onCheckpoint = (checkpoint: Checkpoint): void => void checkpoints.push(sent(checkpoint));
  const pool = { ...disorderlyPool(), keepsOneForLaws: true } as const;
  expect(JSON.stringify(await runCampaign({ ...options, pool, onCheckpoint }))).toBe(alone);
  const resumed = checkpoints.find(({ open }) => open.some((number) => number < jobsOf(options).laws));
  expect(JSON.stringify(await runCampaign({ ...options, pool, resumed: resumed ?? expect.unreachable() }))).toBe(alone);
});

test('a failure keeps the most harmful of all runs, in whatever order they are added', { tags: 'long' }, async () => {
  const runs = Array.from({ length: 30 }, (_, nth) => 21 + nth);
  const tallies = await Promise.all(
    runs.map((run) => runJob({ ...options, length: 40 }, { do: 'scenarios', first: run, last: run })),
  );
  const isRefusal = ({ failure }: ScenarioFinding): boolean => failure.property === 'WQ-12';
  const outages = tallies.flatMap(({ found }) => found.filter(isRefusal)).map(({ worst }) => worst?.harm.outageMs ?? 0);
  const kept = [...sumOf(tallies).found.values()].find(isRefusal);
  expect(kept?.worst?.harm.outageMs).toBe(Math.max(...outages));
  expect(kept?.worst?.run).not.toBe(kept?.run);
  expect(sumOf(tallies.toReversed()).found).toEqual(sumOf(tallies).found);
});

test('a law that is late is asked fewer questions', async () => {
  const job = { do: 'law', property: 'WQ-1' } as const;
  expect((await runJob(options, job)).exercised).toEqual({ 'WQ-1': 43 });
  expect((await runJob(options, { ...job, isHurried: true })).exercised).toEqual({ 'WQ-1': 20 });
});

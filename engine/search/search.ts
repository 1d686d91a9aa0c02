/** The search loop. It knows no kind of target: `interfaces.ts` has all that differs between them. */

import type { Finding } from './finding.ts';
import type { Batches, Search, Tester } from './interfaces.ts';
import { isFirstShard, runJobs } from './jobs.ts';
import { inLanes } from './pacing/lanes.ts';
import { type EndMs, fairEnd } from './pacing/timeLimit.ts';
import { yielding } from './pacing/yielding.ts';

const yieldNowAndThen = yielding();

/** Generates, runs and checks cases while the budget lasts. Then it shrinks and confirms the findings, which the oracle keeps. */
export async function search<Trial, Run, F extends Finding>(parts: Search<Trial, Run, F>): Promise<void> {
  const { workload, driver, budget } = parts;
  if (isFirstShard(workload.jobs.shard)) await testAll(parts, workload.fixed?.() ?? []);
  const first = workload.fixedParts?.().map((batches) => () => testAll(parts, batches));
  await runJobs({ ...workload.jobs, first }, budget, (number) => {
    const job = workload.job(number);
    return job instanceof Promise ? job : testAll(parts, job);
  });
  do {
    for (const streams of workload.adaptive?.stages() ?? [])
      await allEnded(streams.map((each) => testAll(parts, each)));
    await shrinkAll(parts);
  } while (workload.adaptive?.hasMore === true && !budget.isSearchOver);
  await driver.confirm?.();
}

/** Tests batch after batch, until there is none left, the time is over, or the target breaks off. */
export function testAll<Trial, Run>(tester: Tester<Trial, Run>, batches: Batches<Trial>): Promise<void> {
  const { driver, budget } = tester;
  const decide = async (trial: Trial): Promise<void> => {
    const run = await testOnce(tester, trial, budget.searchEndMs);
    await driver.retry?.(trial, run);
  };
  return budget.guard(async () => {
    for await (const batch of batches) {
      if (budget.isSearchOver) return;
      await allEnded(batch.map((trial) => budget.guard(() => decide(trial))));
      if (budget.isInterrupted) return;
      await yieldNowAndThen();
    }
  });
}

/**
 * Runs one trial, and has it checked.
 * @throws TargetError when the target breaks off
 */
export async function testOnce<Trial, Run>(tester: Tester<Trial, Run>, trial: Trial, endMs: EndMs): Promise<Run> {
  const run = await tester.driver.run(trial, endMs);
  await tester.oracle.check(trial, run);
  tester.onProgress?.();
  return run;
}

/** Each finding gets as much of the time as those behind it. The short time after a bail would not do for several. */
async function shrinkAll<Trial, Run, F extends Finding>({
  driver,
  oracle,
  budget,
}: Search<Trial, Run, F>): Promise<void> {
  const { lanes = 1, isGreedy = false } = driver.shrinking ?? {};
  for await (const findings of oracle.toShrink?.() ?? []) {
    budget.beginShrinking();
    await inLanes(lanes, findings.entries(), async ([nth, finding]) => {
      const shares = isGreedy || budget.hasBailed ? 1 : Math.ceil((findings.length - nth) / lanes);
      await driver.shrink?.(finding, fairEnd(budget.shrinkEndMs, shares));
    });
  }
}

/** Like `Promise.all`, but when one fails the others still end and clean up first. */
export async function allEnded(works: readonly Promise<unknown>[]): Promise<void> {
  for (const ended of await Promise.allSettled(works)) if (ended.status === 'rejected') throw ended.reason;
}

import { manifestOf } from '../cli/fleet/manifest.ts';
import { openTarget, parseTarget } from '../cli/targets/registry.ts';
import { withThreads } from '../cli/threads/threads.ts';
import { inLanes, OPENING_RUNS } from '../properties/campaign/index.ts';
import { median } from './rounds.ts';
import type { Setting } from './variant.ts';

/** A round has so many runs for each millisecond of a turn: with the defaults, the compiler needs ten such rounds to come to rest. */
const RUNS_FOR_A_MS = 1.5;
const MOST_RUNS = 300;

/**
 * How many times as fast two threads do the same runs as one. This ratio alone is of wall time, and needs an idle machine.
 * As many rounds as count come first: while code is being compiled, one thread has a core to spare for that, and two have none.
 */
export async function threadSpeedUp(
  { profile, suites, length }: Setting,
  rounds: number,
  roundMs: number,
): Promise<number> {
  const runs = Array.from(
    { length: Math.min(MOST_RUNS, Math.ceil(roundMs * RUNS_FOR_A_MS)) },
    (_, nth) => OPENING_RUNS + 1 + nth,
  );
  const target = await openTarget(parseTarget('memory', {}), profile, false);
  const manifest = manifestOf('memory', target, {
    profile,
    suite: suites,
    length,
    seed: 1,
    runs: runs.length,
    shrink: 0,
  });
  const order = { manifest, target: 'memory', without: [], env: {}, endsAtMs: Number.POSITIVE_INFINITY };
  return withThreads(2, async (threads) => {
    const timeWith = async (lanes: number): Promise<number> => {
      const startMs = performance.now();
      await inLanes(lanes, runs, async (run) => {
        await threads.run('workAsOrdered', { ...order, job: { do: 'scenarios', first: run, last: run } });
      });
      return performance.now() - startMs;
    };
    const ratios: number[] = [];
    for (let round = 0; round < rounds; round += 1) await timeWith(2);
    while (ratios.length < rounds) ratios.push((await timeWith(1)) / (await timeWith(2)));
    return median(ratios);
  });
}

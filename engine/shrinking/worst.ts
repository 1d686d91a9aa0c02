import type { Scenario } from '../../model/scenario.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runAsync, runSync } from '../running/execute.ts';
import type { Counterexample, Found, Harm } from '../running/findings.ts';
import { isOver, never } from '../running/pacing/timeLimit.ts';
import { witness } from '../running/witness.ts';
import { without } from '../scenarios/edits.ts';
import { judgeOf, neededFor } from '../tolerating/knowingJudge.ts';
import { placesFrom } from './candidates/candidates.ts';
import { type Answered, compareHarm, harmOf, notingIn } from './harm.ts';
import { isSame } from './minimize.ts';
import type { MinimizeOptions } from './options.ts';

/** The worst case gets this share of the executions of the shortest: each of its own is thirty times as long. */
const SHARE = 1 / 500;

/** Adds the most harmful scenario that failed in this way, if it does more harm than the shortest. It is shortened as far as failure and harm stay. */
export async function withWorst(
  counterexample: Counterexample,
  found: Found,
  options: MinimizeOptions,
): Promise<Counterexample> {
  const { evidence } = counterexample;
  if (evidence.form === 'law' || isOver(options.endMs ?? never)) return counterexample;
  const drawn = (found.worst ?? found).scenario;
  const harm = await harmIfFailing(drawn, found, options);
  if (harm === undefined || compareHarm(harm, harmOf(evidence.scenario, evidence.trace)) <= 0) return counterexample;
  const scenario = await shortened(drawn, harm, found, options);
  const { trace, timeline, interrupted } = await witness(options.adapter, scenario, newJudge([], options.profile));
  return interrupted
    ? counterexample
    : { ...counterexample, worst: { scenario, trace, timeline, harm: harmOf(scenario, trace) } };
}

async function shortened(drawn: Scenario, harm: Harm, found: Found, options: MinimizeOptions): Promise<Scenario> {
  let best = drawn;
  let left = options.executions * SHARE;
  for (let size = best.commands.length >> 1; size >= 1; size >>= 1) {
    for (
      let end = best.commands.length;
      end > 0 && left > 0 && !isOver(options.endMs ?? never);
      end -= size, left -= 1
    ) {
      const candidate = without(best, placesFrom(Math.max(0, end - size), end));
      const other = await harmIfFailing(candidate, found, options);
      if (other !== undefined && compareHarm(other, harm) >= 0) best = candidate;
    }
  }
  return best;
}

async function harmIfFailing(
  scenario: Scenario,
  { failure }: Found,
  options: MinimizeOptions,
): Promise<Harm | undefined> {
  const { adapter, properties, known, endMs } = options;
  const needed = neededFor(failure.property, known);
  const judge = judgeOf(
    options,
    properties.filter(({ id }) => needed.has(id)),
  );
  const steps: Answered[] = [];
  const onStep = notingIn(steps);
  if (adapter.mode === 'sync') runSync(adapter, scenario, judge, onStep);
  else await runAsync(adapter, scenario, judge, onStep, endMs);
  return judge.failures.some((other) => isSame(other, failure)) ? harmOf(scenario, steps) : undefined;
}

import * as fc from 'fast-check';
import type { Scenario } from '../../model/scenario.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runOn } from '../running/execute.ts';
import type { Counterexample, Harm, ScenarioFinding } from '../running/findings.ts';
import { witness } from '../running/witness.ts';
import { without } from '../scenarios/edits.ts';
import { isOver, never } from '../search/pacing/timeLimit.ts';
import { ShrinkableCase, shrink, withoutContext } from '../search/shrink.ts';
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
  found: ScenarioFinding,
  options: MinimizeOptions,
): Promise<Counterexample> {
  const { evidence } = counterexample;
  if (evidence.form === 'law' || isOver(options.endMs ?? never)) return counterexample;
  const drawn = (found.worst ?? found).scenario;
  const harm = await harmIfFailing(drawn, found, options);
  const shown = harmOf(evidence.scenario, evidence.trace, [evidence.trace.length - 1]);
  if (harm === undefined || compareHarm(harm, shown) <= 0) return counterexample;
  const { scenario, harm: most } = await shortened({ scenario: drawn, harm }, found, options);
  const { trace, timeline, interrupted } = await witness(options.adapter, scenario, newJudge([], options.profile));
  return interrupted ? counterexample : { ...counterexample, worst: { scenario, trace, timeline, harm: most } };
}

/** A scenario, and the harm that it does. */
interface Harming {
  readonly scenario: Scenario;
  readonly harm: Harm;
}

async function shortened(
  { scenario: drawn, harm }: Harming,
  found: ScenarioFinding,
  options: MinimizeOptions,
): Promise<Harming> {
  let latest = harm;
  const { scenario } = await shrink(withoutContext(drawn), {
    arbitrary: new ShrinkableCase(drawn, (best, after) =>
      (after instanceof Removal ? after : new Removal(best.commands.length, 0)).next(best),
    ),
    executions: Math.ceil(options.executions * SHARE),
    isDone: () => isOver(options.endMs ?? never),
    attempt: async ([candidate]) => {
      const other = await harmIfFailing(candidate.value, found, options);
      if (other === undefined || compareHarm(other, harm) < 0) return { executions: 1, better: undefined };
      latest = other;
      return { executions: 1, better: candidate };
    },
  });
  return { scenario, harm: latest };
}

/** The removal of `size` commands before `end`. The next ones move to the front, and then begin again at the back with half the size. */
class Removal {
  readonly size: number;
  readonly end: number;

  constructor(size: number, end: number) {
    this.size = size;
    this.end = end;
  }

  *next(scenario: Scenario): Generator<fc.Value<Scenario>> {
    for (
      let [size, end] = [this.size, this.end - this.size];
      size >= 1;
      [size, end] = [size >> 1, scenario.commands.length]
    )
      for (; end > 0; end -= size)
        yield new fc.Value(without(scenario, placesFrom(Math.max(0, end - size), end)), new Removal(size, end));
  }
}

async function harmIfFailing(
  scenario: Scenario,
  { failure }: ScenarioFinding,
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
  await runOn(adapter, scenario, judge, onStep, endMs);
  const again = judge.failures.find((other) => isSame(other, failure));
  return again && harmOf(scenario, steps, [again.index]);
}

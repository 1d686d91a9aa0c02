/** A system whose clock and random numbers are the kit's must go the same way whenever it gets the same scenario. */
import { UnreliableError } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Failure } from '../running/checker/judge.ts';
import { runOn } from '../running/execute.ts';
import { cutAfter } from '../scenarios/edits.ts';
import { interruption } from '../search/budget.ts';
import { type Answered, notingIn } from '../shrinking/harm.ts';
import { isSame } from '../shrinking/minimize.ts';
import { judgeOf } from '../tolerating/knowingJudge.ts';
import { isNews } from '../verdict/tally.ts';
import type { CampaignContext } from './context.ts';
import { isNew } from './findings.ts';
import type { CampaignOptions } from './options.ts';
import type { Origin, ScenarioRun } from './trial.ts';

/** A failure that depends on chance may well come once more at the same step, but hardly twice. */
const REPETITIONS = 2;

const SEEDS = 2 ** 30;

/** All scenarios of a run share their seed, since its races are aimed at what the earlier ones have shown. */
export function withSeed({ adapter, seed }: CampaignOptions, scenario: Scenario, run: number): Scenario {
  if (adapter.followsTiming !== true) return scenario;
  return { ...scenario, seed: ((Math.imul(seed, 0x9e3779b1) >>> 0) + run) % SEEDS };
}

/**
 * Runs a scenario again that has shown a new failure.
 *
 * @throws UnreliableError with the first difference, if the failure does not come again. Its fixture would guard nothing.
 */
export async function expectRepeatable(
  { options, judged, totals }: CampaignContext,
  origin: Origin,
  first: Pick<ScenarioRun, 'judge' | 'steps'>,
): Promise<void> {
  const news = first.judge.failures.filter(
    (failure) => isNews(totals, { failure, ...origin }) && isNew(options, { failure, ...origin }),
  );
  if (news.length === 0) return;
  const scenario = cutAfter(origin.scenario, Math.max(...news.map(({ index }) => index)));
  for (let nth = 0; nth < REPETITIONS; nth += 1) {
    const judge = judgeOf(options, judged);
    const steps: Answered[] = [];
    const broken = await interruption(() => runOn(options.adapter, scenario, judge, notingIn(steps)));
    const lost = news.find((one) => !judge.failures.some((other) => isSame(one, other) && one.index === other.index));
    if (lost === undefined) continue;
    const difference = firstDifference(first.steps, steps, broken?.message) ?? 'it showed other rows';
    throw new UnreliableError(notDeterministic(lost, difference));
  }
}

/** @param breakdown what has ended the second run early. */
function firstDifference(
  first: readonly Answered[],
  second: readonly Answered[],
  breakdown?: string,
): string | undefined {
  const told = (step: Answered | undefined): string =>
    step === undefined ? 'no answer' : `${JSON.stringify(step.outcome)} at ${step.nowMs} ms`;
  const place = second.findIndex((step, nth) => told(step) !== told(first[nth]));
  if (place < 0) return breakdown;
  return `command ${place + 1} (${second[place]?.command.do}) got ${told(first[place])} at first, and then ${told(second[place])}`;
}

function notDeterministic({ property, message }: Failure, difference: string): string {
  return (
    `the system is not deterministic: ${property} failed once (${message}), but not when the same scenario ran again. ` +
    `The first difference: ${difference}. Look for state that outlives close(), and for real files, threads and programs`
  );
}

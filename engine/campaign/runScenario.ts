import { UnreliableError } from '../../adapters/adapter.ts';
import { isBreakdown } from '../../properties/breakdown.ts';
import type { Judge } from '../running/checker/judge.ts';
import type { OnStep } from '../running/execute.ts';
import { runOn } from '../running/execute.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import { isUnconfirmed } from '../running/findings.ts';
import { idleMsOf } from '../running/wallClock/idleWaits.ts';
import { findingKey } from '../search/finding.ts';
import type { EndMs } from '../search/pacing/timeLimit.ts';
import { type Answered, notingIn } from '../shrinking/harm.ts';
import { judgeOf } from '../tolerating/knowingJudge.ts';
import { addShown } from '../verdict/tally.ts';
import type { CampaignContext } from './context.ts';
import { expectRepeatable } from './determinism.ts';
import type { Weigh } from './findings.ts';
import { asChecked, isNew, weighing } from './findings.ts';
import type { Origin, ScenarioRun, ScenarioTrial } from './trial.ts';

/**
 * Runs a scenario once.
 * @throws UnreliableError if nothing of the run can be trusted. Any other error is part of the run.
 */
export async function runScenario(context: CampaignContext, trial: ScenarioTrial, endMs: EndMs): Promise<ScenarioRun> {
  const { options, policy, judged, totals } = context;
  const { origin, adapter = options.adapter, batch, script, follow, steer } = trial;
  options.onScenario?.(script !== undefined);
  const triaged = options.triage?.follow(origin);
  const judge = triaged?.judge ?? judgeOf(options, judged);
  const [steps, idleMs]: [Answered[], number[]] = [[], []];
  const run = { judge, steps, idleMs, weigh: weighing(options, totals), newFailures: triaged?.newFailures };
  const note = notingIn(steps);
  const watch = policy.repeatsExactly ? undefined : watching(context, judge, origin, run.weigh);
  const onStep: OnStep = (command, outcome, before, after) => {
    if (policy.mayLackRows) addShown(totals, after);
    if (!policy.repeatsExactly) idleMs.push(idleMsOf(command, before, after));
    follow?.(judge, before, after, command);
    const wish = steer?.(judge, before, after, command, outcome);
    note(command, outcome, before, after);
    return watch?.() ?? wish;
  };
  let error: Error | undefined;
  try {
    await runOn(adapter, script ? { ...origin.scenario, script } : origin.scenario, judge, onStep, endMs, true, batch);
  } catch (thrown) {
    // A comparison with a baseline needs the whole run on both builds.
    if (triaged !== undefined || !judge.failures.some(isBreakdown)) {
      if (!(thrown instanceof Error) || thrown instanceof UnreliableError) throw thrown;
      error = thrown;
    }
  }
  if (adapter.followsTiming === true) await expectRepeatable(context, origin, run);
  return error === undefined ? run : { ...run, error };
}

/** In real time the rest of a scenario may take minutes: failures are told at their step, and with `bail` it ends at one that counts. */
function watching({ options, totals }: CampaignContext, judge: Judge, origin: Origin, weigh: Weigh) {
  const told = new Set<string>();
  const counts = (found: ScenarioFinding): boolean =>
    !isUnconfirmed(weigh(found)) && isNew(options, asChecked(options, found));
  return (): 'stop' | undefined => {
    const fresh = judge.failures
      .map((failure) => ({ failure, ...origin }))
      .filter((found) => !told.has(findingKey(found.failure)) && isNew(options, found));
    for (const { failure } of fresh) {
      told.add(findingKey(failure));
      options.onFailure?.(failure);
    }
    if (options.bail !== true) return undefined;
    return totals.bailed || fresh.some(counts) ? 'stop' : undefined;
  };
}

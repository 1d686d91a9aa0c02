/** Tests one scenario of a campaign, and runs it again while a failure of it must recur to count. */
import type { Adapter } from '../../adapters/adapter.ts';
import type { Judge } from '../running/checker/judge.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import { isUnconfirmed, originOf } from '../running/findings.ts';
import { withoutIdleWaits } from '../running/wallClock/idleWaits.ts';
import { findingKey } from '../search/finding.ts';
import type { Tester } from '../search/interfaces.ts';
import { endAfter, isOver } from '../search/pacing/timeLimit.ts';
import { allEnded, testOnce } from '../search/search.ts';
import { isSame } from '../shrinking/minimize.ts';
import { RETRIES } from '../shrinking/repetition.ts';
import { afterRun } from '../tolerating/doubts.ts';
import { checkRun } from './checkRun.ts';
import type { CampaignContext } from './context.ts';
import { reportProgress } from './context.ts';
import { runScenario } from './runScenario.ts';
import type { Origin, ScenarioRun, ScenarioTrial } from './trial.ts';

/** No retry of a scenario begins after this share of a limited time. */
const SHARE_FOR_RETRIES = 1 / 6;

/** Where a scenario is run again. */
type Retry = Pick<ScenarioTrial, 'origin' | 'adapter' | 'batch'>;

/** The part of the search loop that tests one scenario. */
export function scenarioTester(context: CampaignContext): Tester<ScenarioTrial, ScenarioRun> {
  return {
    budget: context.budget,
    driver: {
      run: (trial, endMs) => runScenario(trial.context ?? context, trial, endMs),
      retry: (trial, run) => retry(trial.context ?? context, trial, run),
    },
    oracle: { check: (trial, run) => checkRun(trial.context ?? context, trial, run) },
    onProgress: () => reportProgress(context),
  };
}

/** A script chooses its commands anew, and those that share a cluster are retried together. So their workloads retry those. */
async function retry(context: CampaignContext, trial: ScenarioTrial, { idleMs, error }: ScenarioRun): Promise<void> {
  const { origin, adapter = context.options.adapter, script, batch } = trial;
  const last = Math.max(...awaitingRetry(context, origin).map(({ failure }) => failure.index));
  if (last < 0 || script || batch || error || context.budget.hasBailed) return;
  // A quick retry without the idle waits can confirm a failure. But it does not count against one, which may need them.
  const scenario = withoutIdleWaits(origin.scenario, idleMs, last);
  if (scenario !== undefined) await testAgain(context, { origin: { ...origin, scenario }, adapter });
  await retryWhileUnconfirmed(context, { origin, adapter });
}

/**
 * Gives the unconfirmed failures the retries that they have not had yet, as far as there is time. Those that had none come first.
 * @throws TargetError when the target breaks off
 */
export async function retryUnconfirmed(context: CampaignContext): Promise<void> {
  const unconfirmed = [...context.totals.found.values()].filter(isUnconfirmed);
  for (const found of unconfirmed.sort((one, other) => retriesOf(one) - retriesOf(other)))
    await retryWhileUnconfirmed(context, { origin: originOf(found) });
}

/**
 * After scenarios have shared a cluster, those with unconfirmed failures share it again, each with all its retries at once.
 * @throws TargetError when the target breaks off
 */
export async function retryTogether(
  context: CampaignContext,
  origins: readonly Origin[],
  adapter: Adapter,
): Promise<void> {
  if (context.budget.hasBailed || isOver(context.budget.shrinkEndMs)) return;
  const batch = {};
  const open = origins.filter((origin) => awaitingRetry(context, origin).length > 0);
  await allEnded(
    open.flatMap((origin) => Array.from({ length: RETRIES }, () => retryOnce(context, { origin, adapter, batch }))),
  );
}

async function retryWhileUnconfirmed(context: CampaignContext, retry: Retry): Promise<void> {
  const { options, budget } = context;
  const untilMs = endAfter(options.timeLimitMs && options.timeLimitMs * SHARE_FOR_RETRIES);
  const hasTime = (): boolean => !budget.hasBailed && !isOver(Math.min(untilMs, budget.shrinkEndMs));
  for (let nth = 0; nth < RETRIES && awaitingRetry(context, retry.origin).length > 0 && hasTime(); nth += 1)
    await retryOnce(context, retry);
}

/**
 * Runs a scenario until its failures have recurred, or to its end: what time brings about occurs at another step in each run. The retry
 * counts against a failure if it got as far as the first run, and the property had something to check. On a shared cluster the first
 * will do, since what the other scenarios did to it cannot be brought back.
 */
async function retryOnce(context: CampaignContext, retry: Retry): Promise<void> {
  const awaited = awaitingRetry(context, retry.origin);
  const steer = ({ failures }: Judge): 'stop' | undefined =>
    awaited.every(({ failure }) => failures.some((other) => isSame(other, failure))) ? 'stop' : undefined;
  const { judge, steps, error } = await testAgain(context, { ...retry, steer });
  const wasChecked = (property: string): boolean =>
    error === undefined && (judge.exercised[context.judged.findIndex(({ id }) => id === property)] ?? 0) > 0;
  noteAbsence(
    context,
    awaited.filter(({ failure }) => steps.length > failure.index && (retry.batch || wasChecked(failure.property))),
  );
}

/** Notes that these failures had a chance to recur, unless they have taken it. */
export function noteAbsence({ totals }: CampaignContext, awaited: readonly ScenarioFinding[]): void {
  for (const key of awaited.map(({ failure }) => findingKey(failure))) {
    const found = totals.found.get(key);
    if (found !== undefined && isUnconfirmed(found)) totals.found.set(key, afterRun(found, false));
  }
}

function testAgain(context: CampaignContext, trial: ScenarioTrial): Promise<ScenarioRun> {
  return testOnce(scenarioTester(context), { ...trial, survivesUnrest: true }, context.budget.shrinkEndMs);
}

function awaitingRetry({ totals }: CampaignContext, { scenario }: Origin): readonly ScenarioFinding[] {
  return [...totals.found.values()].filter(
    (found) => found.scenario === scenario && isUnconfirmed(found) && retriesOf(found) < RETRIES,
  );
}

function retriesOf({ repetition }: ScenarioFinding): number {
  return repetition?.runs ?? 0;
}

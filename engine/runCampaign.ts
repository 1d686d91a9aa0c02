import { isCorePromise } from '../properties/incidents.ts';
import { watchingFindings } from './campaign/bail.ts';
import { examineConfirmed } from './campaign/confirmed.ts';
import type { CampaignContext } from './campaign/context.ts';
import { newContext } from './campaign/context.ts';
import { addEarlier, regressionsIn, tryEarlier } from './campaign/earlier.ts';
import { fittedToTarget } from './campaign/fitted.ts';
import { jobsOf } from './campaign/jobs.ts';
import type { CampaignOptions } from './campaign/options.ts';
import { ShrinkQueue } from './campaign/shrinkQueue.ts';
import { confirmAfresh, withSteppedJobs } from './campaign/stepped.ts';
import { scenarioTester } from './campaign/tester.ts';
import type { RealTimeWorkload } from './campaign/workload.ts';
import { campaignWorkload, receive } from './campaign/workload.ts';
import { auditedWorkload } from './realTime/auditedWorkload.ts';
import { LiveWorkload } from './realTime/liveWorkload.ts';
import type { ScenarioFinding } from './running/findings.ts';
import type { EndMs } from './search/pacing/timeLimit.ts';
import { endAfter } from './search/pacing/timeLimit.ts';
import { search } from './search/search.ts';
import type { Totals } from './verdict/result.ts';
import { emptyTotals, resultOf } from './verdict/result.ts';
import type { CampaignResult } from './verdict/types.ts';

/** Holds the failures of a campaign against an earlier build. */
export interface CampaignBaseline {
  /** Those of the campaign, with its `triage`. */
  readonly options: CampaignOptions;
  /** Called when no more scenarios are generated. */
  conclude(context: CampaignContext): Promise<void>;
  resultOf(totals: Totals): CampaignResult;
}

/**
 * Runs the search loop on the scenarios and laws of the documents.
 * @param baselineOf needed if the options name a baseline
 */
export async function runCampaign(
  given: CampaignOptions,
  baselineOf?: (options: CampaignOptions, endMs: EndMs) => CampaignBaseline,
): Promise<CampaignResult> {
  if (given.baseline !== undefined && baselineOf === undefined)
    throw new RangeError('nothing replays failures on the baseline');
  const [totals, endMs] = [emptyTotals(), endAfter(given.timeLimitMs)];
  const fitted = watchingFindings(fittedToTarget(given), () => context.budget.noteViolation());
  const baseline = baselineOf?.(fitted, endMs);
  const context: CampaignContext = newContext(withSteppedJobs(baseline?.options ?? fitted, totals), endMs, totals);
  if (given.resumed !== undefined) receive(context, given.resumed.tally);
  // A campaign of no runs only asks about laws and replays earlier cases, by which no main promise can pass.
  if (given.runs > 0) totals.goals ??= [];
  const earlier = await tryEarlier(context.options, endMs, totals);
  const realTime = realTimeWorkload(context);
  const [tester, queue] = [scenarioTester(context), new ShrinkQueue(context)];
  await search({
    ...tester,
    workload: campaignWorkload(context, realTime),
    driver: {
      ...tester.driver,
      shrink: (found: ScenarioFinding, untilMs) => queue.shrink(found, untilMs),
      // Where each finding takes a fresh process, one that is minimal is worth more than several that are half shrunk.
      shrinking: { lanes: context.options.pool?.size ?? 1, isGreedy: context.policy.confirmsAfresh },
      confirm: () => confirmAfresh(context).then(() => examineConfirmed(context, regressionsIn(earlier))),
    },
    oracle: {
      ...tester.oracle,
      async *toShrink() {
        addEarlier(totals, earlier);
        await baseline?.conclude(context);
        yield* queue.rounds();
      },
    },
  });
  return baseline?.resultOf(totals) ?? resultOf(context.options, totals, realTime?.account);
}

function realTimeWorkload(context: CampaignContext): RealTimeWorkload | undefined {
  const { options, judged } = context;
  const { count, laws } = jobsOf(options);
  if (options.reference === undefined || count === laws) return undefined;
  const isAudited = options.adapter.capabilities.has('inspection') && judged.some(({ check }) => isCorePromise(check));
  return isAudited ? auditedWorkload(context) : new LiveWorkload(context, options.reference);
}

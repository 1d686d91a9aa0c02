import type { AsyncAdapter, Stepping } from '../../adapters/adapter.ts';
import { blocksForGood } from '../running/checker/incidents.ts';
import type { Counterexample } from '../running/findings.ts';
import { witness } from '../running/witness.ts';
import { interruption } from '../search/budget.ts';
import { findingKey } from '../search/finding.ts';
import { inLanes } from '../search/pacing/lanes.ts';
import { isOver } from '../search/pacing/timeLimit.ts';
import { judgeOf } from '../tolerating/knowingJudge.ts';
import { emptyTotals, type Totals } from '../verdict/result.ts';
import { isUnexcused } from './bail.ts';
import { type CampaignContext, reportProgress } from './context.ts';
import type { CampaignOptions, Pool, Progress } from './options.ts';
import { runJob } from './work.ts';

/** So many exceptions stay with a finding: the last ones. */
const MOST_EXCEPTIONS = 3;

/** The same campaign, whose jobs run side by side if the target is stepped. */
export function withSteppedJobs(options: CampaignOptions, campaign: Totals): CampaignOptions {
  const size = options.adapter.stepping?.jobs;
  if (size === undefined || options.pool !== undefined) return options;
  const { onProgress: _, reportMs: __, ...ofJob } = options;
  const running = new Set<Totals>();
  const judged = { runs: 0, commands: 0 };
  // A job adds its scenarios to the campaign only when it ends, which can be minutes after its first scenario.
  const reportScenarios = (): void => {
    for (const count of ['runs', 'commands'] as const) {
      const sum = [campaign, ...running].reduce((all, each) => all + each[count], 0);
      // For a moment, a job that has just ended is neither running nor added.
      judged[count] = Math.max(judged[count], sum);
    }
    reportProgress({ options, totals: { ...campaign, ...judged } });
  };
  const onProgress = (progress: Progress): void =>
    progress.phase === 'scenarios' ? reportScenarios() : options.onProgress?.(progress);
  const onJobProgress = ({ phase }: Progress): void => {
    if (phase === 'scenarios') reportScenarios();
  };
  const run: Pool['run'] = async (job, endMs) => {
    // A finding of any job ends all of them.
    const totals = Object.defineProperty(emptyTotals(), 'bailed', { get: () => campaign.bailed });
    running.add(totals);
    return runJob({ ...ofJob, onProgress: onJobProgress, timeLimitMs: undefined }, job, endMs, totals).finally(() =>
      running.delete(totals),
    );
  };
  return { ...options, onProgress, pool: { size, run: overflowing(run, options.runElsewhere) } };
}

/** Scenarios go elsewhere while some run here. */
function overflowing(here: Pool['run'], elsewhere = here): Pool['run'] {
  let isBusy = false;
  return (job, endMs) => {
    if (job.do !== 'scenarios') return here(job, endMs);
    if (isBusy) return elsewhere(job, endMs);
    isBusy = true;
    return here(job, endMs).finally(() => {
      isBusy = false;
    });
  };
}

/**
 * Runs each finding against a stepped target on a fresh process, so that a faulty reset cannot accuse it. One is confirmed in any case;
 * the others, for which no time is left, stay unconfirmed.
 */
export async function confirmAfresh(context: CampaignContext): Promise<void> {
  const { options, totals, budget } = context;
  const { adapter } = options;
  const { stepping } = adapter;
  if (adapter.mode === 'sync' || stepping === undefined) return;
  const accusing = [...totals.counterexamples.entries()].filter(([, each]) => isUnexcused(options, each));
  let isAnyConfirmed = false;
  await inLanes(stepping.jobs, accusing, async ([nth, counterexample]) => {
    totals.counterexamples[nth] = unconfirmed(counterexample, 0);
    if (isAnyConfirmed && (budget.hasBailed ? isOver(budget.shrinkEndMs) : !budget.hasTimeFor(stepping.startMs)))
      return;
    const interrupted = await interruption(async () => {
      const tried = await triedAfresh(context, adapter, stepping, counterexample);
      totals.counterexamples[nth] = tried;
      isAnyConfirmed ||= tried.unconfirmed !== true;
    });
    totals.interrupted ??= interrupted;
  });
}

async function triedAfresh(
  { options, judged, totals }: CampaignContext,
  adapter: AsyncAdapter,
  stepping: Stepping,
  counterexample: Counterexample,
): Promise<Counterexample> {
  const { evidence } = counterexample;
  if (evidence.form === 'law') return counterexample;
  const [judge, key] = [judgeOf(options, judged), findingKey(counterexample)];
  const { result, exceptions, transcript } = await stepping.afresh((open) =>
    witness({ ...adapter, open }, evidence.scenario, judge),
  );
  const { interrupted, ...seen } = result;
  const failure = judge.failures.find((each) => findingKey(each) === key && !each.isKnown);
  if (interrupted === undefined && failure !== undefined) {
    const { message, stacks, facts } = failure;
    const told = { message, ...(stacks && { stacks }), ...(facts && { facts }), ...(transcript && { transcript }) };
    // What is logged once the kit has freed a lock is the kit's doing.
    const logged =
      exceptions.length === 0 || judge.incidents.some(blocksForGood)
        ? {}
        : { exceptions: exceptions.slice(-MOST_EXCEPTIONS) };
    return { ...counterexample, ...told, evidence: { form: 'scenario', ...seen }, ...logged };
  }
  const message = `'${key}' does not show on a fresh process, so the reset between scenarios cannot be trusted`;
  totals.interrupted ??= interrupted ?? { fault: 'nonsense', message };
  return unconfirmed(counterexample, 1);
}

function unconfirmed(counterexample: Counterexample, runs: number): Counterexample {
  return { ...counterexample, unconfirmed: true, repetition: { runs, failures: 0 } };
}

import type { AdaptiveWorkload, Workload } from '../search/interfaces.ts';
import type { Position } from '../search/jobs.ts';
import type { EndMs } from '../search/pacing/timeLimit.ts';
import { fairEnd, isOver } from '../search/pacing/timeLimit.ts';
import { areSettled } from '../verdict/goals.ts';
import { addTally, tallyOf } from '../verdict/tally.ts';
import type { CampaignResult, Tally } from '../verdict/types.ts';
import type { CampaignContext } from './context.ts';
import { reportProgress } from './context.ts';
import { keep } from './findings.ts';
import { fixedTrials } from './fixedScenarios.ts';
import { jobsOf } from './jobs.ts';
import type { ScenarioTrial } from './trial.ts';
import { askAboutLaw, generatedScenarios } from './work.ts';

/** Laws come first, and must not use up a short time: after one part in so many, each is asked only a few questions. */
const PARTS_FOR_LAWS = 4;

/** The scenarios for a target whose time passes by itself. Each depends on all before it, so they are not cut into jobs. */
export interface RealTimeWorkload extends AdaptiveWorkload<ScenarioTrial> {
  /** Whether it runs the fixed scenarios itself, on one cluster while another has other work. */
  readonly runsFixedScenarios?: boolean;
  /** What it adds to the result. */
  readonly account?: Pick<CampaignResult, 'situations' | 'reach'>;
}

/** The fixed scenarios of the main promises, then the laws, then generated scenarios. */
export function campaignWorkload(
  context: CampaignContext,
  realTime: RealTimeWorkload | undefined,
): Workload<ScenarioTrial> {
  const { options, totals, budget } = context;
  const { pool, shard, resumed } = options;
  const jobs = jobsOf(options);
  const apart = pool?.keepsOneForLaws === true;
  const onPosition = ({ next, open }: Position): void => options.onCheckpoint?.({ next, open, tally: tallyOf(totals) });
  let lawsEndMs: EndMs | undefined;
  return {
    async *fixed() {
      if (options.runs === 0 || realTime?.runsFixedScenarios || areSettled(totals.goals)) return;
      yield* fixedTrials(context);
      onPosition(resumed ?? { next: 0, open: [] });
    },
    jobs: {
      ...{ count: realTime === undefined ? jobs.count : jobs.laws, shard, resumed, onPosition },
      ...{ lanes: (pool?.size ?? 1) - Number(apart), apart: apart ? jobs.laws : 0 },
    },
    job: (number) => {
      lawsEndMs ??= fairEnd(budget.endMs, PARTS_FOR_LAWS);
      const usual = jobs.at(number);
      const job: typeof usual = usual.do === 'law' && isOver(lawsEndMs) ? { ...usual, isHurried: true } : usual;
      if (pool !== undefined) return pool.run(job, budget.searchEndMs).then((tally) => receive(context, tally));
      return job.do === 'law' ? askAboutLaw(context, job) : generatedScenarios(context, job);
    },
    adaptive: realTime,
  };
}

/** Adds what was gathered elsewhere, and tells of it as if it had happened here. */
export function receive(context: CampaignContext, tally: Tally): void {
  const { options, totals } = context;
  for (const broken of tally.counterexamples) options.onCounterexample?.(broken);
  for (const found of tally.found) keep(options, totals, found);
  addTally(totals, tally);
  reportProgress(context);
}

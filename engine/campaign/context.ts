import type { Property } from '../../properties/questions/index.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import { Budget, type Reserves } from '../search/budget.ts';
import { findingKey } from '../search/finding.ts';
import { type EndMs, never } from '../search/pacing/timeLimit.ts';
import { isNote } from '../tolerating/notes.ts';
import type { Totals } from '../verdict/result.ts';
import { emptyTotals } from '../verdict/result.ts';
import { isNew, isWorthShrinking } from './findings.ts';
import { judgedOf } from './jobs.ts';
import type { CampaignOptions } from './options.ts';
import type { Policy } from './policy.ts';
import { policyFor } from './policy.ts';

/** What the parts of a campaign, or of one of its jobs, share while it runs. */
export interface CampaignContext {
  readonly options: CampaignOptions;
  readonly policy: Policy;
  /** The properties by which scenarios are checked. */
  readonly judged: readonly Property[];
  readonly totals: Totals;
  readonly budget: Budget;
  /** The keys of the findings that are shrunk already. */
  readonly shrunk: Set<string>;
  /** While the only failure of a campaign is shrunk: the others that its candidates show. */
  readonly rivals?: { offer(other: ScenarioFinding): void; shorterThan(length: number): ScenarioFinding | undefined };
}

/** The context of a campaign or a job that begins now. */
export function newContext(options: CampaignOptions, endMs: EndMs = never, totals = emptyTotals()): CampaignContext {
  options.adapter.endBy?.(endMs);
  // A count of zero tells the report, also one that is merged from shards, that this adapter cannot have races.
  if (options.adapter.followsTiming === false) totals.races ??= { scenarios: 0, overlapped: 0 };
  const parts = { options, policy: policyFor(options), judged: judgedOf(options), totals, shrunk: new Set<string>() };
  return { ...parts, budget: new Budget({ endMs, bail: options.bail }, reservesFor(parts), totals) };
}

function reservesFor({ options, policy, totals, shrunk }: Omit<CampaignContext, 'budget'>): Reserves {
  // Beside a baseline, a failure is shrunk as soon as it is met.
  const isWaiting = (found: ScenarioFinding): boolean =>
    options.triage === undefined && isWorthShrinking(options, found) && !shrunk.has(findingKey(found.failure));
  return {
    shrinkingMs: () => ([...totals.found.values()].some(isWaiting) ? policy.shrinkingMs : policy.lastRetriesMs),
    closingMs: () => {
      const { length } = [...totals.found.values()].filter((found) => !policy.confirmsAfresh || isNew(options, found));
      return (options.reportMs?.(length) ?? 0) + (length > 0 ? policy.confirmingMs : 0);
    },
    afterBailMs: policy.afterBailMs,
  };
}

/** Says how many scenarios have been judged. */
export function reportProgress({
  options,
  totals: { runs, commands, found },
}: Pick<CampaignContext, 'options' | 'totals'>): void {
  const of = Math.max(runs, Math.ceil(options.runs / (options.shard?.count ?? 1)));
  const failures = [...found.values()].filter(({ failure }) => !isNote(options, failure)).length;
  options.onProgress?.({ phase: 'scenarios', done: runs, of, commands, failures });
}

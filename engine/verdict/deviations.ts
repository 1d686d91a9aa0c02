/** Marks the findings of a campaign of scenarios that a list of known deviations or a baseline tolerates. */

import type { Capability } from '../../adapters/adapter.ts';
import type { Counterexample } from '../running/findings.ts';
import { campaignDefaults } from '../scenarios/defaults.ts';
import { findingKey } from '../search/finding.ts';
import { type Deviations, holding, type KnownDeviation } from '../tolerating/deviation.ts';
import type { Campaign } from '../tolerating/terms.ts';
import { byList } from '../tolerating/tolerate.ts';
import type { Circumstances } from './entries.ts';
import { judged } from './judge.ts';
import { resultOf, type Totals } from './result.ts';
import type { CampaignResult } from './types.ts';

/** Judges a campaign again by a list. A failure is tolerated if entries that hold today name each of its occurrences. */
export function judgedWithList(result: CampaignResult, list: Deviations, circumstances: Circumstances): CampaignResult {
  const { today, capabilities } = circumstances;
  const known = holding(list, capabilities, today);
  const counterexamples = result.counterexamples.map((each): Counterexample => {
    const toleratedBy = byList(known, each);
    return toleratedBy === undefined ? each : { ...each, tolerated: true, toleratedBy };
  });
  const runsFor = (entry: KnownDeviation): number => fullRuns(entry, result, capabilities);
  return judged({ ...result, counterexamples }, { ...circumstances, list, failures: counterexamples, runsFor });
}

/**
 * The result of a campaign with a baseline, whose old failures are tolerated. A kind that is both old and new is reported as new.
 * @param describe gives what else the result says, given the old failures that it reports
 */
export function resultBesideBaseline(
  campaign: Campaign,
  totals: Totals,
  allOld: readonly Counterexample[],
  describe: (reported: readonly Counterexample[]) => Pick<CampaignResult, 'baseline' | 'remarks'>,
): CampaignResult {
  const all = [...totals.counterexamples, ...allOld];
  const old = allOld.filter((each) => all.find((first) => findingKey(first) === findingKey(each)) === each);
  const result = resultOf(campaign, { ...totals, counterexamples: [...totals.counterexamples, ...old] });
  const reported = old.filter(({ soundSystem }) => soundSystem === undefined);
  const keys = new Set(reported.map(findingKey));
  const counterexamples = result.counterexamples.map(
    (each): Counterexample =>
      keys.has(findingKey(each)) ? { ...each, tolerated: true, toleratedBy: { rule: 'baseline' } } : each,
  );
  return judged({ ...result, ...describe(reported), counterexamples });
}

/**
 * Scenarios in real time are many and short, so they count toward `withinRuns` by their commands. Whether they meet a habit of a release
 * depends on the cluster and its faults, so none is expected there, nor of a stepped frontend, whose intervals are shortened.
 * A search that was cut short refutes nothing.
 */
function fullRuns(
  { habit }: KnownDeviation,
  { runs, commands, bailed, target }: CampaignResult,
  capabilities: ReadonlySet<Capability>,
): number {
  if (bailed || (habit !== undefined && target.startsWith('frontend:'))) return 0;
  if (capabilities.has('virtualTime')) return runs;
  return habit === undefined ? Math.min(runs, Math.ceil(commands / campaignDefaults.length)) : 0;
}

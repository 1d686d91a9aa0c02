import type { Counterexample } from '../running/findings.ts';
import { findingKey } from '../search/finding.ts';
import type { Campaign } from '../tolerating/terms.ts';
import { judgedWithBaseline } from './deviations.ts';
import { resultOf, type Totals } from './result.ts';
import type { CampaignResult } from './types.ts';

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
  return judgedWithBaseline({ ...result, ...describe(reported) }, reported);
}

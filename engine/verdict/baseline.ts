import type { Counterexample } from '../running/findings.ts';
import { findingKey } from '../search/finding.ts';
import type { Campaign } from '../tolerating/terms.ts';
import { judgedWithBaseline } from './deviations.ts';
import { type Gathered, resultOf } from './result.ts';
import type { CampaignResult } from './types.ts';

/**
 * The result of a campaign with a baseline, whose old failures are tolerated. A kind that is both old and new is reported as new.
 * @param describe gives what else the result says, given the old failures that it reports
 */
export function resultBesideBaseline(
  campaign: Campaign,
  gathered: Gathered,
  allOld: readonly Counterexample[],
  describe: (reported: readonly Counterexample[]) => Pick<CampaignResult, 'baseline' | 'remarks'>,
): CampaignResult {
  const all = [...gathered.counterexamples, ...allOld];
  const old = allOld.filter((each) => all.find((first) => findingKey(first) === findingKey(each)) === each);
  const result = resultOf(campaign, { ...gathered, counterexamples: [...gathered.counterexamples, ...old] });
  const reported = old.filter(({ soundSystem }) => soundSystem === undefined);
  return judgedWithBaseline({ ...result, ...describe(reported) }, reported);
}

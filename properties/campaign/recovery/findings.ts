import { isUnexcused } from '../bail.ts';
import { type CampaignOptions, type Counterexample, harmLevels } from '../types.ts';
import { measureHarm } from './measure.ts';

/** The counterexample with the harm that its scenario does, where that can be measured. */
export async function withHarm(options: CampaignOptions, counterexample: Counterexample): Promise<Counterexample> {
  const { evidence } = counterexample;
  if (evidence.form === 'law' || !isUnexcused(options, counterexample)) return counterexample;
  const harm = await measureHarm(options.adapter, evidence.scenario, options.profile);
  return harm === undefined ? counterexample : { ...counterexample, harm };
}

/** Sorts the most harmful first. What was not measured may be anything, and stands before what has healed. */
export function harmRank({ harm }: Pick<Counterexample, 'harm'>): number {
  return harm === undefined ? harmLevels.indexOf('healed') - 0.5 : harmLevels.indexOf(harm.level);
}

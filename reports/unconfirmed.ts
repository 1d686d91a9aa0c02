import { type CampaignResult, type Counterexample, findingKey, unconfirmedIn } from '../properties/campaign/index.ts';
import { counted } from './text.ts';

/** One sentence for each failure that has not come again. It may quote the target. */
export function unconfirmedLines(result: Pick<CampaignResult, 'setAside'>): readonly string[] {
  return unconfirmedIn(result).map((each) => `unconfirmed: ${findingKey(each)}, ${fateOf(each)}: ${each.message}`);
}

function fateOf({ foundRun, repetition }: Counterexample): string {
  const runs = repetition?.runs ?? 0;
  const later = runs === 0 ? 'could not be put to the test again' : `not again in ${counted(runs, 'repetition')}`;
  return `seen in run ${foundRun} and ${later}`;
}

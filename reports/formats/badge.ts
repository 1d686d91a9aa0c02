import { makeBadge } from 'badge-maker';
import type { CampaignResult } from '../../engine/index.ts';
import { verdictLine } from '../summary.ts';

const colors = { conforms: 'brightgreen', 'no worse': 'green', violates: 'red', unknown: 'yellow' } as const;

/** `badge.svg`: the verdict, with the number of known deviations. */
export function badgeSvg(result: CampaignResult): string {
  return makeBadge({
    label: `tabletproof ${result.profile}${result.target === 'memory' ? ', reference' : ''}`,
    message: verdictLine(result).replace(/:.*/, ''),
    color: colors[result.verdict],
  });
}

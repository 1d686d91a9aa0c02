import { makeBadge } from 'badge-maker';
import { type CampaignResult, gateVerdict, subjectResults } from '../../engine/index.ts';
import { verdictLine } from '../summary.ts';

const colors = { conforms: 'brightgreen', violates: 'red', unknown: 'yellow' } as const;

/** `badge.svg`: the verdict, with the number of known deviations. It names its subjects unless the run was about all. */
export function badgeSvg(result: CampaignResult): string {
  const subjects = subjectResults(result);
  const named = subjects.filter(({ verdict }) => verdict !== 'not checked').map(({ subject }) => subject);
  const scope = [
    ...(result.target === 'memory' ? ['reference'] : []),
    ...(named.length < subjects.length ? named : []),
  ];
  return makeBadge({
    label: [`tabletproof ${result.profile}`, ...scope].join(', '),
    message: verdictLine(result).replace(/:.*/, ''),
    color: colors[gateVerdict(result)],
  });
}

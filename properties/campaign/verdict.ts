import { isUntried, unconfirmedIn } from './doubts.ts';
import { situationsLacking } from './plan/progress.ts';
import type { CampaignResult } from './types.ts';

type Grounds = Pick<CampaignResult, 'properties' | 'bailed' | 'setAside' | 'situations' | 'deviations'>;

/**
 * The verdict of a campaign, with or without known deviations. A certificate needs every MUST that is not tolerated to pass, and a list
 * that excuses everything is none: one MUST has to pass, or one SHOULD where only those were chosen.
 */
export function overallVerdict(result: Grounds): CampaignResult['verdict'] {
  const { properties, deviations } = result;
  if (properties.some(({ verdict, tolerated }) => verdict === 'fail' && tolerated !== true)) return 'violates';
  const musts = properties.filter(({ level }) => level === 'must');
  const isOpen = musts.some(({ verdict, tolerated }) => verdict !== 'pass' && tolerated !== true);
  const hasPassed = (musts.length > 0 ? musts : properties).some(({ verdict }) => verdict === 'pass');
  const isOutdated = deviations !== undefined && deviations.outdated.length > 0;
  return isOpen || !hasPassed || isOutdated || isUnfinished(result) ? 'unknown' : 'conforms';
}

/** Whether a campaign has left work undone that a certificate needs, whatever its properties say. */
export function isUnfinished(result: Grounds): boolean {
  return result.bailed === true || unconfirmedIn(result).some(isUntried) || situationsLacking(result.situations) > 0;
}

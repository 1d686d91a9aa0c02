import { isUntried, unconfirmedIn } from '../tolerating/doubts.ts';
import { outOfTime } from './goals.ts';
import type { CampaignResult, SituationResult } from './types.ts';

type Verdicts = Pick<CampaignResult, 'verdict' | 'baseline'>;

type Grounds = Pick<
  CampaignResult,
  'properties' | 'bailed' | 'setAside' | 'situations' | 'goals' | 'deviations' | 'baseline' | 'interrupted'
>;

/**
 * The verdict of a campaign, with or without known deviations. A certificate needs every MUST that is not tolerated to pass, and a list
 * that excuses everything is none: one MUST has to pass, or one SHOULD where only those were chosen. Beside a baseline, one
 * whose failures are all old will do.
 */
export function overallVerdict(result: Grounds): CampaignResult['verdict'] {
  const { properties, deviations } = result;
  if (properties.some(({ verdict, tolerated }) => verdict === 'fail' && tolerated !== true)) return 'violates';
  const musts = properties.filter(({ level }) => level === 'must');
  const isOpen = musts.some(({ verdict, tolerated }) => verdict !== 'pass' && tolerated !== true);
  const isCompared = result.baseline !== undefined && result.interrupted === undefined;
  const hasPassed = (musts.length > 0 ? musts : properties).some(
    ({ verdict }) => verdict === 'pass' || (isCompared && verdict === 'fail'),
  );
  const isOutdated = deviations !== undefined && deviations.outdated.length > 0;
  return isOpen || !hasPassed || isOutdated || isUnfinished(result) ? 'unknown' : 'conforms';
}

const baselineVerdicts = { conforms: 'no worse', violates: 'worse', unknown: 'unknown' } as const;

/** The verdicts of a result with this overall verdict. A target that shares its bugs with a baseline is never said to conform. */
export function verdictsOf(verdict: CampaignResult['verdict'], baseline: CampaignResult['baseline']): Verdicts {
  if (baseline === undefined) return { verdict };
  return {
    verdict: verdict === 'conforms' ? 'unknown' : verdict,
    baseline: { ...baseline, verdict: baselineVerdicts[verdict] },
  };
}

/** The verdict that decides exit codes, colours and advice. For those, being no worse than a baseline is as good as conforming. */
export function gateVerdict({ verdict, baseline }: Verdicts): CampaignResult['verdict'] {
  return baseline?.verdict === 'no worse' ? 'conforms' : verdict;
}

/** Whether a campaign has left work undone that a certificate needs, whatever its properties say. */
export function isUnfinished(result: Grounds): boolean {
  // A main promise that fails by a known deviation does not say that its fixed scenarios were cut short.
  const isCutShort = result.bailed === true || (result.goals ?? []).some(({ reason }) => reason === outOfTime.reason);
  return isCutShort || unconfirmedIn(result).some(isUntried) || situationsLacking(result.situations) > 0;
}

/** A certificate needs this share of the situations that the target can be brought into. */
const LEAST_SHARE = 3 / 4;

/** How many more situations a run would have had to reach for a certificate. */
export function situationsLacking(situations: readonly SituationResult[] = []): number {
  const reached = situations.filter(({ reason }) => reason === undefined).length;
  const missed = situations.filter((each) => each.missed).length;
  return Math.max(0, Math.ceil(LEAST_SHARE * (reached + missed)) - reached);
}

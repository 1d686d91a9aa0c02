/** Decides how far a search goes, from what the user has said and from the defaults of its target. */

import { campaignDefaults } from '../../scenarios/defaults.ts';
import type { CaseOptions } from './context.ts';

type Options = CaseOptions<never, never>;

/** How far a search goes. */
export type CaseLimits = Pick<
  Options,
  | 'runs'
  | 'generatedShare'
  | 'shrinkExecutions'
  | 'timeLimitMs'
  | 'isTimeUsual'
  | 'afterViolationMs'
  | 'isBrief'
  | 'bail'
>;

/** What the user may say of that. */
export type GivenLimits = { readonly [Name in 'runs' | 'shrinkExecutions' | 'timeLimitMs']?: number | undefined };

/** A user who sets one limit wants it to decide, so each also lifts the defaults that could end the search earlier or later. */
export function caseLimits(defaults: Partial<CaseLimits> | undefined, given: GivenLimits): CaseLimits {
  const { runs, shrinkExecutions, timeLimitMs } = given;
  const isBrief = defaults?.isBrief && runs === undefined && shrinkExecutions === undefined;
  return {
    runs: runs ?? defaults?.runs ?? campaignDefaults.runs,
    generatedShare: runs === undefined ? defaults?.generatedShare : undefined,
    shrinkExecutions: shrinkExecutions ?? defaults?.shrinkExecutions ?? campaignDefaults.shrinkExecutions,
    timeLimitMs: timeLimitMs ?? (runs === undefined ? defaults?.timeLimitMs : undefined),
    isTimeUsual: defaults?.isTimeUsual && timeLimitMs === undefined,
    afterViolationMs: isBrief && timeLimitMs === undefined ? defaults.afterViolationMs : undefined,
    isBrief,
    ...(isBrief && timeLimitMs === undefined && defaults.bail && { bail: true }),
  };
}

import type { Stepping } from '../../adapters/adapter.ts';
import { campaignDefaults } from '../scenarios/defaults.ts';
import { partOf } from '../search/pacing/timeLimit.ts';
import type { CampaignOptions } from './options.ts';

/** Behind a wire a question about a law costs a thousand times as much as in memory. */
export const wireLawSamples = 60;

/** How a campaign spends its time on one kind of target. */
export interface Policy {
  /** Whether a scenario always goes the same way. If not, a failure may have to recur before it counts. */
  readonly repeatsExactly: boolean;
  /** Whether a run costs so little that even a tolerated failure is run again, for its trace. */
  readonly isCheap: boolean;
  /** Whether findings are confirmed on a fresh process. Only those are then worth the runs that measure their harm. */
  readonly confirmsAfresh: boolean;
  /** A real cluster has every kind of row, even if an observation seldom meets one. Other targets must show that they do. */
  readonly mayLackRows: boolean;
  readonly lawSamples: number;
  /** How many counterexamples of earlier runs are replayed. */
  readonly mostEarlier: number;
  /** How long one step of a fixed scenario may take. */
  readonly longestWaitMs: number;
  /** Kept in any case, so that a failure of the last scenario can be run again. */
  readonly lastRetriesMs: number;
  /** Kept once there is something to shrink. */
  readonly shrinkingMs: number;
  readonly shrinkExecutions: number;
  /** How long all shrinking may take after `bail` has ended the search. */
  readonly afterBailMs: number;
  /** Kept once there is something to confirm. */
  readonly confirmingMs: number;
}

/** The policy for the target of a campaign: in memory or behind a wire, on a virtual or the real clock, or simulated. */
export function policyFor(options: CampaignOptions): Policy {
  const { stepping } = options.adapter;
  const usual = {
    ...byCost(options),
    ...byClock(options),
    confirmsAfresh: false,
    confirmingMs: 0,
    afterBailMs: 30_000,
  };
  return stepping === undefined ? usual : { ...usual, ...inSimulation(options, stepping) };
}

function byCost(options: CampaignOptions) {
  const { adapter, runs, shrinkExecutions, reference } = options;
  const share = reference === undefined ? 1 / 3 : 1 / 5;
  if (adapter.mode === 'sync')
    return {
      isCheap: true,
      lawSamples: Math.min(300, Math.max(20, runs)),
      shrinkExecutions,
      shrinkingMs: partOfTime(options, share, 120_000),
    };
  return {
    isCheap: false,
    lawSamples: wireLawSamples,
    // Whoever asks for another number than the usual one gets it.
    shrinkExecutions: shrinkExecutions === campaignDefaults.shrinkExecutions ? 250 : shrinkExecutions,
    shrinkingMs: partOfTime(options, share, 1_200_000),
  };
}

function byClock(options: CampaignOptions) {
  const { capabilities, topology } = options.adapter;
  if (capabilities.has('virtualTime'))
    return {
      repeatsExactly: true,
      mayLackRows: true,
      mostEarlier: Infinity,
      longestWaitMs: Infinity,
      lastRetriesMs: 0,
    };
  return {
    repeatsExactly: false,
    mayLackRows: topology === undefined,
    mostEarlier: 10,
    longestWaitMs: Math.max(300_000, partOfTime(options, 1 / 12, Infinity)),
    lastRetriesMs: partOfTime(options, 1 / 15, 120_000),
  };
}

function inSimulation(options: CampaignOptions, { startMs }: Stepping): Partial<Policy> {
  // With shared data, a restart during the confirmation is real, and takes a further process.
  const starts = options.adapter.topology?.sharedData === undefined ? 2.5 : 4.5;
  return {
    confirmsAfresh: true,
    mayLackRows: false,
    shrinkExecutions: options.shrinkExecutions,
    shrinkingMs: partOfTime(options, 2 / 3, 1_200_000),
    afterBailMs: 60_000,
    // A single job has no pool, and confirms nothing.
    confirmingMs: options.pool === undefined ? 0 : starts * startMs,
  };
}

function partOfTime({ timeLimitMs }: CampaignOptions, share: number, mostMs: number): number {
  return partOf(timeLimitMs, { share, mostMs });
}

/**
 * How a campaign spends its time. That depends on three things about the target: what a run costs, whose clock it has, and whether it
 * is a simulated frontend.
 */
import type { Adapter, Stepping } from '../../adapters/adapter.ts';
import { campaignDefaults } from '../scenarios/defaults.ts';
import { partOf } from '../search/pacing/timeLimit.ts';
import type { CampaignOptions } from './options.ts';

/** Behind a wire a question about a law costs a thousand times as much as in memory. */
export const wireLawSamples = 60;

/** The same holds for a run, so by default far fewer are spent on shrinking. */
const WIRE_SHRINK_EXECUTIONS = 250;

/** What follows from the cost of a run. */
interface CostPolicy {
  /** Whether a run costs so little that even a tolerated failure is run again, for its trace. */
  readonly isCheap: boolean;
  /** How many questions are asked about each law. */
  readonly lawSamples: number;
  /** How many runs may be spent on shrinking one failure. */
  readonly shrinkExecutions: number;
  /** The part of a time limit that the search leaves for shrinking, once something has failed. */
  readonly shrinkingMs: number;
}

/** What follows from whether the kit holds the target's clock. */
interface ClockPolicy {
  /** Whether a scenario always goes the same way. If not, a failure may have to recur before it counts. */
  readonly repeatsExactly: boolean;
  /** A real cluster has every kind of row, even if an observation seldom meets one. Other targets must show that they do. */
  readonly mayLackRows: boolean;
  /** How many counterexamples of earlier runs are replayed. */
  readonly mostEarlier: number;
  /** How long one step of a fixed scenario may take. */
  readonly longestWaitMs: number;
  /** The part of a time limit that the search leaves while nothing has failed, so that its last scenario could be run again. */
  readonly lastRetriesMs: number;
}

/** What happens to findings when the search is over. */
interface ClosingPolicy {
  /** How long all shrinking may take after `bail` has ended the search. */
  readonly afterBailMs: number;
  /** Whether one failure is shrunk, and the others stay as they were found. */
  readonly shrinksOnlyFirst: boolean;
  /** Whether findings are confirmed on a fresh process. Only those are then worth the runs that measure their harm. */
  readonly confirmsAfresh: boolean;
  /** The part of a time limit that search and shrinking leave for that confirmation. */
  readonly confirmingMs: number;
}

/** How a campaign spends its time on one kind of target. */
export type Policy = CostPolicy & ClockPolicy & ClosingPolicy;

/** The policy for the target of a campaign. */
export function policyFor(options: CampaignOptions): Policy {
  const { stepping } = options.adapter;
  const usual = { ...byCost(options), ...byClock(options), ...usualClosing(options) };
  return stepping === undefined ? usual : { ...usual, ...inSimulation(options, stepping) };
}

/** Where runs repeat, shrinking after `bail` is bounded by work and not by the clock, so that a busy machine gives the same result. */
function usualClosing({ adapter, bail, shrinksOnlyFirst }: CampaignOptions): ClosingPolicy {
  const isCounted = adapter.capabilities.has('virtualTime') && adapter.stepping === undefined;
  return {
    afterBailMs: isCounted ? Infinity : 30_000,
    shrinksOnlyFirst: shrinksOnlyFirst ?? (isCounted && bail === true),
    confirmsAfresh: false,
    confirmingMs: 0,
  };
}

function byCost(options: CampaignOptions): CostPolicy {
  const { adapter, runs, reference } = options;
  const isCheap = adapter.mode === 'sync';
  // With a reference, many candidates are ruled out without a run on the target.
  const shareForShrinking = reference === undefined ? 1 / 3 : 1 / 5;
  return {
    isCheap,
    lawSamples: isCheap ? Math.min(300, Math.max(20, runs)) : wireLawSamples,
    shrinkExecutions: options.shrinkExecutions ?? usualShrinkExecutions(adapter),
    shrinkingMs: partOfTime(options, shareForShrinking, isCheap ? 120_000 : 1_200_000),
  };
}

/** A simulated frontend is behind a wire too, but there only the time limits shrinking. */
function usualShrinkExecutions({ mode, isInProcess, stepping }: Adapter): number {
  const isBehindWire = mode === 'async' && isInProcess !== true && stepping === undefined;
  return isBehindWire ? WIRE_SHRINK_EXECUTIONS : campaignDefaults.shrinkExecutions;
}

function byClock(options: CampaignOptions): ClockPolicy {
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
    mayLackRows: false,
    shrinkingMs: partOfTime(options, 2 / 3, 1_200_000),
    afterBailMs: 60_000,
    confirmsAfresh: true,
    // A single job has no pool, and confirms nothing.
    confirmingMs: options.pool === undefined ? 0 : starts * startMs,
  };
}

function partOfTime({ timeLimitMs }: CampaignOptions, share: number, mostMs: number): number {
  return partOf(timeLimitMs, { share, mostMs });
}

import { bareLoop } from './bareLoop.ts';
import { campaign, campaignWithoutRecall } from './campaign.ts';
import { type BenchDocument, documentOf } from './document.ts';
import { exploreSpeed } from './explore.ts';
import { pasteCosts } from './pasteCosts.ts';
import { measure } from './rounds.ts';
import { stepCosts } from './stepCost.ts';
import type { Setting, Variant } from './variant.ts';
import { type CommandEffort, commandTimes } from './wholeCommands.ts';

/** How much is measured. */
export interface Effort extends CommandEffort {
  readonly rounds: number;
  /** How long a variant's turn lasts. */
  readonly roundMs: number;
  readonly seed: number;
  /** The size of each paste that is judged and explained. */
  readonly pasteKb: number;
  /** Sizes of the clusters in which the cost of a step is measured, the smallest first. */
  readonly tablets: readonly number[];
  /** The most commands of a run in the exhaustive search; all runs of the scope when absent. */
  readonly depth?: number;
}

/** Turns before the first one that counts: the compiler needs seconds until such code is as fast as it gets. */
const warmUpTurns = 20;

/** How many turns long the cost of a step is measured. */
const stepCostTurns = 20;

/** The ways of testing that are compared. */
export function variantsOf(setting: Setting): readonly Variant[] {
  return [campaign(setting), campaignWithoutRecall(setting), bareLoop(setting)];
}

/** Measures whole commands, and then their parts in this process. */
export async function bench(setting: Setting, effort: Effort): Promise<BenchDocument> {
  const { rounds, roundMs, seed, tablets, depth, onPhase } = effort;
  const commands = commandTimes(effort);
  onPhase('large pastes');
  const pastes = pasteCosts(1000 * effort.pasteKb, effort.repeats);
  const variants = variantsOf(setting);
  onPhase(variants.map(({ name }) => name).join(', '));
  const measured = await measure(variants, { rounds, roundMs, warmUpMs: warmUpTurns * roundMs, seed });
  onPhase('steps in small and large clusters');
  const costs = stepCosts(setting, tablets, stepCostTurns * roundMs);
  onPhase('the exhaustive search');
  const explored = await exploreSpeed(setting, rounds, roundMs, depth);
  return documentOf(setting.profile.name, commands, measured, costs, explored, pastes);
}

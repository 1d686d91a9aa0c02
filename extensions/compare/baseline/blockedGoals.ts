/** An old bug may keep a fixed scenario from its goals. The target is no worse for that if its baseline gets no further. */
import type { Adapter } from '../../../adapters/adapter.ts';
import { type FixedOutcome, isMissed, runFixedScenarios } from '../../../engine/campaign/fixedScenarios.ts';
import type { GoalResult } from '../../../engine/verdict/goals.ts';
import type { Suite } from '../../../properties/questions/index.ts';
import type { Build } from '../traces/build.ts';
import { blaming, propertiesWith } from '../traces/execute.ts';
import { type FixedOrder, replaysElsewhere } from './replay.ts';

/**
 * Marks the goals of one scenario that the baseline misses for the same reason.
 * @param place of the scenario in the catalog.
 */
export async function markBlocked(
  { adapter, profile, properties }: Build,
  suites: readonly Suite[],
  goals: readonly GoalResult[],
  place: number,
): Promise<readonly GoalResult[]> {
  const missed = goals.filter((goal) => isMissed(goal) && !goal.isOutOfTime);
  if (missed.length === 0) return goals;
  const order = { place, suites, profile, checked: properties.map(({ id }) => id) };
  const base = await (replaysElsewhere(adapter) ? adapter.runFixed(order) : runAsOrdered(adapter, order, properties));
  const isShared = (goal: GoalResult): boolean =>
    missed.includes(goal) && base.goals.some(({ id, reason }) => id === goal.id && reason === goal.reason);
  return goals.map((goal) => (isShared(goal) ? { ...goal, missedByBaseline: { failed: base.failed } } : goal));
}

/** Runs a fixed scenario in the thread of the adapter. Its script follows the answers, so a replay of the target's commands would not do. */
export function runAsOrdered(
  adapter: Adapter,
  { place, suites, profile, checked }: FixedOrder,
  properties = propertiesWith(new Set(checked)),
): Promise<FixedOutcome> {
  return runFixedScenarios({ adapter, profile, suites, properties, timeLimitMs: undefined }, place).catch(
    blaming(adapter),
  );
}

import type { Scenario } from '../../../model/scenario.ts';
import { countOf } from '../../../model/util/lists.ts';
import { isPaused } from '../traces/divergence.ts';
import type { Trace } from '../traces/trace.ts';
import { type Both, type Consequence, harms, opposite, type Side } from '../types.ts';
import { damageIn } from './damage.ts';

/**
 * What only this build has not recovered from, the worst first. Builds may put replicas in other places, so it must have more damage of
 * a kind than the other has.
 */
export function consequencesFor(side: Side, recovery: Both<Trace> & { readonly scenario: Scenario }): Consequence[] {
  const [{ scenario }, trace, other] = [recovery, recovery[side], recovery[opposite[side]]];
  if (isPaused(scenario) || Math.min(trace.steps, other.steps) < scenario.commands.length) return [];
  const [own, others] = [damageIn(trace.looks, other.looks), damageIn(other.looks, trace.looks)];
  const count = (all: readonly Consequence[], { harm }: Consequence): number =>
    countOf(all, (each) => each.harm === harm);
  return own
    .filter((each) => count(own, each) > count(others, each) && !others.some(({ text }) => text === each.text))
    .sort((one, other) => rankOf([one]) - rankOf([other]));
}

/** The lower, the worse the first of them is. */
export function rankOf([worst]: readonly Consequence[] = []): number {
  return worst === undefined ? harms.length : harms.indexOf(worst.harm);
}

import type { ConfigSwitch } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { oneIn, type Random } from '../../scenarios/random.ts';
import { flipped } from '../../scenarios/swarm/overlaps/overlap.ts';

/** A switch that a change adds is flipped in one of so many scenarios, and so is an older one that a changed method reads. */
const odds = { added: 2, read: 5 };

/**
 * The scenario with some of the switches flipped that a change concerns, so that each is tried both ways.
 * @param changed the methods that differ, as `package/Class.method`
 */
export function withFlips(
  scenario: Scenario,
  { base, target }: Record<'base' | 'target', readonly ConfigSwitch[]>,
  changed: readonly string[],
  random: Random,
): Scenario {
  const isFlipped = ({ name, readers }: ConfigSwitch): boolean =>
    base.every((each) => each.name !== name)
      ? oneIn(random, odds.added)
      : readers.some((each) => changed.includes(each)) && oneIn(random, odds.read);
  const flips = target.filter(isFlipped).map(flipped);
  return {
    ...scenario,
    commands: [...flips, ...scenario.commands],
    choices: [...flips.map(() => []), ...scenario.choices],
  };
}

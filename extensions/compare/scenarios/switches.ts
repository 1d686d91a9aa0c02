import type { ConfigInterval, ConfigSwitch } from '../../../adapters/adapter.ts';
import { oneIn, type Random } from '../../../engine/scenarios/random.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { flipped, unmodelledSetting } from '../../simulation/scenarios/overlaps/overlap.ts';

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
  return beginningWith(target.filter(isFlipped).map(flipped), scenario);
}

/** In half of the scenarios, the periodic work of a changed class is due every few seconds. */
export function withShortIntervals(
  scenario: Scenario,
  intervals: readonly ConfigInterval[],
  changed: readonly string[],
  random: Random,
): Scenario {
  const classOf = (method: string): string => method.replace(/[.$].*/, '');
  const classes = new Set(changed.map(classOf));
  const shortened = intervals.filter(
    ({ readers }) => readers.some((each) => classes.has(classOf(each))) && oneIn(random, 2),
  );
  return beginningWith(
    shortened.map(({ name, short }) => unmodelledSetting(name, String(short))),
    scenario,
  );
}

function beginningWith(first: readonly Command[], scenario: Scenario): Scenario {
  return {
    ...scenario,
    commands: [...first, ...scenario.commands],
    choices: [...first.map(() => []), ...scenario.choices],
  };
}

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
  return withCommandsAt(scenario, 0, target.filter(isFlipped).map(flipped));
}

/** In half of the scenarios, the periodic work of these classes is due every few seconds. */
export function withShortIntervals(
  scenario: Scenario,
  intervals: readonly ConfigInterval[],
  changed: readonly string[],
  random: Random,
): Scenario {
  const classOf = (method: string): string => method.replace(/.*\//, '').replace(/[.$].*/, '');
  const classes = new Set(changed.map(classOf));
  const shortened = intervals.filter(
    ({ readers }) => readers.some((each) => classes.has(classOf(each))) && oneIn(random, 2),
  );
  return withCommandsAt(
    scenario,
    0,
    shortened.map(({ name, short }) => unmodelledSetting(name, String(short))),
  );
}

/** The scenario with further commands before the one at this place. */
export function withCommandsAt(scenario: Scenario, place: number, more: readonly Command[]): Scenario {
  return {
    ...scenario,
    commands: scenario.commands.toSpliced(place, 0, ...more),
    choices: scenario.choices.toSpliced(place, 0, ...more.map(() => [])),
  };
}

import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Match, Pattern } from '../expectation.ts';

/** An invariant, and what in a scenario ends it. */
export type Rule = readonly [
  property: string,
  wrong: string,
  view: string,
  where: Pattern,
  endsAt?: (command: Command, scenario: Scenario) => boolean,
];

/** Matches a count above zero. */
export const some: Match = { min: 1 };
/** Matches the value of another column. */
export const same = (column: string): Match => ({ not: { unlike: column } });
/** Matches the commands of these kinds. */
export const anyOf =
  (...kinds: readonly Command['do'][]) =>
  (command: Command): boolean =>
    kinds.includes(command.do);
/** Matches a change of such a configuration item. */
export const sets = (item: RegExp) => (command: Command) => command.do === 'setConfig' && item.test(command.name);

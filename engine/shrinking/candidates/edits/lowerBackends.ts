import type { Command, Scenario } from '../../../../model/scenario.ts';

/** The scenario with two backends in each other's place. */
export function exchanged(scenario: Scenario, left: string, right: string): Scenario {
  const swap = (name: string): string => (name === left ? right : name === right ? left : name);
  return { ...scenario, commands: scenario.commands.map((command) => exchangeIn(command, swap)) };
}

function exchangeIn(command: Command, swap: (name: string) => string): Command {
  if ('backend' in command) return { ...command, backend: swap(command.backend) };
  if (command.do !== 'showTablets' || command.where?.backend === undefined) return command;
  return { ...command, where: { ...command.where, backend: swap(command.where.backend) } };
}

/**
 * Scenarios in which a backend with a lower number takes the place of one with a higher number: among those that are there
 * at the start, and among those that join.
 */
export function* lowerBackends(scenario: Scenario): Generator<Scenario> {
  const present = scenario.topology.backends.map((backend) => backend.name);
  const used = new Set(scenario.commands.flatMap(backendsIn));
  const joining = [...used].filter((name) => !present.includes(name));
  const fresh = joining.map((_name, nth) => `b${present.length + 1 + nth}`).filter((name) => !present.includes(name));
  for (const name of used) {
    const names = present.includes(name) ? present : [...fresh, name];
    for (const lower of names.slice(0, names.indexOf(name))) {
      if (numberOf(lower) < numberOf(name)) yield exchanged(scenario, lower, name);
    }
  }
}

function backendsIn(command: Command): readonly string[] {
  if ('backend' in command) return [command.backend];
  return command.do === 'showTablets' && command.where?.backend !== undefined ? [command.where.backend] : [];
}

/** Names without a number come last. */
function numberOf(name: string): number {
  const digits = /\d+$/.exec(name)?.[0];
  return digits === undefined ? Number.POSITIVE_INFINITY : Number(digits);
}

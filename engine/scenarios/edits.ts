import type { Adapter } from '../../adapters/adapter.ts';
import { overlapsAt, timed } from '../../model/commands/timing.ts';
import { DEFAULT_ROW_BYTES } from '../../model/replication/usage.ts';
import type { Command, Scenario, TimedCommand } from '../../model/scenario.ts';

/** The scenario without the commands at these places. */
export function without(scenario: Scenario, places: ReadonlySet<number>): Scenario {
  return {
    ...scenario,
    commands: withHeirs(scenario.commands, places).filter((_command, nth) => !places.has(nth)),
    choices: scenario.choices.filter((_choices, nth) => !places.has(nth)),
  };
}

/** Where the first of overlapping commands goes, the next takes its place. It must not overlap with the command before them. */
function withHeirs(commands: readonly TimedCommand[], going: ReadonlySet<number>): readonly TimedCommand[] {
  return commands.map((command, nth) => {
    if (command.timing?.overlap === undefined) return command;
    let place = nth - 1;
    while (going.has(place) && overlapsAt(commands, place)) place -= 1;
    return going.has(place) ? timed(command, { shuffle: commands[place]?.timing?.shuffle }) : command;
  });
}

/** The scenario up to and with the command at `place`, and those that overlap with it. */
export function cutAfter(scenario: Scenario, place: number): Scenario {
  let last = place;
  while (overlapsAt(scenario.commands, last + 1)) last += 1;
  return {
    ...scenario,
    commands: scenario.commands.slice(0, last + 1),
    choices: scenario.choices.slice(0, last + 1),
  };
}

/** The scenario with another command at `place`; its decisions become the first ones. */
export function replaced(scenario: Scenario, place: number, command: Command): Scenario {
  return {
    ...scenario,
    commands: scenario.commands.map((other, nth) => (nth === place ? command : other)),
  };
}

/** The same scenario, as a text that equal scenarios share. */
export function identityOf(scenario: Scenario): string {
  return JSON.stringify([
    scenario.topology,
    scenario.commands,
    scenario.choices,
    ...(scenario.seed ? [scenario.seed] : []),
  ]);
}

/** The first steps of a scenario, which lead to rare code and are worth another continuation. */
export interface Prefix {
  readonly scenario: Scenario;
  readonly length: number;
  /** A whole number, from 1. The rarer the code, the higher. */
  readonly weight: number;
}

/** The scenario with tablets of unequal sizes in each table that has several buckets. */
export function withUnequalTablets(scenario: Scenario): Scenario {
  if (scenario.topology.sharedData !== undefined) return scenario;
  return { ...scenario, commands: scenario.commands.map(skewed) };
}

/** The command with tablets of unequal sizes, if it creates several. Otherwise, or if it has them, the same object. */
export function skewed(command: Command): Command {
  if (command.do !== 'createTable' || command.buckets <= 1) return command;
  if (command.isSkewed === true && command.rowBytes !== undefined) return command;
  return { ...command, rowBytes: command.rowBytes ?? command.buckets * DEFAULT_ROW_BYTES, isSkewed: true };
}

/** The nth scenario of a series, from 0. Every other one has unequal tablets, if the target takes them. */
export function sizedInTurn(scenario: Scenario, nth: number, target: Pick<Adapter, 'takesSkew'>): Scenario {
  return isSkewedTurn(nth, target) ? withUnequalTablets(scenario) : scenario;
}

/** Whether `sizedInTurn` changes the nth scenario. */
export function isSkewedTurn(nth: number, { takesSkew }: Pick<Adapter, 'takesSkew'>): boolean {
  return takesSkew === true && nth % 2 === 1;
}

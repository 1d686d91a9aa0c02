/** Gives other values to the settings and table properties that are read on the way to a change. */

import type { Guard } from '../../../adapters/adapter.ts';
import { oneIn, oneOf, type Random, shuffled } from '../../../engine/scenarios/random.ts';
import { topicsOf } from '../../../engine/scenarios/swarm/topics.ts';
import type { TableAction } from '../../../model/commands/unmodelled.ts';
import type { Command, CreateTable, Scenario } from '../../../model/scenario.ts';
import { type Cues, stemsOf } from '../../simulation/scenarios/cues.ts';
import { unmodelledSetting } from '../../simulation/scenarios/overlaps/overlap.ts';
import { withCommandsAt } from './switches.ts';

/** With more odd settings at once, one of them would mostly bar the way to the change. */
const MOST_SETTINGS = 3;

/** The lengths that a time limit or a delay is given, so that it ends within a scenario. */
const SHORT_SECONDS = [2, 10];
const LONG_SECONDS = 60;

const acting =
  (action: TableAction) =>
  ({ table }: CreateTable): Command => ({ do: 'unmodelled', action, table });

/** The properties for which the kit has a command. Those that only a statement of the grammar sets are found by their names there. */
const properties = new Map<string, (creation: CreateTable, random: Random) => Command>([
  [
    'write_quorum',
    ({ table }, random) => ({ do: 'alterWriteQuorum', table, writeQuorum: oneOf(random, ['ONE', 'ALL']) }),
  ],
  ['replicated_storage', acting('disableReplicatedStorage')],
  ['storage_medium', acting('moveToSsd')],
  ['colocate_with', acting('colocate')],
  ['bucket_size', acting('recreateRandom')],
]);

/** The table properties that the code names at an edited line, although it reads them from elsewhere, as it does the group of a colocated table. */
export function propertiesNamedBy(cues: Cues): readonly Guard[] {
  const named = [...properties.keys()].filter((name) => stemsOf(name).every((stem) => cues.get(stem) === 1));
  return named.map((name) => ({ kind: 'property', name, distance: 0 }));
}

/**
 * The scenario with some of these guards turned. The nearer a guard is to the change, the more often it is.
 * @param odds a guard in the changed method itself is turned in one of so many scenarios
 */
export function withGuards(scenario: Scenario, guards: readonly Guard[], odds: number, random: Random): Scenario {
  const turned = guards.filter(
    ({ kind, distance }) => (kind === 'setting' || kind === 'property') && oneIn(random, odds * (1 + distance)),
  );
  const settings = shuffled(random, turned).flatMap(({ kind, name, value = '' }) => {
    const values = kind === 'setting' ? otherValuesOf(name, value) : [];
    return values.length === 0 ? [] : [unmodelledSetting(name, oneOf(random, values))];
  });
  return withCommandsAt(withProperties(scenario, turned, random), 0, settings.slice(0, MOST_SETTINGS));
}

function withProperties(scenario: Scenario, guards: readonly Guard[], random: Random): Scenario {
  const creation = scenario.commands.find((command) => command.do === 'createTable');
  if (creation === undefined || scenario.topology.sharedData !== undefined) return scenario;
  const commands = [...new Set(guards.map(({ name }) => name))].flatMap(
    (name) => properties.get(name)?.(creation, random) ?? [],
  );
  return withCommandsAt(scenario, scenario.commands.indexOf(creation) + 1, commands);
}

/** The values with which code that reads a setting is likely to take another way. StarRocks ends the name of a duration with its unit. */
export function otherValuesOf(name: string, value: string): readonly string[] {
  if (value === 'true' || value === 'false') return [String(value === 'false')];
  const known = topicsOf([]).flatMap(({ settings }) =>
    settings.flatMap(([item, ...own]) => (item === name ? own : [])),
  );
  if (known.length > 0) return [...new Set(known)].filter((each) => each !== value);
  const number = Number(value);
  // `withShortIntervals` sets the intervals of periodic work. A very short one would leave a scenario no time for anything else.
  if (name.includes('interval') || !Number.isFinite(number)) return [];
  const unit = /_(ms|millis|milliseconds?|s|secs?|seconds?)$/.exec(name)?.[1];
  if (unit !== undefined) return durationsFor(number, unit.startsWith('m') ? 1_000 : 1).map(String);
  if (value.includes('.')) return [number / 10, number * 2].map(String);
  return number > 2 ? ['1', '2'] : [String(number + 2)];
}

function durationsFor(current: number, perSecond: number): readonly number[] {
  const shorter = SHORT_SECONDS.map((seconds) => seconds * perSecond).filter((each) => each < current);
  return shorter.length > 0 ? shorter : [LONG_SECONDS * perSecond];
}

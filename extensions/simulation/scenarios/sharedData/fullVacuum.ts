import { oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import {
  crashFrontend,
  createObject,
  fullVacuumOn,
  restartFrontend,
  setting,
  snapshotsOn,
  wait,
  write,
} from '../../../../model/commands/script.ts';
import type { Command } from '../../../../model/scenario.ts';
import { tableNamed, vacuumUnderLoads } from './steppedGarbage.ts';

const tables = ['t1', 't2'];
/** The daemon has a round each minute, and only notes a partition when it first meets it. */
const untilVacuumed = wait(130_000);
/** The documented interval, and time for the job. */
const untilSnapshot = wait(650_000);

/** Whether the frontend has a daemon for full vacuums. */
export function hasFullVacuum({ switches = [] }: WalkOptions): boolean {
  return switches.some(({ name }) => name === fullVacuumOn.name);
}

/**
 * The nth scenario with a full vacuum each minute, from 0. Loads supersede the versions that a snapshot holds: in t1 after each
 * snapshot, and in t2 only when its version is older than two of them.
 */
export function fullVacuumEpisode(nth: number, options: WalkOptions, random: Random): readonly Command[] {
  const writeAll = (load: string) => tables.map((table) => write(`${load}_${table}`, table));
  return [
    setting('lake_fullvacuum_partition_naptime_seconds', 1),
    setting('lake_fullvacuum_meta_expired_seconds', 0),
    setting('enable_file_bundling', nth % 2 === 0),
    fullVacuumOn,
    createObject({ kind: 'database', name: 'd1' }),
    ...tables.map((table) => createObject(tableNamed(table))),
    ...[...writeAll('first'), untilVacuumed, ...vacuumUnderLoads],
    ...[snapshotsOn, untilSnapshot, write('between'), untilSnapshot],
    ...(oneIn(random, 3) ? [crashFrontend, restartFrontend] : []),
    ...[...writeAll('later'), untilVacuumed],
    ...tables.map((table): Command => ({ do: 'readTable', table })),
    ...withSwitchFlipped(options, random),
  ];
}

/** It comes last, because only the checks that need no model go on after it. */
function withSwitchFlipped({ switches = [] }: WalkOptions, random: Random): readonly Command[] {
  const others = switches.filter(({ name }) => name !== fullVacuumOn.name);
  if (others.length === 0) return [];
  const { name, isOn } = oneOf(random, others);
  const flip: Command = { do: 'setConfig', name, value: String(!isOn), isUnmodelled: true };
  const drop: Command = { do: 'dropObject', object: tableNamed('t2'), force: true };
  return [flip, write('last'), drop, untilSnapshot, untilSnapshot];
}

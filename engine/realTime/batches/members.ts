import { nameOf } from '../../../model/replication/names.ts';
import type { State } from '../../../model/replication/state.ts';
import type { Command, Scenario, Topology } from '../../../model/scenario.ts';
import { settleMs } from '../../../properties/questions/index.ts';
import type { Random } from '../../scenarios/random.ts';
import { advanceFor } from '../../scenarios/tablets/draws/time.ts';
import { walkTablets } from '../../scenarios/tablets/walk.ts';
import type { CommandGenerator } from '../../scenarios/walking/generators.ts';
import { just } from '../../scenarios/walking/generators.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import type { FaultSchedule } from './faultSchedule.ts';
import { createTable, generatorsFor } from './generators.ts';

/** Commands of a member's own in each phase, before it lets time pass. */
const OWN_COMMANDS = 7;
/** Within this time a load that was held up becomes visible. */
const PUBLISHING_SECONDS = 2;
/** Nobody waits longer for one command, whatever intervals a system is configured with. */
const LONGEST_SECONDS = 60;

/** Leaves its place to any generator that is enabled. */
const anyGenerator: CommandGenerator = { ...advanceFor([1]), isEnabled: () => false };

/** Draws a scenario that lives through a fault schedule, with tables of its own. It ends with time for every repair, and reads them. */
export function drawMember(
  options: WalkOptions & { readonly topology: Topology },
  schedule: FaultSchedule,
  random: Random,
): Scenario {
  const { profile, suite, capabilities, topology } = options;
  const seconds = (ms: number): number => Math.min(LONGEST_SECONDS, Math.ceil(ms / 1000));
  const pause = advanceFor([seconds(profile.schedulerIntervalMs)]);
  const own = Array.from({ length: OWN_COMMANDS }, () => anyGenerator);
  const capped = fittedTo(schedule, topology);
  const opening = schedule.flatMap((commands, phase) => [
    ...commands.map(just),
    ...(phase === 0 ? [capped(createTable), ...own.slice(0, OWN_COMMANDS / 2)] : []),
    ...(phase > 0 && phase < schedule.length - 1 ? [...own, pause] : []),
  ]);
  const plan = { topology, opening, generators: generatorsFor(options, random).map(capped), length: opening.length };
  const untilRepaired = seconds(settleMs(profile, profile.cloneTimeoutMinMs) + 10 * profile.checkerIntervalMs);
  const end = (state: State, soFar: readonly Command[]): readonly Command[] =>
    [...commits(soFar), ...endOf(state, untilRepaired)].filter((command) => capabilities.has(command.do));
  const drawn = walkTablets({ ...plan, suite: 'replication', settles: true }, options, random, end);
  return { profile: profile.name, suite, ...drawn };
}

/** A single table with a replica on every backend would have a decommission refused, for the whole batch. */
function fittedTo(schedule: FaultSchedule, { backends }: Topology): (generator: CommandGenerator) => CommandGenerator {
  if (!schedule.flat().some((command) => command.do === 'decommissionBackend')) return (generator) => generator;
  const capped = (command: Command): Command =>
    'replicationNum' in command && command.replicationNum === backends.length
      ? { ...command, replicationNum: backends.length - 1 }
      : command;
  return (generator) => ({ ...generator, draw: (...drawing) => capped(generator.draw(...drawing)) });
}

/** The target may have begun a load that the reference has refused. One that stays open keeps replicas from being removed. */
function commits(commands: readonly Command[]): readonly Command[] {
  const open = new Set<string>();
  for (const command of commands) {
    if (command.do === 'beginLoad') open.add(command.load);
    if (command.do === 'commitLoad' || command.do === 'abortLoad') open.delete(command.load);
  }
  return [...open].map((load) => ({ do: 'commitLoad', load }));
}

function endOf(state: State, seconds: number): readonly Command[] {
  const tables = state.tables.map((table) => ({
    table: nameOf(table),
    partitions: table.partitions.map(({ name }) => name),
  }));
  const loads = (label: string): Command[] =>
    tables.map((into) => ({ do: 'load', load: `${label}_${into.table}`, ...into }));
  // The time for repairs counts from the last thing that was done, and only for tables whose loads were visible by then.
  return [
    { do: 'advance', seconds: PUBLISHING_SECONDS },
    ...loads('healed'),
    { do: 'advance', seconds },
    ...loads('last'),
    ...tables.map(({ table }): Command => ({ do: 'query', table })),
  ];
}

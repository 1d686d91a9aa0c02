/** Fits commands that were written for the design of StarRocks to the design of a target. */

import { type Designed, designOf, nearestQuorum } from '../../../model/design.ts';
import type { Profile } from '../../../model/profile.ts';
import { groupTable } from '../../../model/replicaGroup.ts';
import { parseWriteQuorum } from '../../../model/replication/decisions/quorum.ts';
import type { Command, CreateTable, Scenario, Topology } from '../../../model/scenario.ts';

/** The command with an offered write quorum in place of a known one that the design lacks. */
export function withOfferedQuorum<Given extends Command>(designed: Designed, command: Given): Given {
  const text = designed.design !== undefined && 'writeQuorum' in command ? command.writeQuorum : undefined;
  const wanted = text === undefined ? undefined : parseWriteQuorum(text);
  const offered = wanted && nearestQuorum(designed, wanted);
  return offered === wanted ? command : { ...command, writeQuorum: offered };
}

/** The table that a scenario creates in place of this one. */
export function offeredTable(designed: Designed, table: CreateTable, topology: Topology): CreateTable {
  return designOf(designed).groups === 'one' ? groupTable(topology) : withOfferedQuorum(designed, table);
}

/** Whether the command makes sense where a single replica group exists already. */
export function suitsGroup(command: Command): boolean {
  if (command.do === 'createTable' || command.do === 'dropTable') return false;
  const partitions = 'partitions' in command ? (command.partitions ?? []) : [];
  const named = 'partition' in command && command.partition !== undefined ? [command.partition] : partitions;
  const isOtherTablet = named.some((name) => name !== 'p1') || ('bucket' in command && command.bucket !== 0);
  return !isOtherTablet && (!('table' in command) || command.table === 't1');
}

/** A written scenario for the design of the profile; undefined if it needs more tablets than a single replica group has. */
export function fittedToDesign(scenario: Scenario, profile: Profile): Scenario | undefined {
  const { topology, commands } = scenario;
  const designed = { ...scenario, ...(profile.design && { design: profile.design }) };
  if (topology.sharedData !== undefined || scenario.design !== undefined) return designed;
  if (designOf(profile).groups === 'tables')
    return { ...designed, commands: commands.map((command) => withOfferedQuorum(profile, command)) };
  const first = commands.findIndex((command) => command.do === 'createTable');
  const table = commands[first];
  if (table?.do !== 'createTable' || table.replicationNum !== topology.backends.length) return undefined;
  const fitted = commands.map((command, nth): Command => {
    if (nth === first) return groupTable(topology);
    return command.do === 'load' || command.do === 'beginLoad' ? { ...command, partitions: ['p1'] } : command;
  });
  return fitted.every((command, nth) => nth === first || suitsGroup(command))
    ? { ...designed, commands: fitted }
    : undefined;
}

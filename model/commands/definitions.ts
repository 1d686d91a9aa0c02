import type { Command, CommandKind, Outcome } from '../scenario.ts';
import type { SnapshotCommand } from '../snapshot/commands.ts';
import type { Definition, Definitions } from './definition.ts';
import { backendCommands } from './definitions/backends.ts';
import { clusterCommands } from './definitions/cluster.ts';
import { damageCommands } from './definitions/damage.ts';
import { inspectedCommands } from './definitions/inspected.ts';
import { loadCommands } from './definitions/loads.ts';
import { objectCommands } from './definitions/objects.ts';
import { pauseCommands } from './definitions/pause.ts';
import { repairCommands } from './definitions/repairs.ts';
import { restoreCommands } from './definitions/restore.ts';
import { showCommands } from './definitions/shows.ts';
import { snapshotCommands } from './definitions/snapshots.ts';
import { storeCommands } from './definitions/store.ts';
import { switchDefinition } from './definitions/switches.ts';
import { tableCommands } from './definitions/tables.ts';
import { type FaultSwitch, switchKinds } from './switches.ts';

const withBackends: Definitions<Exclude<CommandKind, FaultSwitch | SnapshotCommand['do']>> = {
  ...damageCommands,
  ...backendCommands,
  ...tableCommands,
  ...loadCommands,
  ...repairCommands,
  ...showCommands,
  ...clusterCommands,
  ...inspectedCommands,
  ...pauseCommands,
};

const withSharedData: Definitions<SnapshotCommand['do']> = {
  ...snapshotCommands,
  ...storeCommands,
  ...objectCommands,
  ...restoreCommands,
};

const definitions = new Map<string, Definition>([
  ...switchKinds.map((kind) => [kind, switchDefinition(kind)] as const),
  ...Object.entries<Definition>({ ...withBackends, ...withSharedData }),
]);

/** The name of every command. */
export const definedKinds: readonly CommandKind[] = [...definitions.keys()].filter((name): name is CommandKind =>
  definitions.has(name),
);

/** The definition of a kind of command. Give its functions only commands of that kind. */
export function definitionOf(kind: CommandKind): Definition {
  const definition = definitions.get(kind);
  if (definition === undefined) throw new RangeError(`no command is named ${kind}`);
  return definition;
}

/** Whether a command concerns shared-data clusters only. */
export function isSnapshotCommand(command: { readonly do: string }): command is SnapshotCommand {
  return Object.hasOwn(withSharedData, command.do);
}

/** The command of which this one is a special case, and whose promises it must keep; itself if there is none. */
export function generalized(command: Command, outcome?: Outcome): Command {
  return definitionOf(command.do).general?.(command, outcome) ?? command;
}

/** Simpler forms of one command, the simplest first. None has a form that leads back to it. */
export function simplerCommands(command: Command): readonly Command[] {
  return definitionOf(command.do).simpler(command);
}

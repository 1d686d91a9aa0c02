import type { Command } from '../../../model/scenario.ts';
import type { ClusterObject } from '../../../model/snapshot/commands.ts';
import { type Capability, TargetError } from '../../adapter.ts';
import { realActions } from './catalogCommands.ts';
import { guardsData } from './safeSettings.ts';
import { impossibleIn } from './sharedData/restoreSource.ts';
import { isUndoableAction } from './undoableActions.ts';

/** Kinds of objects that lie in a database of the scenario; all others belong to the whole cluster. */
const ownKinds: ReadonlySet<ClusterObject['kind']> = new Set<ClusterObject['kind']>(['database', 'table', 'view']);

/** Why a command is not done to a running system, although others of its kind may be; undefined when it is. */
export function refusalOf(command: Command): string | undefined {
  switch (command.do) {
    case 'setConfig':
      return guardsData(command.name) ? `sets ${command.name}, which guards data and is left alone` : undefined;
    case 'createObject':
    case 'dropObject':
      return ownKinds.has(command.object.kind) ? undefined : notDone(`${command.do} of a ${command.object.kind}`);
    case 'restore': {
      const impossible = impossibleIn(command);
      return impossible === undefined ? undefined : notDone(impossible);
    }
    default:
      return 'table' in command && command.table?.includes('.')
        ? `names ${command.table}, but on a running system only tables of its own database may be touched`
        : undefined;
  }
}

/** The same for a cluster that outlives the scenario. The simulation, which also asks {@link refusalOf}, takes every action. */
export function lastingRefusalOf(command: Command): string | undefined {
  return command.do === 'unmodelled' && !isUndoableAction(command) ? notDone(command.action) : refusalOf(command);
}

/** The same for a cluster that was started for this scenario alone. */
export function singleUseRefusalOf(command: Command): string | undefined {
  const isSimulated = command.do === 'unmodelled' && !realActions.includes(command.action);
  return isSimulated ? `holds ${command.action}, which only the simulation can do` : undefined;
}

/**
 * A scenario may come from a file that anybody has written, and must not reach what is not its own.
 * @throws TargetError `unable` when the command is not done to a running system with these capabilities
 */
export function expectHarmless(command: Command, capabilities: ReadonlySet<Capability>, refusal = refusalOf): void {
  const why = capabilities.has(command.do) ? refusal(command) : notDone(command.do);
  if (why !== undefined) throw new TargetError('unable', `the scenario ${why}`);
}

function notDone(what: string): string {
  return `holds ${what}, which is not done to this running system`;
}

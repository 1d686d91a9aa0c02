import type { Command } from '../../../model/scenario.ts';

/** The actions beyond the model that leave nothing behind, once their jobs are cancelled and their database is dropped. */
const undoable: readonly Extract<Command, { do: 'unmodelled' }>['action'][] = [
  'truncate',
  'overwrite',
  'addPartition',
  'dropPartitionByForce',
  'addTemporaryPartition',
  'replacePartition',
  'disableReplicatedStorage',
  'changeSchema',
  'addColumn',
  'addRollup',
  'cancelAlter',
];

/** Whether a command is one of those, which may be replayed on a cluster that outlives the run. */
export function isUndoableAction(command: Command): boolean {
  return command.do === 'unmodelled' && undoable.includes(command.action);
}

/** Whether a scenario has such actions, and drops no table: on 3.4 an alter whose table is dropped may never end. */
export function altersUndoably(commands: readonly Command[]): boolean {
  return (
    commands.some(isUndoableAction) &&
    commands.every((command) => command.do !== 'dropTable' && command.do !== 'recycle')
  );
}

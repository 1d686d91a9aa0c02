import type { SnapshotCommand } from '../../../../model/snapshot/commands.ts';
import type { OwnDatabases } from './ownCatalog.ts';

/** The command with the names that its databases have in the cluster. */
export function placed(command: SnapshotCommand, { real }: OwnDatabases): SnapshotCommand {
  if (command.do !== 'createObject' && command.do !== 'dropObject') return command;
  const { object } = command;
  if (object.kind === 'database') return { ...command, object: { ...object, name: real(object.name) } };
  return 'database' in object ? { ...command, object: { ...object, database: real(object.database) } } : command;
}

import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { sharedPlainStatement } from '../../../../adapters/starrocks/statements/script.ts';
import { type SharedPlaces, sharedDataStatement } from '../../../../adapters/starrocks/statements/sharedData.ts';
import { isSnapshotCommand } from '../../../../model/commands/definitions.ts';
import type { Command } from '../../../../model/scenario.ts';
import { volumeStatement } from '../volumes.ts';
import { locations, properties } from './store.ts';

/** Only a partitioned table has a partition that can be dropped. */
const ONE_PARTITION = 'PARTITION BY RANGE(k) (PARTITION p1 VALUES LESS THAN ("1"))';

/** The statement whose answer is the outcome of a command. */
export function statementOf(command: Command, places: SharedPlaces): string {
  if (command.do === 'createVolume')
    return volumeStatement(command.volume, locations.real(command.location), properties);
  if (!isSnapshotCommand(command)) return sharedPlainStatement(command) ?? '';
  if (command.do === 'dropObject' && command.object.kind === 'table' && command.partitionOnly === true)
    return dropPartition(qualified(command.object.name, places), command.force);
  const statement = sharedDataStatement(command, places);
  if (command.do === 'createObject') return statement.replace(' DISTRIBUTED BY', ` ${ONE_PARTITION}$&`);
  return command.do === 'dropObject' && command.force === true ? `${statement} FORCE` : statement;
}

/** Those that come before it. They put the rows of a table into the recycle bin as a partition, which has rules of its own. */
export function statementsBefore(command: Command, places: SharedPlaces): readonly string[] {
  if (command.do !== 'dropObject' || command.object.kind !== 'table') return [];
  const { object, truncatedFirst, partitionFirst, force } = command;
  const table = qualified(object.name, places);
  return [
    ...(truncatedFirst === true ? [`TRUNCATE TABLE ${table}`] : []),
    ...(partitionFirst === true ? [dropPartition(table, force)] : []),
  ];
}

function qualified(table: string, places: SharedPlaces): string {
  return `${quoted(places.databaseOf(table))}.${quoted(table)}`;
}

function dropPartition(table: string, force = false): string {
  return `ALTER TABLE ${table} DROP PARTITION p1${force ? ' FORCE' : ''}`;
}

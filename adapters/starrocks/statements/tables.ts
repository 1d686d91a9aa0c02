import type { AlterReplicationNum, CreateTable, Recycle } from '../../../model/scenario.ts';
import { doubleQuoted, partitionList, quoted, tableOf } from './quoting.ts';

const DUPLICATE_KEYS = '(p INT, k INT, v VARCHAR(64)) DUPLICATE KEY(p, k)';

/**
 * CREATE TABLE: the n-th partition takes the rows whose p is n; k decides the bucket, and v is the load.
 * @param home the database that stands for the scenario's
 */
export function createTableStatement(command: CreateTable, home: string, schema = DUPLICATE_KEYS): string {
  const ranges = command.partitions.map((name, nth) => `PARTITION ${quoted(name)} VALUES LESS THAN ("${nth + 1}")`);
  return [
    `CREATE TABLE ${tableOf(command.table, home)} ${schema}`,
    `PARTITION BY RANGE(p) (${ranges.join(', ')})`,
    `DISTRIBUTED BY HASH(k) BUCKETS ${command.buckets}`,
    `PROPERTIES (${propertiesOf(command).join(', ')})`,
  ].join(' ');
}

function propertiesOf({ replicationNum, writeQuorum, medium }: CreateTable): string[] {
  return [
    `"replication_num" = "${replicationNum}"`,
    ...(writeQuorum === undefined ? [] : [`"write_quorum" = ${doubleQuoted(writeQuorum)}`]),
    ...(medium === undefined ? [] : [`"storage_medium" = "${medium}"`]),
  ];
}

/** ALTER TABLE ... MODIFY PARTITION: one partition, or `*` for all of them. */
export function alterReplicationNumStatement(
  { table, partition, replicationNum }: AlterReplicationNum,
  home: string,
): string {
  const which = partition === undefined ? '(*)' : quoted(partition);
  return `ALTER TABLE ${tableOf(table, home)} MODIFY PARTITION ${which} SET ("replication_num" = "${replicationNum}")`;
}

/** What puts a table or a partition into the recycle bin, and what brings it back. */
export function recycleStatements({ table, partition }: Recycle, home: string): Record<'drop' | 'recover', string> {
  const name = tableOf(table, home);
  if (partition === undefined) return { drop: `DROP TABLE ${name}`, recover: `RECOVER TABLE ${name}` };
  return {
    drop: `ALTER TABLE ${name} DROP PARTITION ${quoted(partition)}`,
    recover: `RECOVER PARTITION ${quoted(partition)} FROM ${name}`,
  };
}

/** What a load is about, whether it goes through at once or is begun. */
interface LoadParts {
  readonly load: string;
  readonly table: string;
  readonly partitions: readonly string[];
}

/**
 * INSERT of one row for each key, whose value is the load.
 * @param keys the keys (p, k) of the rows
 * @param home the database that stands for the scenario's
 */
export function insertStatement(
  { load, table, partitions }: LoadParts,
  keys: readonly (readonly number[])[],
  home: string,
  labelPrefix = '',
  columns = 'p, k, v',
): string {
  const rows = (keys.length === 0 ? [[0, 0]] : keys).map((key) => `(${key.join(', ')}, ${doubleQuoted(load)})`);
  // Naming the partitions makes an unknown one an error even when the rows would fit elsewhere.
  const into = `${tableOf(table, home)} ${partitionList(partitions)}`;
  return `INSERT INTO ${into} WITH LABEL ${quoted(labelPrefix + load)} (${columns}) VALUES ${rows.join(', ')}`;
}

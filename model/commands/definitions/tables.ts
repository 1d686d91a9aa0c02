import type { History } from '../../history/history.ts';
import { partitionKey } from '../../history/keys.ts';
import type { Ledger } from '../../history/ledger.ts';
import { stopWaiting } from '../../history/loads.ts';
import type { AlterReplicationNum, Command, CreateTable } from '../../scenario.ts';
import { between, count, flag, optional } from '../../util/schema.ts';
import { bytesText, counted, quoted } from '../../util/words.ts';
import { type Definitions, none, nothing } from '../definition.ts';
import { medium, name, names, tableName, word } from '../members.ts';
import { lower, shorter } from '../simpler.ts';

const replicationNum = between(-32_768, 32_767);
const rowSizes: readonly number[] = [1024, 1_048_576, 1_073_741_824];

/** Commands that make, change and drop tables. */
export const tableCommands: Definitions<
  | 'createTable'
  | 'dropTable'
  | 'alterWriteQuorum'
  | 'alterReplicationNum'
  | 'beginSchemaChange'
  | 'endSchemaChange'
  | 'recycle'
> = {
  createTable: {
    description: 'Creates a table; without writeQuorum and medium the defaults hold (R01, R04, R24).',
    members: {
      table: tableName,
      replicationNum,
      writeQuorum: optional(word),
      partitions: names,
      buckets: between(-65_536, 65_536),
      medium: optional(medium),
      rowBytes: optional('What the row of a load weighs in one tablet, in bytes.', count),
      isSkewed: optional('With rowBytes: a row of the nth bucket weighs one nth of that.', flag),
    },
    traits: ['ownTables'],
    weight: { replication: 4, operations: 5, balancing: 6 },
    words: (command) => `create table ${command.table} (${command.partitions.join(', ')}; ${shape(command)})`,
    simpler: simplerTables,
    record: recordTable,
    probe: (table) => [table],
  },
  dropTable: {
    description: 'Drops a table.',
    members: {
      withDatabase: optional(
        "For a scenario's only table: over SQL its database is dropped instead, and created again.",
        flag,
      ),
      table: tableName,
    },
    traits: ['ownTables'],
    weight: { replication: 1, operations: 1, balancing: 1 },
    words: ({ withDatabase, table }) => `drop ${withDatabase === true ? 'the database of ' : ''}table ${table}`,
    simpler: none,
    record: ({ table }, { ledger }) => forgetTable(ledger, table),
    probe: (table) => [table, { do: 'dropTable', table: 't1' }],
  },
  alterWriteQuorum: {
    description: 'Changes the write quorum of a table (R04).',
    members: { table: tableName, writeQuorum: word },
    traits: ['ownTables'],
    weight: { replication: 3, operations: 1, balancing: 0 },
    words: ({ table, writeQuorum }) => `set the write quorum of ${table} to ${quoted(writeQuorum)}`,
    simpler: none,
    record: nothing,
    probe: (table) => [table, { do: 'alterWriteQuorum', table: 't1', writeQuorum: 'ONE' }],
  },
  alterReplicationNum: {
    description: 'Changes the number of replicas of a partition, or of all (R01).',
    members: { table: tableName, partition: optional(name), replicationNum },
    traits: ['ownTables'],
    weight: { replication: 3, operations: 3, balancing: 1 },
    words: (command) => `set the replication number of ${tableOrPartition(command)} to ${command.replicationNum}`,
    simpler: simplerAlter,
    record: ({ table, partition, replicationNum }, { ledger, seen }) => {
      for (const each of partition === undefined ? (seen.partitionsOf(table) ?? []) : [partition])
        ledger.replicationNums.set(partitionKey(table, each), replicationNum);
    },
    probe: (table) => [table, { do: 'alterReplicationNum', table: 't1', replicationNum: 1 }],
  },
  beginSchemaChange: {
    description: 'Begins to change the schema of a table.',
    members: { table: tableName },
    traits: [],
    weight: { replication: 2, operations: 1, balancing: 1 },
    words: ({ table }) => `begin a schema change of ${table}`,
    simpler: none,
    record: ({ table }, { ledger }) => ledger.altering.add(table),
    end: (command) => ({ ...command, do: 'endSchemaChange' }),
    probe: (table) => [table, { do: 'beginSchemaChange', table: 't1' }],
  },
  endSchemaChange: {
    description: 'Ends the change of a schema.',
    members: { table: tableName },
    traits: [],
    weight: { replication: 3, operations: 3, balancing: 4 },
    words: ({ table }) => `end the schema change of ${table}`,
    simpler: none,
    record: ({ table }, { ledger }) => ledger.altering.delete(table),
    probe: (table) => [table, { do: 'beginSchemaChange', table: 't1' }, { do: 'endSchemaChange', table: 't1' }],
  },
  recycle: {
    description: 'Drops a table or a partition without FORCE, lets time pass, and recovers it.',
    members: { table: tableName, partition: optional(name), seconds: between(0, 3_600) },
    traits: ['unseen'],
    weight: 2,
    words: (command) => `drop ${tableOrPartition(command)} without FORCE, and recover it after ${command.seconds} s`,
    simpler: (command) => [{ do: 'advance', seconds: command.seconds }, ...shorter(command)],
    // A table in the recycle bin is repaired and balanced like any other, so its stay there is a wait.
    general: ({ seconds }, outcome) => ({ do: 'advance', seconds: outcome?.kind === 'refused' ? 0 : seconds }),
    probe: (table) => [table, { do: 'recycle', table: 't1', seconds: 1 }],
  },
};

function shape({ replicationNum, buckets, writeQuorum, medium, rowBytes, isSkewed }: CreateTable): string {
  return [
    counted(replicationNum, 'replica'),
    counted(buckets, 'bucket'),
    ...(writeQuorum === undefined ? [] : [`write quorum ${quoted(writeQuorum)}`]),
    ...(medium === undefined ? [] : [medium]),
    ...(rowBytes === undefined
      ? []
      : [`${isSkewed === true ? 'unequal tablets of up to ' : ''}${bytesText(rowBytes)} a row`]),
  ].join(', ');
}

function tableOrPartition({ table, partition }: { readonly table: string; readonly partition?: string }): string {
  return partition === undefined ? table : `${table}.${partition}`;
}

function simplerTables(table: CreateTable): Command[] {
  const { writeQuorum, medium, rowBytes, ...plain } = table;
  const { isSkewed, ...even } = table;
  const simpler: Command[] = isSkewed === undefined ? [] : [even];
  if (table.partitions.length > 1) simpler.push({ ...table, partitions: table.partitions.slice(0, 1) });
  for (let buckets = 1; buckets < table.buckets; buckets += 1) simpler.push({ ...table, buckets });
  for (let replicationNum = 1; replicationNum < table.replicationNum; replicationNum += 1)
    simpler.push({ ...table, replicationNum });
  const given = {
    ...(writeQuorum === undefined ? {} : { writeQuorum }),
    ...(medium === undefined ? {} : { medium }),
    ...(rowBytes === undefined ? {} : { rowBytes }),
  };
  for (const name of Object.keys(given)) {
    simpler.push({ ...plain, ...Object.fromEntries(Object.entries(given).filter(([other]) => other !== name)) });
  }
  if (rowBytes !== undefined)
    for (const bytes of lower(rowSizes, rowBytes)) simpler.push({ ...table, rowBytes: bytes });
  return simpler;
}

function simplerAlter(command: AlterReplicationNum): Command[] {
  const { partition, ...whole } = command;
  return [
    ...(partition === undefined ? [] : [whole]),
    ...lower([1, 2, 3], command.replicationNum).map((replicationNum) => ({ ...command, replicationNum })),
  ];
}

function recordTable(
  { table, partitions, replicationNum, rowBytes, isSkewed }: CreateTable,
  { ledger, seen }: History,
): void {
  if (seen.partitionsOf(table) === undefined) return;
  ledger.createdWith?.set(table, replicationNum);
  if (rowBytes !== undefined) ledger.rowBytes.set(table, rowBytes);
  if (isSkewed === true) ledger.skewed?.add(table);
  for (const partition of partitions) ledger.replicationNums.set(partitionKey(table, partition), replicationNum);
}

function forgetTable(ledger: Ledger, table: string): void {
  const { acknowledged, committed, replicationNums, hints, lost, compacted, statusSet } = ledger;
  for (const map of [acknowledged, committed, replicationNums, hints]) {
    for (const key of map.keys()) if (key.startsWith(`${table}/`)) map.delete(key);
  }
  for (const [label, load] of ledger.inFlight) if (load.table === table) ledger.inFlight.delete(label);
  for (const [label, of] of ledger.waiting) if (of === table) stopWaiting(ledger, label);
  for (const places of [lost, compacted, statusSet]) {
    for (const place of places) if (place.startsWith(`${table}/`)) places.delete(place);
  }
  ledger.altering.delete(table);
  ledger.rowBytes.delete(table);
  ledger.skewed?.delete(table);
}

import type { Partition } from '../../../model/replication/state.ts';
import { analyzing } from '../replies/index.ts';
import type { Insert, Literal, Partitions } from '../sql/index.ts';
import { bucketOf } from './bucketHash.ts';
import { stored } from './columnTypes.ts';
import { type KnownTable, knownColumn, rangeOf, type TableDefinition } from './definition.ts';
import type { Row } from './rows.ts';

/** Where the rows of a load go. */
export interface Placement {
  /** Names of the partitions that get a row, in the order of their first rows. */
  readonly partitions: readonly string[];
  /** By the ordinal of the tablet. */
  readonly byTablet: ReadonlyMap<number, readonly Row[]>;
}

/** The rows of an INSERT, complete and in the order of the table's columns. */
export function rowsOf(statement: Insert, definition: TableDefinition): Row[] {
  const positions = targetPositions(statement, definition);
  return statement.rows.map((literals) => {
    if (literals.length !== positions.length) throw wrongCount(positions.length, literals.length);
    return definition.columns.map((_column, nth) => cellOf(definition, nth, literals[positions.indexOf(nth)]));
  });
}

/** Puts every row into its tablet: the partition by range, the bucket by the hash of the distribution columns. */
export function placeRows(known: KnownTable, rows: readonly Row[], only: Partitions | null): Placement {
  const chosen = only === null ? undefined : partitionsOf(known, only).map((partition) => partition.name);
  const partitions: string[] = [];
  const byTablet = new Map<number, Row[]>();
  rows.forEach((row, nth) => {
    const partition = partitionFor(known, row);
    if (partition === undefined || (chosen !== undefined && !chosen.includes(partition.name))) {
      throw analyzing(`Insert has filtered data : row ${nth + 1} belongs to none of the partitions`, 'filteredRows');
    }
    if (!partitions.includes(partition.name)) partitions.push(partition.name);
    const ordinal = partition.firstTablet + bucketOf(known.definition, row, nth, partition.buckets);
    const there = byTablet.get(ordinal);
    if (there === undefined) byTablet.set(ordinal, [row]);
    else there.push(row);
  });
  return { partitions, byTablet };
}

/** The partitions that a PARTITION clause names, as often as it names them. */
export function partitionsOf({ table }: KnownTable, { names }: Partitions): Partition[] {
  return names.map((name) => {
    const partition = table.partitions.find((candidate) => candidate.name === name);
    if (partition === undefined) {
      throw analyzing(`Unknown partition '${name}' in table '${table.name}'`, 'unknownPartition');
    }
    return partition;
  });
}

function targetPositions(statement: Insert, definition: TableDefinition): number[] {
  if (statement.columns === null) return definition.columns.map((_column, nth) => nth);
  return statement.columns.map((name) => knownColumn(definition, name, 'field list'));
}

function wrongCount(columns: number, values: number) {
  return analyzing(
    `Inserted target column count: ${columns} doesn't match select/value column count: ${values}`,
    'columnCount',
  );
}

function cellOf(definition: TableDefinition, nth: number, given: Literal | undefined): string | null {
  const column = definition.columns[nth];
  const literal = given ?? column?.defaultValue ?? undefined;
  const value = column === undefined || literal === undefined ? { cell: null } : stored(literal, column.type);
  if (value === undefined) {
    const type = column?.type.text;
    throw analyzing(
      `Insert has filtered data : value of column '${column?.name}' is no ${type}`,
      'filteredRows',
      given?.at,
    );
  }
  if (value.cell === null && column?.nullable === false) {
    throw analyzing(`Insert has filtered data : column '${column.name}' cannot be NULL`, 'filteredRows', given?.at);
  }
  return value.cell;
}

function partitionFor({ table, definition }: KnownTable, row: Row): Partition | undefined {
  if (definition.partitionColumn === undefined) return table.partitions[0];
  const range = rangeOf(definition, row[definition.partitionColumn] ?? null);
  return table.partitions.find((partition) => partition.name === range?.name);
}

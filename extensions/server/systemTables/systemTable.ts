import { valueTypeOf } from '../data/columnTypes.ts';
import type { TableColumn, TableDefinition } from '../data/definition.ts';
import type { Row } from '../data/rows.ts';

/** A table of information_schema: what DESC says of it, and its rows now. */
export interface SystemTable {
  readonly definition: TableDefinition;
  readonly rows: readonly Row[];
}

/** The types of columns in information_schema. */
export type SystemType = 'bigint' | 'int' | 'double' | 'datetime' | 'varchar';

/** The definition of a table of information_schema, by the types of its columns. */
export function systemDefinition(columns: Readonly<Record<string, SystemType>>): TableDefinition {
  return {
    columns: Object.entries(columns).map(([name, type]) => systemColumn(name, type)),
    key: { model: 'duplicate', columns: [] },
    comment: '',
    partitionColumn: undefined,
    ranges: [],
    distributionColumns: [],
  };
}

function systemColumn(name: string, type: SystemType): TableColumn {
  const args = type === 'varchar' ? [2048] : [];
  const value = valueTypeOf({ name: type, args, at: { line: 1, column: 1 } });
  // Types of system tables are printed without display widths.
  const text = type === 'varchar' ? value.text : type;
  return {
    name,
    type: { ...value, text },
    nullable: true,
    isKey: false,
    aggregation: null,
    defaultValue: null,
    comment: '',
  };
}

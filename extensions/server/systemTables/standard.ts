import type { Cluster } from '../clusters/cluster.ts';
import type { TableColumn, TableDefinition } from '../data/definition.ts';
import { textOfLiteral } from '../data/literals.ts';
import type { Row } from '../data/rows.ts';
import type { Cell } from '../protocol/index.ts';
import { catalogOf, systemDatabases } from '../session/tables.ts';
import { type SystemTable, type SystemType, systemDefinition } from './systemTable.ts';

/** A table, a view, or a table of the server itself. */
export interface ListedTable {
  readonly database: string;
  readonly name: string;
  readonly type: 'BASE TABLE' | 'VIEW' | 'SYSTEM VIEW';
  /** What is known of its columns; nothing of those of views. */
  readonly definition?: TableDefinition | undefined;
}

/** What somebody has created in the cluster. */
export function createdTables({ definitions, state, shared }: Cluster): readonly ListedTable[] {
  const tables = shared?.state.meta.tables ?? state.tables;
  const views = shared?.state.meta.views ?? [];
  return [
    ...tables.map(({ id, database, name }) => ({
      database,
      name,
      type: 'BASE TABLE' as const,
      definition: definitions.get(id),
    })),
    ...views.map(({ database, name }) => ({ database, name, type: 'VIEW' as const })),
  ];
}

/** `NAME NAME:type ...`, where the type is a text when none is given. */
function columnsOf(text: string): TableDefinition {
  const types = text.split(/\s+/).map((column): [string, SystemType] => {
    const [name = '', type] = column.split(':');
    return [name, type === 'bigint' || type === 'datetime' ? type : 'varchar'];
  });
  return systemDefinition(Object.fromEntries(types));
}

/** schemata. */
export function schemataTable(cluster: Cluster): SystemTable {
  const names = [...systemDatabases, ...catalogOf(cluster).databases.map(({ name }) => name)];
  return {
    definition: columnsOf('CATALOG_NAME SCHEMA_NAME DEFAULT_CHARACTER_SET_NAME DEFAULT_COLLATION_NAME SQL_PATH'),
    rows: names.map((name) => ['def', name, 'utf8', 'utf8_general_ci', null]),
  };
}

const tableColumns = columnsOf(
  'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME TABLE_TYPE ENGINE VERSION:bigint ROW_FORMAT TABLE_ROWS:bigint ' +
    'AVG_ROW_LENGTH:bigint DATA_LENGTH:bigint MAX_DATA_LENGTH:bigint INDEX_LENGTH:bigint DATA_FREE:bigint ' +
    'AUTO_INCREMENT:bigint CREATE_TIME:datetime UPDATE_TIME:datetime CHECK_TIME:datetime TABLE_COLLATION ' +
    'CHECKSUM:bigint CREATE_OPTIONS TABLE_COMMENT',
);

/** tables; which there are is asked for with the rows, because this one is among them. */
export function tablesTable(tables: () => readonly ListedTable[]): SystemTable {
  return {
    definition: tableColumns,
    get rows() {
      return tables().map(tableRow);
    },
  };
}

function tableRow({ database, name, type, definition }: ListedTable): Row {
  const unknown = Array.from({ length: 12 }, (): Cell => null);
  return [
    ...['def', database, name, type, type === 'BASE TABLE' ? 'StarRocks' : ''],
    ...unknown,
    ...['utf8_general_ci', null, null, definition?.comment ?? ''],
  ];
}

const columnColumns = columnsOf(
  'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME COLUMN_NAME ORDINAL_POSITION:bigint COLUMN_DEFAULT IS_NULLABLE DATA_TYPE ' +
    'CHARACTER_MAXIMUM_LENGTH:bigint CHARACTER_OCTET_LENGTH:bigint NUMERIC_PRECISION:bigint NUMERIC_SCALE:bigint ' +
    'DATETIME_PRECISION:bigint CHARACTER_SET_NAME COLLATION_NAME COLUMN_TYPE COLUMN_KEY EXTRA PRIVILEGES ' +
    'COLUMN_COMMENT COLUMN_SIZE:bigint DECIMAL_DIGITS:bigint GENERATION_EXPRESSION SRS_ID:bigint',
);

/** columns, likewise. */
export function columnsTable(tables: () => readonly ListedTable[]): SystemTable {
  return {
    definition: columnColumns,
    get rows() {
      return tables().flatMap((table) =>
        (table.definition?.columns ?? []).map((column, nth) => columnRow(table, column, nth + 1)),
      );
    },
  };
}

const keyNames = { primary: 'PRI', unique: 'UNI', aggregate: 'AGG', duplicate: 'DUP' } as const;

function columnRow({ database, name: table, definition }: ListedTable, column: TableColumn, position: number): Row {
  const { name, type, nullable, isKey, defaultValue, comment } = column;
  const [, kind = type.text, size = null, scale = null] = /^(\w+)(?:\((\d+)(?:, (\d+))?\))?$/.exec(type.text) ?? [];
  const isText = type.kind === 'text';
  const digits = type.kind === 'integer' || type.kind === 'decimal' ? size : null;
  return [
    ...['def', database, table, name, String(position)],
    ...[defaultValue === null ? null : textOfLiteral(defaultValue), nullable ? 'YES' : 'NO', kind],
    ...[isText ? size : null, isText ? size : null, digits, type.kind === 'integer' ? '0' : scale],
    ...[type.kind === 'datetime' ? '0' : null, isText ? 'utf8' : null, isText ? 'utf8_general_ci' : null, type.text],
    ...[
      isKey && definition !== undefined ? keyNames[definition.key.model] : '',
      '',
      '',
      comment,
      size,
      scale,
      null,
      null,
    ],
  ];
}

const routineColumns =
  'SPECIFIC_NAME ROUTINE_CATALOG ROUTINE_SCHEMA ROUTINE_NAME ROUTINE_TYPE DTD_IDENTIFIER ROUTINE_BODY ROUTINE_DEFINITION ' +
  'EXTERNAL_NAME EXTERNAL_LANGUAGE PARAMETER_STYLE IS_DETERMINISTIC SQL_DATA_ACCESS SQL_PATH SECURITY_TYPE CREATED:datetime ' +
  'LAST_ALTERED:datetime SQL_MODE ROUTINE_COMMENT DEFINER CHARACTER_SET_CLIENT COLLATION_CONNECTION DATABASE_COLLATION';

const constraint = 'CONSTRAINT_CATALOG CONSTRAINT_SCHEMA CONSTRAINT_NAME';

/** Tables that clients read and that have no rows here, as in a release, with their columns. */
export const emptyTables: Readonly<Record<string, TableDefinition>> = {
  column_privileges: columnsOf('GRANTEE TABLE_CATALOG TABLE_SCHEMA TABLE_NAME COLUMN_NAME PRIVILEGE_TYPE IS_GRANTABLE'),
  events: columnsOf(
    'EVENT_CATALOG EVENT_SCHEMA EVENT_NAME DEFINER TIME_ZONE EVENT_BODY EVENT_DEFINITION EVENT_TYPE EXECUTE_AT:datetime ' +
      'INTERVAL_VALUE INTERVAL_FIELD SQL_MODE STARTS:datetime ENDS:datetime STATUS ON_COMPLETION CREATED:datetime ' +
      'LAST_ALTERED:datetime LAST_EXECUTED:datetime EVENT_COMMENT',
  ),
  key_column_usage: columnsOf(
    `${constraint} TABLE_CATALOG TABLE_SCHEMA TABLE_NAME COLUMN_NAME ORDINAL_POSITION:bigint ` +
      'POSITION_IN_UNIQUE_CONSTRAINT:bigint REFERENCED_TABLE_SCHEMA REFERENCED_TABLE_NAME REFERENCED_COLUMN_NAME',
  ),
  partitions: columnsOf(
    'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME PARTITION_NAME SUBPARTITION_NAME PARTITION_ORDINAL_POSITION:bigint ' +
      'SUBPARTITION_ORDINAL_POSITION:bigint PARTITION_METHOD SUBPARTITION_METHOD PARTITION_EXPRESSION ' +
      'SUBPARTITION_EXPRESSION PARTITION_DESCRIPTION TABLE_ROWS:bigint PARTITION_COMMENT',
  ),
  referential_constraints: columnsOf(
    `${constraint} UNIQUE_CONSTRAINT_CATALOG UNIQUE_CONSTRAINT_SCHEMA UNIQUE_CONSTRAINT_NAME MATCH_OPTION UPDATE_RULE ` +
      'DELETE_RULE TABLE_NAME REFERENCED_TABLE_NAME',
  ),
  routines: columnsOf(routineColumns),
  schema_privileges: columnsOf('GRANTEE TABLE_CATALOG TABLE_SCHEMA PRIVILEGE_TYPE IS_GRANTABLE'),
  statistics: columnsOf(
    'TABLE_CATALOG TABLE_SCHEMA TABLE_NAME NON_UNIQUE:bigint INDEX_SCHEMA INDEX_NAME SEQ_IN_INDEX:bigint COLUMN_NAME ' +
      'COLLATION CARDINALITY:bigint SUB_PART:bigint PACKED NULLABLE INDEX_TYPE COMMENT',
  ),
  table_constraints: columnsOf(`${constraint} TABLE_SCHEMA TABLE_NAME CONSTRAINT_TYPE`),
  table_privileges: columnsOf('GRANTEE TABLE_CATALOG TABLE_SCHEMA TABLE_NAME PRIVILEGE_TYPE IS_GRANTABLE'),
  triggers: columnsOf(
    'TRIGGER_CATALOG TRIGGER_SCHEMA TRIGGER_NAME EVENT_MANIPULATION EVENT_OBJECT_CATALOG EVENT_OBJECT_SCHEMA ' +
      'EVENT_OBJECT_TABLE ACTION_ORDER:bigint ACTION_CONDITION ACTION_STATEMENT ACTION_ORIENTATION ACTION_TIMING ' +
      'CREATED:datetime SQL_MODE DEFINER',
  ),
  user_privileges: columnsOf('GRANTEE TABLE_CATALOG PRIVILEGE_TYPE IS_GRANTABLE'),
};

/** views. */
export function viewsTable(tables: readonly ListedTable[]): SystemTable {
  const views = tables.filter(({ type }) => type === 'VIEW');
  return {
    definition: columnsOf('TABLE_CATALOG TABLE_SCHEMA TABLE_NAME VIEW_DEFINITION CHECK_OPTION IS_UPDATABLE DEFINER'),
    rows: views.map(({ database, name }) => ['def', database, name, '', 'NONE', 'NO', '']),
  };
}

/** engines, character_sets and collations: the lists that SHOW prints, under the names that they have as tables. */
export function listTable(names: string, rows: readonly Row[]): SystemTable {
  return { definition: columnsOf(names), rows };
}

import { createTableText } from '../data/createTableText.ts';
import type { TableColumn, TableDefinition } from '../data/definition.ts';
import { isPlainName, textOfLiteral } from '../data/literals.ts';
import type { Cell, Reply } from '../protocol/index.ts';
import { analyzing, textRows } from '../replies/index.ts';
import type { Session } from '../session/session.ts';
import { catalogOf, databaseNamed, tableAmong } from '../session/tables.ts';
import type { CreateTable, StatementOf, TableName } from '../sql/index.ts';
import { systemTable, tablesIn } from '../systemTables/index.ts';
import { filtered } from './listings.ts';

/** Whether CREATE TABLE has a table to make; throws when there is one of that name already, or nothing may be called so. */
export function isToBeCreated(session: Session, { table, ifNotExists }: CreateTable): boolean {
  const { table: name } = table;
  const database = databaseNamed(session, table.database);
  const exists = catalogOf(session.cluster).tables.some((other) => other.database === database && other.name === name);
  if (exists && ifNotExists) return false;
  if (exists) throw analyzing(`Table '${name}' already exists`, 'tableExists');
  if (!isPlainName(name)) throw analyzing(`Incorrect table name '${name}'`, 'wrongTableName');
  return true;
}

/** SHOW TABLES and SHOW FULL TABLES; views count as tables. */
export function showTables(session: Session, statement: StatementOf<'showTables' | 'showFullTables'>): Reply {
  const { kind, filter } = statement;
  const database = databaseNamed(session, statement.database);
  const rows = tablesIn(session.cluster, database).map(({ name, type }) =>
    kind === 'showTables' ? [name] : [name, type],
  );
  const column = `Tables_in_${database}`;
  return filtered(session, kind === 'showTables' ? [column] : [column, 'Table_type'], rows, filter);
}

const statusColumns = (
  'Name Engine Version Row_format Rows Avg_row_length Data_length Max_data_length Index_length Data_free Auto_increment ' +
  'Create_time Update_time Check_time Collation Checksum Create_options Comment'
).split(' ');

/** SHOW TABLE STATUS. */
export function showTableStatus(session: Session, statement: StatementOf<'showTableStatus'>): Reply {
  const rows = tablesIn(session.cluster, databaseNamed(session, statement.database)).map(
    ({ name, type, definition }): Cell[] => {
      const known = { Name: name, Engine: type === 'BASE TABLE' ? 'StarRocks' : null, Collation: 'utf8_general_ci' };
      const cells = new Map<string, Cell>(Object.entries({ ...known, Comment: definition?.comment ?? '' }));
      return statusColumns.map((column) => cells.get(column) ?? null);
    },
  );
  return filtered(session, statusColumns, rows, statement.filter);
}

/** SHOW CREATE TABLE. */
export function showCreateTable(session: Session, { table: name }: StatementOf<'showCreateTable'>): Reply {
  const { table, definition } = created(session, name);
  const showsMediumOfPartitions = session.cluster.state.profile.columns === 'main';
  return textRows(
    ['Table', 'Create Table'],
    [[table.name, createTableText(table, definition, !showsMediumOfPartitions)]],
  );
}

const describedColumns = ['Field', 'Type', 'Null', 'Key', 'Default', 'Extra'];

/** DESC. */
export function describe(session: Session, { table: name }: StatementOf<'describe'>): Reply {
  return textRows(describedColumns, definitionOf(session, name).columns.map(described));
}

/** SHOW COLUMNS and SHOW FULL COLUMNS. */
export function showColumns(session: Session, statement: StatementOf<'showColumns' | 'showFullColumns'>): Reply {
  const { columns } = definitionOf(session, statement.table);
  if (statement.kind === 'showColumns') {
    return filtered(session, describedColumns, columns.map(described), statement.filter);
  }
  const titles = ['Field', 'Type', 'Collation', 'Null', 'Key', 'Default', 'Extra', 'Privileges', 'Comment'];
  const rows = columns.map((column): Cell[] => {
    const [field = null, type = null, ...rest] = described(column);
    return [field, type, column.type.kind === 'text' ? 'utf8_general_ci' : null, ...rest, '', column.comment];
  });
  return filtered(session, titles, rows, statement.filter);
}

const indexColumns =
  'Table Non_unique Key_name Seq_in_index Column_name Collation Cardinality Sub_part Packed Null Index_type Comment'.split(
    ' ',
  );

/** SHOW INDEX: no table here has one. */
export function showIndexes(session: Session, { table, filter }: StatementOf<'showIndexes'>): Reply {
  definitionOf(session, table);
  return filtered(session, indexColumns, [], filter);
}

function definitionOf(session: Session, name: TableName): TableDefinition {
  return systemTable(session, name)?.definition ?? created(session, name).definition;
}

/** A table that somebody has created, in a cluster of either kind. */
function created(session: Session, name: TableName) {
  const { state, shared } = session.cluster;
  return shared === undefined
    ? tableAmong(session, state.tables, name)
    : tableAmong(session, shared.state.meta.tables, name);
}

function described({ name, type, nullable, isKey, defaultValue, aggregation }: TableColumn): Cell[] {
  const preset = defaultValue === null ? null : textOfLiteral(defaultValue);
  return [name, type.text, nullable ? 'YES' : 'NO', String(isKey), preset, aggregation?.toUpperCase() ?? ''];
}

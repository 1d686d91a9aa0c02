/**
 * Has the SQL in which PostgreSQL, MySQL and SQLite differ: the statements that create each sort of data, and the queries
 * that list all that a database holds.
 */

import type { DatabaseObject, DataSort } from '../../data.ts';

/** Runs a statement, and gives the rows that it selects. */
export type Query = (statement: string) => Promise<readonly Readonly<Record<string, unknown>>[]>;

/** Something that a database holds. */
export interface Item {
  /** Such as `view` or `table`. */
  readonly type: string;
  readonly name: string;
  /** The rows of a table, or the value of a sequence. Definitions are not compared, since servers may reword them. */
  readonly rows?: readonly string[];
  /** Set for what lies outside the usual schema. */
  readonly sort?: DataSort;
}

/** What differs between databases. */
export interface Dialect {
  /** The types of columns for long texts and for bytes. */
  readonly textType: string;
  readonly bytesType: string;
  /** Literals, from bytes in hexadecimal. No value thus needs quoting, or depends on the connection's encoding. */
  text(hex: string): string;
  bytes(hex: string): string;
  /** The statements that create each object; none where the database has no such thing. */
  readonly objects: Readonly<Record<DatabaseObject, readonly string[]>>;
  /** Appends a text to the column `tag` of two tables, in one transaction. */
  appending(text: string, tables: readonly [string, string]): string;
  /** All that the database holds. */
  items(query: Query): Promise<readonly Item[]>;
}

const common = {
  'empty table': ['CREATE TABLE empty_table (id integer)'],
  view: ['CREATE VIEW some_view AS SELECT 1 AS one'],
};
const WATCHED = ['CREATE TABLE watched (id integer)', 'INSERT INTO watched VALUES (1)'];
const inSecondSchema = (table: string) => [`CREATE TABLE ${table} (id integer)`, `INSERT INTO ${table} VALUES (1)`];

/** A name in the quotes of standard SQL. */
export const identifier = (name: unknown): string => `"${String(name).replaceAll('"', '""')}"`;
const backticked = (name: unknown): string => `\`${String(name).replaceAll('`', '``')}\``;
const hexOf = (value: string): string => Buffer.from(value).toString('hex');
const rowsOf = async (query: Query, select: string) => (await query(select)).map((row) => JSON.stringify(row));
const appendingInTurn = (text: string, tables: readonly string[]): string =>
  tables.map((table) => `UPDATE ${table} SET tag = tag || '${text}'`).join('; ');

/** The condition on `pg_namespace` for the schemas that are not PostgreSQL's own. */
export const USER_SCHEMAS = "nspname !~ '^pg_' AND nspname <> 'information_schema'";

const POSTGRES_ITEMS = `SELECT type, nspname AS space, name FROM (
  SELECT CASE relkind WHEN 'r' THEN 'table' WHEN 'S' THEN 'sequence' WHEN 'i' THEN 'index' ELSE 'view' END AS type,
    relnamespace AS owner, relname::text AS name FROM pg_class WHERE relkind IN ('r', 'S', 'i', 'v', 'm')
  UNION SELECT 'routine', pronamespace, proname FROM pg_proc
  UNION SELECT 'trigger', relnamespace, tgname FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid WHERE NOT tgisinternal
) AS items JOIN pg_namespace ON pg_namespace.oid = owner WHERE ${USER_SCHEMAS} ORDER BY 1, 2, 3`;

export const postgresDialect: Dialect = {
  textType: 'text',
  bytesType: 'bytea',
  text: (hex) => `convert_from(decode('${hex}', 'hex'), 'UTF8')`,
  bytes: (hex) => `decode('${hex}', 'hex')`,
  objects: {
    ...common,
    sequence: ['CREATE SEQUENCE counter', "SELECT setval('counter', 1000)"],
    trigger: [
      ...WATCHED,
      'CREATE TRIGGER some_trigger BEFORE UPDATE ON watched FOR EACH ROW EXECUTE PROCEDURE suppress_redundant_updates_trigger()',
    ],
    routine: ["CREATE FUNCTION some_routine() RETURNS integer LANGUAGE sql AS 'SELECT 1'"],
    schema: ['CREATE SCHEMA second_schema', ...inSecondSchema('second_schema.entries')],
  },
  // The statements of one text are one transaction.
  appending: appendingInTurn,
  async items(query) {
    const items: Item[] = [];
    for (const { type, space, name } of await query(POSTGRES_ITEMS)) {
      const from = `${identifier(space)}.${identifier(name)}`;
      const columns = type === 'table' ? 'ROW(own.*)::text' : type === 'sequence' && 'last_value, is_called';
      items.push({
        type: String(type),
        ...(space === 'public' ? { name: String(name) } : { name: `${space}.${name}`, sort: 'schemas' }),
        ...(columns && { rows: await rowsOf(query, `SELECT ${columns} FROM ONLY ${from} AS own`) }),
      });
    }
    return items;
  },
};

/** The name of the database that stands for a second schema in MySQL. */
export const SECOND_DATABASE = 'second_database';

const ofBoth = (column: string): string => `${column} IN (DATABASE(), '${SECOND_DATABASE}')`;
const MYSQL_ITEMS = [
  `SELECT CASE table_type WHEN 'VIEW' THEN 'view' WHEN 'SEQUENCE' THEN 'sequence' ELSE 'table' END AS type,
    table_schema AS space, table_name AS name FROM information_schema.tables WHERE ${ofBoth('table_schema')}`,
  `SELECT 'routine' AS type, routine_schema AS space, routine_name AS name FROM information_schema.routines WHERE ${ofBoth('routine_schema')}`,
  `SELECT 'trigger' AS type, trigger_schema AS space, trigger_name AS name FROM information_schema.triggers WHERE ${ofBoth('trigger_schema')}`,
];

async function mysqlTable(query: Query, table: string, item: Item): Promise<readonly Item[]> {
  const [definition] = await query(`SHOW CREATE TABLE ${table}`);
  const next = /^\) .*\bAUTO_INCREMENT=(\d+)/m.exec(String(definition?.['Create Table']))?.[1];
  const counter = next === undefined ? [] : [{ ...item, type: 'sequence', name: `of ${item.name}`, rows: [next] }];
  return [{ ...item, rows: await rowsOf(query, `SELECT * FROM ${table}`) }, ...counter];
}

export const mysqlDialect: Dialect = {
  textType: 'MEDIUMTEXT CHARACTER SET utf8mb4',
  bytesType: 'BLOB',
  text: (hex) => `CONVERT(x'${hex}' USING utf8mb4)`,
  bytes: (hex) => `x'${hex}'`,
  objects: {
    ...common,
    sequence: [
      'CREATE TABLE counted (id integer AUTO_INCREMENT PRIMARY KEY)',
      'INSERT INTO counted VALUES (1)',
      'ALTER TABLE counted AUTO_INCREMENT = 1000',
    ],
    trigger: [...WATCHED, 'CREATE TRIGGER some_trigger BEFORE UPDATE ON watched FOR EACH ROW SET NEW.id = OLD.id'],
    routine: ['CREATE PROCEDURE some_routine() SELECT 1'],
    schema: [`CREATE DATABASE ${SECOND_DATABASE}`, ...inSecondSchema(`${SECOND_DATABASE}.entries`)],
  },
  appending: (text, [one, other]) =>
    `UPDATE ${one} JOIN ${other} USING (id) SET ${one}.tag = CONCAT(${one}.tag, '${text}'), ${other}.tag = CONCAT(${other}.tag, '${text}')`,
  async items(query) {
    const items: Item[] = [];
    for (const select of MYSQL_ITEMS)
      for (const { type, space, name } of await query(select)) {
        const item: Item = {
          type: String(type),
          ...(space === SECOND_DATABASE ? { name: `${space}.${name}`, sort: 'databases' } : { name: String(name) }),
        };
        const table = `${backticked(space)}.${backticked(name)}`;
        items.push(...(type === 'table' ? await mysqlTable(query, table, item) : [item]));
      }
    return items;
  },
};

/** `quote` keeps the type of each value, and the bytes that JSON cannot hold. */
async function sqliteRows(query: Query, table: string): Promise<readonly string[]> {
  const columns = await query(`SELECT name FROM pragma_table_info(${sqliteDialect.text(hexOf(table))})`);
  const quoted = columns.map(({ name }, nth) => `hex(quote(${identifier(name)})) AS c${nth}`);
  return rowsOf(query, `SELECT ${quoted.join(', ')} FROM ${identifier(table)}`);
}

export const sqliteDialect: Dialect = {
  textType: 'text',
  bytesType: 'blob',
  text: (hex) => `CAST(x'${hex}' AS text)`,
  bytes: (hex) => `x'${hex}'`,
  objects: {
    ...common,
    sequence: [
      'CREATE TABLE counted (id integer PRIMARY KEY AUTOINCREMENT)',
      'INSERT INTO counted VALUES (1), (1000)',
      'DELETE FROM counted WHERE id = 1000',
    ],
    trigger: [...WATCHED, 'CREATE TRIGGER some_trigger BEFORE UPDATE ON watched BEGIN SELECT 1; END'],
    routine: [],
    schema: [],
  },
  appending: (text, tables) => `BEGIN IMMEDIATE; ${appendingInTurn(text, tables)}; COMMIT`,
  async items(query) {
    const items: Item[] = [];
    const all = await query('SELECT type, name FROM sqlite_master');
    for (const { type, name } of all.map((row) => ({ type: String(row.type), name: String(row.name) })))
      if (!name.startsWith('sqlite_'))
        items.push({ type, name, ...(type === 'table' && { rows: await sqliteRows(query, name) }) });
    // A dump that is loaded may leave several rows for one table here, of which the highest is the true one.
    const counters = all.some(({ name }) => name === 'sqlite_sequence')
      ? await query('SELECT name, max(seq) AS seq FROM sqlite_sequence GROUP BY name')
      : [];
    return [...items, ...counters.map(({ name, seq }) => ({ type: 'sequence', name: `of ${name}`, rows: [`${seq}`] }))];
  },
};

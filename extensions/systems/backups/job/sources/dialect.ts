/**
 * Has the SQL in which PostgreSQL, MySQL and SQLite differ: the statements that create each sort of data, and the queries
 * that list all that a database holds.
 */

import type { DatabaseObject, DataSort } from '../../data.ts';

/** Runs a statement, and gives the rows that it selects. */
export type SelectRows = (statement: string) => Promise<readonly Readonly<Record<string, unknown>>[]>;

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
export interface SourceDialect {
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
  /** All that the database holds. A server leaves out the tables and other things whose names lack `part`. */
  items(query: SelectRows, part?: string): Promise<readonly Item[]>;
}

const tableOf = (name: string, columns: string, ...rows: readonly string[]): readonly string[] => [
  `CREATE TABLE ${name} (${columns})`,
  `INSERT INTO ${name} VALUES ${rows.map((row) => `(${row})`).join(', ')}`,
];

/** Times before 1970 and after 2038, and one with microseconds. */
const datesIn = (time: string, instant: string) =>
  tableOf(
    'date_values',
    `born date, seen ${time}, paid ${instant}`,
    "'1948-02-29', '2024-03-31 02:30:00.123456', '2021-10-31 01:30:00'",
    "'9999-12-31', '1899-12-31 23:59:59', '1999-12-31 23:59:59'",
  );

const jsonIn = (type: string) =>
  tableOf(
    'json_values',
    `content ${type}`,
    `'{"id": 9007199254740993, "tags": ["a", null], "name": "O''Neil"}'`,
    `'null'`,
    'NULL',
  );

const common = {
  // A floating-point number would round the first two.
  decimals: tableOf('decimal_values', 'amount decimal(30, 10)', '12345678901234567890.0123456789', '-0.1', '19.99'),
  // A dump in the order of the alphabet has the child before its parent.
  'foreign key': [
    ...tableOf('parents', 'id integer PRIMARY KEY', '1'),
    ...tableOf('children', 'parent integer, FOREIGN KEY (parent) REFERENCES parents (id)', '1'),
  ],
  'generated column': [
    'CREATE TABLE computed (net integer, gross integer GENERATED ALWAYS AS (2 * net) STORED, note varchar(9))',
    "INSERT INTO computed (net, note) VALUES (21, 'last')",
  ],
  // SQLite makes no index for a primary key that is an integer.
  index: [
    ...tableOf(
      'indexed_rows',
      'name varchar(9) PRIMARY KEY, code integer UNIQUE, note varchar(9)',
      "'first', 1, 'kept'",
    ),
    'CREATE INDEX rows_by_note ON indexed_rows (note)',
  ],
  'empty table': ['CREATE TABLE empty_table (id integer)'],
  view: ['CREATE VIEW some_view AS SELECT 1 AS one'],
};
const WATCHED = ['CREATE TABLE watched (id integer)', 'INSERT INTO watched VALUES (1)'];

/** A name in the quotes of standard SQL. */
export const identifier = (name: unknown): string => `"${String(name).replaceAll('"', '""')}"`;
const backticked = (name: unknown): string => `\`${String(name).replaceAll('`', '``')}\``;
const hexOf = (value: string): string => Buffer.from(value).toString('hex');
const rowsOf = async (query: SelectRows, select: string) => (await query(select)).map((row) => JSON.stringify(row));
const namedWith = (rows: Awaited<ReturnType<SelectRows>>, part = '') =>
  rows.filter(({ name }) => `${name}`.includes(part));
const appendingInTurn = (text: string, tables: readonly string[]): string =>
  tables.map((table) => `UPDATE ${table} SET tag = tag || '${text}'`).join('; ');

/** The condition on `pg_namespace` for the schemas that are not PostgreSQL's own. */
export const USER_SCHEMAS = "nspname !~ '^pg_' AND nspname <> 'information_schema'";

const POSTGRES_ITEMS = `SELECT type, nspname AS space, name FROM (
  SELECT CASE relkind WHEN 'r' THEN 'table' WHEN 'S' THEN 'sequence' WHEN 'i' THEN 'index' ELSE 'view' END AS type,
    relnamespace AS owner, relname::text AS name FROM pg_class WHERE relkind IN ('r', 'S', 'i', 'v', 'm')
  UNION SELECT 'routine', pronamespace, proname FROM pg_proc
  UNION SELECT 'trigger', relnamespace, tgname FROM pg_trigger JOIN pg_class ON pg_class.oid = tgrelid WHERE NOT tgisinternal
  UNION SELECT 'foreign key', relnamespace, 'of ' || relname FROM pg_constraint JOIN pg_class ON pg_class.oid = conrelid WHERE contype = 'f'
  UNION SELECT 'generated column', quote_ident(table_schema)::regnamespace::oid, 'of ' || table_name FROM information_schema.columns WHERE is_generated = 'ALWAYS'
) AS items JOIN pg_namespace ON pg_namespace.oid = owner WHERE ${USER_SCHEMAS} ORDER BY 1, 2, 3`;

export const postgresDialect: SourceDialect = {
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
    schema: ['CREATE SCHEMA second_schema', ...tableOf('second_schema.entries', 'id integer', '1')],
    dates: datesIn('timestamp', 'timestamptz'),
    json: jsonIn('jsonb'),
  },
  // The statements of one text are one transaction.
  appending: appendingInTurn,
  async items(query, part) {
    const items: Item[] = [];
    for (const { type, space, name } of namedWith(await query(POSTGRES_ITEMS), part)) {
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

const MYSQL_ITEMS = [
  `SELECT CASE table_type WHEN 'VIEW' THEN 'view' WHEN 'SEQUENCE' THEN 'sequence' ELSE 'table' END AS type,
    table_name AS name FROM information_schema.tables WHERE table_schema = DATABASE()`,
  "SELECT 'routine' AS type, routine_name AS name FROM information_schema.routines WHERE routine_schema = DATABASE()",
  "SELECT 'trigger' AS type, trigger_name AS name FROM information_schema.triggers WHERE trigger_schema = DATABASE()",
];

/** The client would round a time to milliseconds, and a number in JSON to a floating-point one. */
async function mysqlRows(query: SelectRows, table: string): Promise<readonly string[]> {
  const columns = (await query(`SHOW COLUMNS FROM ${table}`)).map(({ Field, Type }, nth) =>
    /^(date|time|json|longtext)/.test(String(Type))
      ? `CAST(${backticked(Field)} AS CHAR) AS c${nth}`
      : `${backticked(Field)} AS c${nth}`,
  );
  return rowsOf(query, `SELECT ${columns.join(', ')} FROM ${table}`);
}

async function mysqlTable(query: SelectRows, name: string): Promise<readonly Item[]> {
  const [shown] = await query(`SHOW CREATE TABLE ${backticked(name)}`);
  const definition = String(shown?.['Create Table']);
  const next = /^\) .*\bAUTO_INCREMENT=(\d+)/m.exec(definition)?.[1];
  const indexes = [...definition.matchAll(/^ {2}(?:(\w+) )?KEY (?:`(.+?)` )?\(/gm)].map(([, sort, index]) => ({
    type: sort === 'UNIQUE' ? 'unique key' : 'index',
    name: index === undefined ? `${name}_pkey` : `${index} of ${name}`,
  }));
  return [
    { type: 'table', name, rows: await mysqlRows(query, backticked(name)) },
    ...indexes,
    ...(next === undefined ? [] : [{ type: 'sequence', name: `of ${name}`, rows: [next] }]),
    ...(definition.includes(' FOREIGN KEY (') ? [{ type: 'foreign key', name: `of ${name}` }] : []),
    ...(definition.includes(' GENERATED ALWAYS AS (') ? [{ type: 'generated column', name: `of ${name}` }] : []),
  ];
}

export const mysqlDialect: SourceDialect = {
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
    schema: [],
    dates: datesIn('datetime(6)', 'timestamp NULL'),
    json: jsonIn('json'),
  },
  appending: (text, [one, other]) =>
    `UPDATE ${one} JOIN ${other} USING (id) SET ${one}.tag = CONCAT(${one}.tag, '${text}'), ${other}.tag = CONCAT(${other}.tag, '${text}')`,
  async items(query, part) {
    const items: Item[] = [];
    for (const select of MYSQL_ITEMS)
      for (const { type, name } of namedWith(await query(select), part))
        items.push(
          ...(type === 'table' ? await mysqlTable(query, String(name)) : [{ type: String(type), name: String(name) }]),
        );
    return items;
  },
};

const SQLITE_COLUMNS = `SELECT 'foreign key' AS type, own.name FROM sqlite_master AS own, pragma_foreign_key_list(own.name) WHERE own.type = 'table'
  UNION SELECT 'generated column', own.name FROM sqlite_master AS own, pragma_table_xinfo(own.name) WHERE own.type = 'table' AND hidden > 1`;

/** `quote` keeps the type of each value, and the bytes that JSON cannot hold. */
async function sqliteRows(query: SelectRows, table: string): Promise<readonly string[]> {
  const columns = await query(`SELECT name FROM pragma_table_info(${sqliteDialect.text(hexOf(table))})`);
  const quoted = columns.map(({ name }, nth) => `hex(quote(${identifier(name)})) AS c${nth}`);
  return rowsOf(query, `SELECT ${quoted.join(', ')} FROM ${identifier(table)}`);
}

export const sqliteDialect: SourceDialect = {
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
    dates: datesIn('datetime', 'timestamp'),
    json: jsonIn('text'),
  },
  appending: (text, tables) => `BEGIN IMMEDIATE; ${appendingInTurn(text, tables)}; COMMIT`,
  async items(query) {
    const items: Item[] = [];
    const all = await query('SELECT type, name FROM sqlite_master');
    // The indexes of keys have names of SQLite's own, as its internal tables do.
    for (const { type, name } of all.map((row) => ({ type: String(row.type), name: String(row.name) })))
      if (type === 'index' || !name.startsWith('sqlite_'))
        items.push({ type, name, ...(type === 'table' && { rows: await sqliteRows(query, name) }) });
    for (const { type, name } of await query(SQLITE_COLUMNS)) items.push({ type: String(type), name: `of ${name}` });
    // A dump that is loaded may leave several rows for one table here, of which the highest is the true one.
    const counters = all.some(({ name }) => name === 'sqlite_sequence')
      ? await query('SELECT name, max(seq) AS seq FROM sqlite_sequence GROUP BY name')
      : [];
    return [...items, ...counters.map(({ name, seq }) => ({ type: 'sequence', name: `of ${name}`, rows: [`${seq}`] }))];
  },
};

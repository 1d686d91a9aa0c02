import { describe, expect, test } from 'vitest';
import { openClient, useServer } from '../../adapters/testing/servers.ts';

const { client, server } = useServer('documented-3.4');

/** Makes a table that clients can look at; the same for each test, whichever runs. */
async function createOrders(): Promise<void> {
  await client.query('CREATE DATABASE IF NOT EXISTS shop');
  await client.query(
    "CREATE TABLE IF NOT EXISTS shop.orders (k INT NOT NULL COMMENT 'number', v VARCHAR(20) DEFAULT 'x', d DECIMAL(10, 2)) " +
      "DUPLICATE KEY(k) COMMENT 'of today' DISTRIBUTED BY HASH(k) BUCKETS 1",
  );
}

describe('information_schema is a database', () => {
  test('that is listed and can be used, in small and capital letters', async () => {
    await createOrders();
    expect(await client.column('SHOW DATABASES')).toEqual(['d1', 'information_schema', 'shop', 'sys']);
    expect(await client.column("SHOW SCHEMAS LIKE 'sh%'")).toEqual(['shop']);
    const other = await openClient(server);
    await other.query('USE INFORMATION_SCHEMA');
    expect(await other.column('SELECT schema_name FROM schemata ORDER BY schema_name')).toEqual([
      'd1',
      'information_schema',
      'shop',
      'sys',
    ]);
    expect(await other.column('SHOW TABLES')).toContain('columns');
    await other.close();
  });

  test('that nobody can change', async () => {
    expect(await client.refusal('CREATE DATABASE information_schema')).toMatch(/^1007 .*exists/);
    expect(await client.refusal('DROP DATABASE sys')).toMatch(/cannot be dropped/);
    expect(await client.refusal('CREATE TABLE sys.t (k INT) DISTRIBUTED BY HASH(k)')).toMatch(/Unknown database 'sys'/);
  });

  test('that describes tables and columns, its own among them', async () => {
    await createOrders();
    expect(await client.row("SELECT * FROM information_schema.tables WHERE table_schema = 'shop'")).toMatchObject({
      TABLE_NAME: 'orders',
      TABLE_TYPE: 'BASE TABLE',
      TABLE_COMMENT: 'of today',
    });
    const { rows } = await client.query(
      'SELECT column_name, data_type, column_type, character_maximum_length, numeric_precision, numeric_scale, is_nullable, ' +
        "column_default FROM information_schema.columns WHERE table_schema = 'shop' ORDER BY ordinal_position",
    );
    expect(rows).toEqual([
      ['k', 'int', 'int(11)', null, '11', '0', 'NO', null],
      ['v', 'varchar', 'varchar(20)', '20', null, null, 'YES', 'x'],
      ['d', 'decimal', 'decimal(10, 2)', null, '10', '2', 'YES', null],
    ]);
    const own = "FROM information_schema.columns WHERE table_schema = 'information_schema' AND table_name = 'columns'";
    expect(await client.column(`SELECT column_name ${own}`)).toContain('ORDINAL_POSITION');
  });
});

test.each([
  ['SHOW ENGINES', 'OLAP'],
  ["SHOW CHARACTER SET WHERE charset = 'utf8mb4'", 'utf8mb4'],
  ["SHOW COLLATION LIKE 'utf8mb4%'", 'utf8mb4_general_ci'],
  ['SHOW CREATE DATABASE shop', 'shop'],
  ["SHOW FULL TABLES FROM shop WHERE table_type = 'BASE TABLE'", 'orders'],
  ['SHOW TABLE STATUS FROM shop', 'orders'],
  ["SHOW FULL COLUMNS FROM orders FROM shop LIKE 'k'", 'k'],
  ['SHOW COLUMNS FROM shop.orders WHERE field = "v"', 'v'],
  ['SELECT engine FROM information_schema.engines', 'OLAP'],
])('%s shows %s', async (sql, first) => {
  await createOrders();
  expect(await client.column(sql)).toEqual([first]);
});

test.each([
  'SHOW PLUGINS',
  'SHOW EVENTS',
  'SHOW TRIGGERS FROM shop',
  'SHOW PROCEDURE STATUS',
  'SHOW INDEX FROM orders FROM shop',
  "SELECT * FROM information_schema.routines WHERE routine_schema = 'shop'",
  'SELECT * FROM information_schema.statistics',
])('%s has columns and no rows', async (sql) => {
  await createOrders();
  const { columns, rows } = await client.query(sql);
  expect(columns.length).toBeGreaterThan(1);
  expect(rows).toEqual([]);
});

test('a connection pool sets how transactions are isolated, and reads it by the older name too', async () => {
  const other = await openClient(server);
  const read = () => other.query('SELECT @@transaction_isolation, @@tx_isolation, @@session.transaction_read_only');
  await other.query('SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED');
  await other.query('SET SESSION TRANSACTION READ ONLY');
  expect((await read()).rows).toEqual([['READ-COMMITTED', 'READ-COMMITTED', '1']]);
  await other.query('SET TRANSACTION ISOLATION LEVEL SERIALIZABLE, READ WRITE');
  expect((await read()).rows).toEqual([['SERIALIZABLE', 'SERIALIZABLE', '0']]);
  await other.close();
});

test('variables of a client keep what they are set to, and are its own', async () => {
  const other = await openClient(server);
  await other.query("SET @a = 5, @b = @@autocommit, @C = concat('x', 'y'), @d = NULL");
  expect((await other.query('SELECT @a + 1, @b, @c, @d, @never')).rows).toEqual([['6', '1', 'xy', null, null]]);
  expect((await client.query('SELECT @a')).rows).toEqual([[null]]);
  await other.close();
});

test('the expressions with which drivers shape names and types are computed', async () => {
  await createOrders();
  const sql =
    "SELECT CASE WHEN table_type = 'BASE TABLE' THEN 'TABLE' ELSE table_type END AS kind, upper(table_name) AS name, " +
    "if(locate('BASE', table_type) != 0, 1 + 2, NULL) AS sum FROM information_schema.tables t " +
    "WHERE t.table_schema LIKE 'shop' HAVING kind IN ('TABLE', 'VIEW') ORDER BY kind";
  expect(await client.row(sql)).toEqual({ kind: 'TABLE', name: 'ORDERS', sum: '3' });
  const types = "SELECT DISTINCT table_type FROM information_schema.tables WHERE table_schema = 'information_schema'";
  expect(await client.column(types)).toEqual(['SYSTEM VIEW']);
});

test('tables are joined, as drivers do to find foreign keys', async () => {
  await createOrders();
  await client.query(
    'CREATE TABLE IF NOT EXISTS shop.names (k INT, name VARCHAR(20)) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k)',
  );
  await client.query("INSERT INTO shop.orders VALUES (1, 'a', NULL), (2, 'b', NULL)");
  await client.query("INSERT INTO shop.names VALUES (1, 'one'), (3, 'three')");
  const rows = async (sql: string) => (await client.query(sql)).rows;
  expect(await rows('SELECT o.k, n.name FROM shop.orders o JOIN shop.names AS n ON o.k = n.k')).toEqual([['1', 'one']]);
  expect(await rows('SELECT n.*, v FROM shop.orders LEFT JOIN shop.names n USING (k) ORDER BY orders.k')).toEqual([
    ['1', 'one', 'a'],
    [null, null, 'b'],
  ]);
  expect(
    await rows(
      'SELECT a.referenced_table_name FROM information_schema.key_column_usage a ' +
        'JOIN information_schema.table_constraints b USING (constraint_name, table_name) ' +
        'LEFT JOIN information_schema.referential_constraints r ON r.constraint_name = b.constraint_name',
    ),
  ).toEqual([]);
});

test('CASE cannot be nested without a limit', async () => {
  const nested = `${'CASE WHEN 1 THEN '.repeat(5_000)}1${' END'.repeat(5_000)}`;
  expect(await client.refusal(`SELECT ${nested}`)).toMatch(/more than 64 CASE expressions/);
});

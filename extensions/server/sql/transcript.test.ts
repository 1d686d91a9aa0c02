import { describe, expect, test } from 'vitest';
import { recordedLines } from '../../../adapters/testing/recordedFrontend.ts';
import { parseStatement } from './index.ts';

/** What this grammar leaves out: later releases take an interval for snapshots, and have a statement that shows them. */
const leftOut = /cluster snapshot( on interval| set interval|$)/;

/** Statements that a running FE understood; some of them it refused later, for reasons other than syntax. */
const understood = recordedLines.flatMap(({ sql = '', error }) =>
  sql === '' || leftOut.test(sql) || error?.message.startsWith('Getting syntax error') === true ? [] : [sql],
);

/** Texts StarRocks itself printed for SHOW CREATE TABLE. */
const printed: readonly string[] = [
  'CREATE TABLE `pk` (\n  `k` int(11) NOT NULL COMMENT "",\n  `v` int(11) NULL COMMENT ""\n) ENGINE=OLAP \nPRIMARY KEY(`k`)\nDISTRIBUTED BY HASH(`k`) BUCKETS 2 \nPROPERTIES (\n"compression" = "LZ4",\n"replication_num" = "3"\n);',
  'CREATE TABLE `part` (\n  `d` date NULL COMMENT "",\n  `k` int(11) NULL COMMENT ""\n) ENGINE=OLAP \nDUPLICATE KEY(`d`, `k`)\nPARTITION BY RANGE(`d`)\n(PARTITION p1 VALUES [("0000-01-01"), ("2024-01-01")),\nPARTITION p2 VALUES [("2024-01-01"), ("2025-01-01")))\nDISTRIBUTED BY HASH(`k`) BUCKETS 2 \nPROPERTIES (\n"replication_num" = "3"\n);',
];

/** Statements of the page on managing replicas. */
const documented: readonly string[] = [
  "SHOW PROC '/statistic';",
  "SHOW PROC '/statistic/5909381';",
  'ADMIN SHOW REPLICA STATUS FROM tbl PARTITION (p1, p2) WHERE STATUS = "OK";',
  'SHOW TABLET FROM tbl1;',
  'ADMIN SHOW REPLICA DISTRIBUTION FROM tbl1;',
  'SHOW TABLET 29502553;',
  "SHOW PROC '/dbs/29502391/29502428/partitions/29502427/29502428/29502553';",
  'ADMIN REPAIR TABLE tbl PARTITION (p1, p2)',
  'ADMIN CANCEL REPAIR TABLE tbl PARTITION (p1, p2)',
  "SHOW PROC '/cluster_balance/pending_tablets';",
];

/** What the mariadb client and mysql2 send on their own account. */
const clients: readonly string[] = [
  'select @@version_comment limit 1',
  'SELECT DATABASE()',
  'select USER()',
  "SET time_zone='+00:00'",
  'SET autocommit=0',
  'SET NAMES utf8mb4',
  'START TRANSACTION',
  'KILL QUERY 5',
  'SHOW WARNINGS',
];

describe('statements of others', () => {
  test.each([...new Set(understood), ...printed, ...documented, ...clients])('%s', (sql) => {
    expect(parseStatement(sql, [])).toMatchObject({ ok: true });
  });

  test('the syntax error StarRocks reports at column 5, counted from 0', () => {
    expect(parseStatement('show brokers', [])).toMatchObject({ ok: false, line: 1, column: 6 });
  });
});

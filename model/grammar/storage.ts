/** Statements that make backends work. Their tables are divided by one INT, since the simulated backends can load no others. */

import type { Subject } from './subject.ts';

const filledTables = [
  'CREATE TABLE g_db.r (<numbers>) PARTITION BY RANGE(p) (PARTITION p1 VALUES LESS THAN ("2"), PARTITION p2 VALUES LESS THAN ("4")) <hashed>',
  'CREATE TABLE g_db.l (<numbers>) PARTITION BY (p) <hashed>',
  'CREATE TABLE g_db.u (<numbers>) PRIMARY KEY(p, k) <hashed>',
  'INSERT INTO g_db.r <someRows>',
  'INSERT INTO g_db.l <someRows>',
];

export const writes: Subject = {
  opening: filledTables,
  statements: [
    'INSERT INTO <filled>[ WITH LABEL w<few>] <someRows>',
    'INSERT OVERWRITE <filled> <someRows>',
    'INSERT /*+ SET_VAR(dynamic_overwrite = true) */ OVERWRITE <filled> <someRows>',
    'INSERT {INTO|OVERWRITE} g_db.r PARTITION (p1) (p, k, v) VALUES (1, 1, 1)',
    'INSERT {INTO|OVERWRITE} g_db.l PARTITION {(p = "1") (p, k, v) VALUES (1|(p = "5") (p, k, v) VALUES (5}, 1, 1)',
    'INSERT INTO <filled> (p, k, v) SELECT p, k, v FROM g_db.r',
    'SELECT k FROM <filled>[ WHERE p = 1]',
    'ALTER TABLE <filled>[ BASE| CUMULATIVE] COMPACT',
    'TRUNCATE TABLE <filled>',
    'ALTER TABLE <filled> DROP PARTITION p1[ FORCE]',
    'ALTER TABLE <filled> {RENAME c|SWAP WITH {a|b}}',
    'DROP TABLE <filled>[ FORCE]',
    'RECOVER TABLE <filled>',
  ],
  rules: {
    filled: ['g_db.r', 'g_db.l', 'g_db.u'],
    numbers: ['p INT NOT NULL, k INT NOT NULL, v INT'],
    someRows: ['(p, k, v) VALUES (1, 1, 1), (<few>, 2, 2)'],
  },
};

export const alterJobs: Subject = {
  seconds: 6,
  opening: filledTables,
  statements: [
    'ALTER TABLE g_db.r ADD COLUMN {(w INT, y INT)|e INT KEY DEFAULT "1" AFTER k}',
    'ALTER TABLE g_db.u {MODIFY COLUMN v BIGINT|ORDER BY (k)}',
    'CREATE INDEX i ON g_db.l (k) USING BITMAP',
    'ALTER TABLE g_db.l ADD ROLLUP s (k, p)',
    'CREATE MATERIALIZED VIEW g_db.z AS SELECT p, k, sum(v) FROM g_db.l GROUP BY p, k',
    // This job waits until it is cancelled, since no task runs in the simulation.
    'ALTER TABLE g_db.r DISTRIBUTED BY HASH(k) BUCKETS 2',
    'INSERT INTO <filled> <someRows>',
    'CANCEL ALTER TABLE OPTIMIZE FROM g_db.r',
    'CANCEL ALTER TABLE {COLUMN|ROLLUP} FROM <filled>',
    'DROP INDEX i ON g_db.l',
    'ALTER TABLE g_db.l {RENAME ROLLUP s q|DROP ROLLUP s}',
    'DROP MATERIALIZED VIEW g_db.z',
  ],
};

/** They have many names, so that an image holds one of each kind. */
export const tableKinds: Subject = {
  opening: [],
  statements: [
    'CREATE TABLE <another> (<columns>) <partitioning> <hashed>',
    'CREATE TABLE <another> (<columns>) {DUPLICATE|PRIMARY|UNIQUE} KEY(k, d, c) <hashed>',
    'CREATE TABLE <another> (k INT, v {INT SUM|INT REPLACE|HLL HLL_UNION|BITMAP BITMAP_UNION}) AGGREGATE KEY(k) <hashed>',
    'CREATE TABLE <another> (k INT, v {ARRAY<INT>|MAP<INT, INT>|JSON|CHAR(3) DEFAULT "a"})[ DISTRIBUTED BY RANDOM BUCKETS 2]',
    'CREATE TABLE <another> (k INT NOT NULL, t DATETIME NOT NULL, c VARCHAR(10) NOT NULL) PARTITION BY <expression> <hashed>',
    'CREATE TABLE <another> (<columns>) <ranges> <hashed> PROPERTIES ({<expiry>|<firstProperty>})',
    'CREATE TABLE <another> (<numbers>) <hashed> ROLLUP (s (k, p))',
    'CREATE TABLE <another> LIKE <table>',
  ],
  rules: {
    another: ['g_db.t<few><few><few><few><few><few><few><few>'],
    expression: [
      'time_slice(t, INTERVAL 7 DAY)',
      'RANGE(str2date(c, "%Y-%m-%d")) (PARTITION p1 VALUES LESS THAN ("2024-01-02"))',
      'RANGE(k, t) (PARTITION p1 VALUES LESS THAN ("1", "2024-01-02 00:00:00"), PARTITION p2 VALUES LESS THAN MAXVALUE)',
      'LIST(k, c) (PARTITION p1 VALUES IN (("1", "a"), ("2", "b")))',
    ],
  },
};

/** They concern the scenario's own table, since only its replicas are observed. */
export const placement: Subject = {
  seconds: 8,
  opening: [
    'ALTER TABLE d1.t1 MODIFY PARTITION (*) SET ("replication_num" = "2")',
    'ALTER SYSTEM MODIFY BACKEND "127.0.0.2:9010" SET ("labels.location" = "rack:r1")',
    'ALTER SYSTEM MODIFY BACKEND "127.0.0.3:9011" SET ("labels.location" = "rack:r{1|2}")',
    'ALTER SYSTEM MODIFY BACKEND "127.0.0.4:9012" SET ("labels.location" = "rack:r3")',
  ],
  statements: [
    'ALTER TABLE d1.t1 SET ("labels.location" = "<racks>")',
    'CREATE TABLE <another> (<numbers>) <hashed> PROPERTIES ("replication_num" = "2", "labels.location" = "<racks>")',
    'ALTER SYSTEM MODIFY BACKEND <backend> SET ("labels.location" = "[rack:r<few>]")',
    'ALTER SYSTEM ADD COMPUTE NODE "<nowhere>"',
    'ALTER SYSTEM DROP COMPUTE NODE "<nowhere>"',
  ],
  rules: {
    /** Those of a simulated cluster of three. */
    backend: ['"127.0.0.2:9010"', '"127.0.0.3:9011"', '"127.0.0.4:9012"'],
    racks: ['rack:*', 'rack:r1,rack:r3', 'rack:r2,rack:r3'],
  },
};

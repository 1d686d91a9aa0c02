/** The optional clauses of statements about tables that the other subjects leave out. */

import type { Subject } from './subject.ts';

export const partitionClauses: Subject = {
  opening: [
    'CREATE TABLE g_db.b (<numbers>) PARTITION BY RANGE(p) (START ("1") END ("9") EVERY (1)) <hashed>',
    'CREATE TABLE g_db.c (<numbers>) PARTITION BY LIST(p, k) (PARTITION p1 VALUES IN (("1", "1"))) <hashed>',
    'INSERT INTO g_db.b <someRows>',
  ],
  statements: [
    'ALTER TABLE g_db.b ADD PARTITION IF NOT EXISTS {p1|p9} VALUES LESS THAN ("10")',
    'ALTER TABLE g_db.b ADD PARTITION p10 VALUES LESS THAN ("11") DISTRIBUTED BY HASH(k) BUCKETS 2',
    'ALTER TABLE g_db.b ADD PARTITION p11 VALUES LESS THAN MAXVALUE ("storage_medium" = "SSD", "storage_cooldown_time" = "2040-01-01 00:00:00")',
    'ALTER TABLE g_db.b ADD TEMPORARY PARTITIONS START ("1") END ("6") EVERY (1)',
    'ALTER TABLE g_db.c ADD {PARTITION IF NOT EXISTS p2|TEMPORARY PARTITION tp} VALUES IN (("2", "2"), ("3", "3"))',
    'ALTER TABLE g_db.b MODIFY PARTITION (p1, p2) SET ("replication_num" = "2")',
    'TRUNCATE TABLE g_db.b PARTITIONS (p1, p2)',
    'INSERT {INTO|OVERWRITE} g_db.b {PARTITION (p1, p2)|TEMPORARY PARTITION (tp1)} (p, k, v) VALUES (1, 1, 1)',
    'SELECT k FROM g_db.b {PARTITION (p1)|TEMPORARY PARTITION (tp1)}',
    'ALTER TABLE g_db.b COMPACT {p1|(p1, p2)}',
    'ALTER TABLE g_db.b REPLACE PARTITION (p1, p2) WITH TEMPORARY PARTITION (tp1, tp2)',
    'ALTER TABLE g_db.c REPLACE PARTITION (p2) WITH TEMPORARY PARTITION (tp)',
    'ALTER TABLE g_db.b DROP PARTITION IF EXISTS q',
    'ALTER TABLE g_db.b DROP PARTITIONS IF EXISTS (p3, p4, q)[ FORCE]',
    'ALTER TABLE g_db.b DROP PARTITIONS START ("5") END ("7") EVERY (1)[ FORCE]',
    'ALTER TABLE g_db.c DROP PARTITIONS WHERE p = 1[ FORCE]',
    'ALTER TABLE g_db.b DROP TEMPORARY PARTITIONS (tp3, tp4)[ FORCE]',
    'ALTER TABLE g_db.b DROP ALL TEMPORARY PARTITIONS',
    'RECOVER PARTITION p3 FROM g_db.b',
  ],
};

export const tableClauses: Subject = {
  seconds: 6,
  opening: ['CREATE TABLE g_db.b (<numbers>, w INT) DUPLICATE KEY(p, k) <hashed>', 'INSERT INTO g_db.b <someRows>'],
  statements: [
    // Its two jobs outlast one wait, so no other alter follows at once.
    'ALTER TABLE g_db.b ADD ROLLUP s (k, p, v, w) DUPLICATE KEY(k), q (v, k)',
    'CREATE DATABASE IF NOT EXISTS g_db',
    'CREATE TABLE IF NOT EXISTS g_db.b {(<numbers>) <hashed>|LIKE g_db.a}',
    'CREATE TABLE <another> DISTRIBUTED BY HASH(p) BUCKETS 2 PROPERTIES ("replication_num" = "1") LIKE g_db.b',
    'CREATE TABLE <another> (<numbers>) DISTRIBUTED BY HASH(p, k) PROPERTIES ("fast_schema_evolution" = "false")',
    'CREATE TABLE g_db.c (k BIGINT NOT NULL AUTO_INCREMENT, v INT COMMENT "first") PRIMARY KEY(k) <hashed>',
    'CREATE VIEW IF NOT EXISTS g_db.v (e COMMENT "first") AS SELECT k FROM g_db.b',
    'ALTER TABLE g_db.b ADD COLUMN {y INT AFTER v|z INT TO s|e INT KEY DEFAULT "1" FIRST}',
    'ALTER TABLE g_db.b ADD COLUMN f INT, MODIFY COLUMN w BIGINT',
    'ALTER TABLE g_db.b SET ("bloom_filter_columns" = "k")',
    'ALTER TABLE g_db.b DROP COLUMN w FROM s',
    'ALTER TABLE g_db.b DROP ROLLUP s, q',
    'DROP {TABLE|VIEW|MATERIALIZED VIEW} IF EXISTS g_db.n',
    'DROP DATABASE IF EXISTS g_other',
  ],
};

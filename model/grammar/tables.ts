import type { Subject } from './subject.ts';

export const databases: Subject = {
  opening: ['CREATE DATABASE g_other', 'CREATE TABLE g_other.a <definition>'],
  statements: [
    'CREATE DATABASE <database>',
    'DROP DATABASE g_other[ FORCE]',
    'DROP DATABASE <database>',
    'RECOVER DATABASE <database>',
    'RECOVER DATABASE <database>',
    'ALTER DATABASE {g_other RENAME g_third|g_third RENAME g_other}',
    'ALTER DATABASE <database> SET {REPLICA QUOTA <few>00|DATA QUOTA <few>0G}',
  ],
};

export const tables: Subject = {
  opening: ['CREATE TABLE g_db.b <definition>'],
  statements: [
    'CREATE TABLE <table> <definition>',
    'CREATE TABLE {g_db.c|<table>} LIKE <table>',
    'DROP TABLE <table>[ FORCE]',
    'RECOVER TABLE <table>',
    'ALTER TABLE <table> RENAME {a|b|c}',
    'ALTER TABLE <table> SWAP WITH {a|b|c}',
    'TRUNCATE TABLE <table>',
  ],
  rules: {
    definition: [
      '(<columns>)[ {DUPLICATE|PRIMARY|UNIQUE} KEY(k, d, c)][ COMMENT "first"][ <partitioning>] <hashed>[ PROPERTIES (<firstProperty>)]',
      '(<columns>)[ PRIMARY KEY(k, d, c)] <partitioning> <hashed>[ ORDER BY (c)]',
      '(<columns>)[ <partitioning>] DISTRIBUTED BY RANDOM BUCKETS 1',
    ],
    columns: [
      'k INT NOT NULL, d DATE NOT NULL, c VARCHAR(9) NOT NULL, v INT[, x BIGINT AS v + 1|, x STRUCT<f INT, g INT>|, x DECIMAL(9, 2) DEFAULT "1.5"|, x DATETIME DEFAULT CURRENT_TIMESTAMP|, INDEX i (k) USING BITMAP]',
    ],
    hashed: ['DISTRIBUTED BY HASH(k) BUCKETS 1'],
    partitioning: [
      '<ranges>',
      '<ranges>',
      'PARTITION BY LIST(c) (PARTITION p1 VALUES IN ("a"), PARTITION p2 VALUES IN ("b"))',
      'PARTITION BY date_trunc("day", d)',
      'PARTITION BY (c[, k])',
    ],
    ranges: [
      'PARTITION BY RANGE(d) (PARTITION p1 VALUES LESS THAN ("2024-01-02")[, PARTITION p2 VALUES LESS THAN ("2024-01-03")])',
    ],
    firstProperty: ['<anyProperty>', '"bloom_filter_columns" = "c"', '"compression" = "{ZSTD|ZLIB}"'],
  },
};

export const properties: Subject = {
  opening: ['CREATE TABLE g_db.b <definition>', 'ALTER TABLE g_db.b SET ("unique_constraints" = "k")'],
  statements: [
    'ALTER TABLE <table> SET (<anyProperty>)',
    'ALTER TABLE <table> SET (<laterProperty>)',
    'ALTER TABLE <table> SET (<laterProperty>)',
    'ALTER TABLE <table> SET (<expiry>)',
    'ALTER TABLE <table> COMMENT = <comment>',
    'ALTER TABLE <table> DISTRIBUTED BY HASH(k) DEFAULT BUCKETS <few>',
  ],
  rules: {
    anyProperty: [
      '"replication_num" = "<few>"',
      '"write_quorum" = "{ALL|ONE|MAJORITY}"',
      '"replicated_storage" = <flag>',
      '"colocate_with" = "{g_near|g_far|}"',
      '"enable_load_profile" = <flag>',
    ],
    laterProperty: [
      '"default.replication_num" = "<few>"',
      '"default.storage_medium" = "{SSD|HDD}"',
      '"unique_constraints" = "[k]"',
      '"foreign_key_constraints" = "[(k) REFERENCES g_db.b(k)]"',
      '"bucket_size" = "{0|1073741824}"',
      '"mutable_bucket_num" = "<few>"',
      '"labels.location" = "[*]"',
      '"enable_statistic_collect_on_first_load" = <flag>',
      '"datacache.partition_duration" = "<few> MONTH"',
      '"table_query_timeout" = "<few>00"',
    ],
    expiry: [
      '"storage_cooldown_ttl" = "[1 day]"',
      '"partition_live_number" = "{1|5|-1}"',
      '"partition_ttl" = "{3 MONTH|0 DAY}"',
      '"partition_retention_condition" = "[d >= current_date() - interval 3 month]"',
      '"dynamic_partition.enable" = <flag>, "dynamic_partition.time_unit" = "DAY", "dynamic_partition.end" = "2", "dynamic_partition.prefix" = "q"',
    ],
  },
};

export const partitions: Subject = {
  opening: [
    'CREATE TABLE g_db.b (<columns>) <partitioning> <hashed>',
    'ALTER TABLE g_db.a ADD TEMPORARY PARTITION tp VALUES LESS THAN ("2024-01-02")',
  ],
  statements: [
    'ALTER TABLE <table> ADD PARTITION {p3|<partition>} VALUES {LESS THAN ("2024-01-0{3|5|8}")|IN ("{a|c|d}")}[ ("replication_num" = "1")]',
    'ALTER TABLE <table> ADD PARTITIONS START ("2024-02-01") END ("2024-02-03") EVERY (INTERVAL 1 DAY)',
    'ALTER TABLE <table> DROP PARTITION <partition>[ FORCE]',
    'RECOVER PARTITION <partition> FROM <table>',
    'ALTER TABLE <table> RENAME PARTITION <partition> p<few>',
    'TRUNCATE TABLE <table> PARTITION (<partition>)',
    'ALTER TABLE <table> ADD TEMPORARY PARTITION tp VALUES {LESS THAN ("2024-01-02")|IN ("a")}',
    'ALTER TABLE <table> REPLACE PARTITION (p1) WITH TEMPORARY PARTITION (tp)[ PROPERTIES ("strict_range" = "false", "use_temp_partition_name" = <flag>)]',
    'ALTER TABLE <table> DROP TEMPORARY PARTITION tp',
    'ALTER TABLE <table> MODIFY PARTITION {<partition>|(*)} SET ({"replication_num" = "<few>"|"storage_medium" = "{SSD|HDD}"|"storage_cooldown_ttl" = "1 day"})',
  ],
};

export const columns: Subject = {
  opening: ['CREATE TABLE g_db.b (<columns>) <partitioning> <hashed>'],
  statements: [
    'ALTER TABLE <table> RENAME COLUMN {k|d|d|c|v|e} TO {e|z}',
    'ALTER TABLE <table> MODIFY COLUMN {k|d|v|w} COMMENT <comment>',
  ],
};

/** With shared data they are jobs, which have scenarios of their own. */
export const schemaChanges: Subject = {
  onlyWith: 'backends',
  opening: ['CREATE TABLE g_db.b <definition>'],
  statements: [
    'ALTER TABLE <table> ADD COLUMN {w|y} INT[ DEFAULT "1"]',
    'ALTER TABLE <table> DROP COLUMN {w|y}',
    'ALTER TABLE <table> MODIFY COLUMN x {ADD FIELD h INT|DROP FIELD g}',
  ],
};

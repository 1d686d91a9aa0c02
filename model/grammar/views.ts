import type { Subject } from './subject.ts';

export const views: Subject = {
  opening: ['CREATE VIEW g_db.v AS SELECT k FROM g_db.a'],
  statements: [
    'CREATE[ OR REPLACE] VIEW <view>[ COMMENT <comment>][ SECURITY INVOKER] AS SELECT k[, v] FROM <table>',
    'ALTER VIEW <view> AS SELECT k[, d] FROM <table>',
    'ALTER VIEW <view> SET SECURITY {NONE|INVOKER}',
    'DROP VIEW <view>',
  ],
};

/** None is ever refreshed: the simulated backends could not run its query. */
export const materializedViews: Subject = {
  opening: ['CREATE MATERIALIZED VIEW g_db.m[ PARTITION BY d] <deferred> AS SELECT k, d, v FROM g_db.a'],
  statements: [
    'CREATE MATERIALIZED VIEW {g_db.n|<mv>}[ PARTITION BY d] <deferred>[ PROPERTIES (<mvProperty>)] AS SELECT k, d, sum(v) s FROM <table> GROUP BY k, d',
    'CREATE MATERIALIZED VIEW {g_db.n|<mv>} <deferred>[ PROPERTIES (<mvProperty>)] AS SELECT {k FROM {<table>|g_db.v|g_db.m}|p, k, v FROM d1.t1}',
    'ALTER MATERIALIZED VIEW <mv> SET (<mvProperty>)',
    'ALTER MATERIALIZED VIEW <mv> SET (<mvProperty>)',
    'ALTER MATERIALIZED VIEW <mv> SET (<mvProperty>)',
    'ALTER MATERIALIZED VIEW <mv> SET (<mvProperty>)',
    'ALTER MATERIALIZED VIEW <mv> {RENAME {m|n}|SWAP WITH {m|n}|INACTIVE}',
    'ALTER MATERIALIZED VIEW <mv> REFRESH DEFERRED {MANUAL|ASYNC START ("2030-01-01 00:00:00") EVERY (INTERVAL 1 DAY)}',
    'DROP MATERIALIZED VIEW {g_db.n|<mv>}',
  ],
  rules: {
    deferred: ['<hashed> REFRESH DEFERRED MANUAL'],
    mvProperty: [
      '"mv_rewrite_staleness_second" = "{0|60|3600}"',
      '"{partition_ttl_number|partition_refresh_number|auto_refresh_partitions_limit}" = "<few>"',
      '"partition_ttl" = "<few> MONTH"',
      '"excluded_{trigger|refresh}_tables" = "[g_db.a]"',
      '"resource_group" = "[<group>]"',
      '"{enable_query_rewrite|transparent_mv_rewrite_mode}" = <flag>',
      '"{query_rewrite_consistency|force_external_table_query_rewrite}" = "{LOOSE|CHECKED|DISABLE}"',
      '"partition_refresh_strategy" = "{strict|adaptive}"',
      '"bloom_filter_columns" = "k"',
      '"colocate_with" = "[g_near]"',
      '"labels.location" = "[*]"',
      '"session.insert_timeout" = "<few>0"',
    ],
  },
};

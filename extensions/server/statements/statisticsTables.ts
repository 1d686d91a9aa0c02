import type { Clusters } from '../clusters/clusters.ts';
import { newSession } from '../session/session.ts';
import { parseStatement } from '../sql/index.ts';
import { execute } from './execute.ts';

/** The database in which an FE keeps what it knows of the contents of tables. */
const database = '_statistics_';
const BUCKETS = 10;
const MOST_REPLICAS = 3;

/** The tables that a release makes by itself as soon as it has backends, and their columns. */
const tables: Readonly<Record<string, string>> = {
  table_statistic_v1: 'table_id BIGINT, column_name VARCHAR(65530), db_id BIGINT, row_count BIGINT',
  column_statistics: 'table_id BIGINT, partition_id BIGINT, column_name VARCHAR(65530), db_id BIGINT, row_count BIGINT',
  histogram_statistics: 'table_id BIGINT, column_name VARCHAR(65530), db_id BIGINT, buckets VARCHAR(65530)',
  external_column_statistics: 'table_uuid VARCHAR(65530), partition_name VARCHAR(65530), column_name VARCHAR(65530)',
};

/** Makes the tables that every running cluster has, in the one that clients find. */
export function addStatisticsTables(clusters: Clusters): void {
  const { backends } = clusters.main.state;
  const replicas = Math.max(1, Math.min(MOST_REPLICAS, backends.length));
  run(clusters, `CREATE DATABASE ${database}`);
  for (const [name, columns] of Object.entries(tables)) {
    const [key = ''] = columns.split(' ');
    run(
      clusters,
      `CREATE TABLE ${database}.${name} (${columns}) DUPLICATE KEY(${key}) DISTRIBUTED BY HASH(${key}) BUCKETS ${BUCKETS} ` +
        `PROPERTIES ("replication_num" = "${replicas}")`,
    );
  }
}

function run(clusters: Clusters, sql: string): void {
  const parsed = parseStatement(sql, []);
  if (!parsed.ok) throw new RangeError(`no statement: ${sql}`);
  execute(newSession(clusters, new Map(), 0, 'root'), parsed.statement);
}

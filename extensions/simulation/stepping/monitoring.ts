import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { quoted } from '../../../adapters/starrocks/statements/quoting.ts';
import { isSystemDatabase } from '../../../adapters/starrocks/views/systemDatabases.ts';
import type { Monitor } from '../../../model/commands/inspected.ts';
import type { Outcome } from '../../../model/scenario.ts';
import type { Simulation } from './simulation.ts';

const ofCluster = [
  ...['BACKENDS', 'COMPUTE NODES', 'FRONTENDS', 'BROKER', 'BACKEND BLACKLIST', 'WAREHOUSES', 'STORAGE VOLUMES'],
  ...['CATALOGS', 'RESOURCES', 'REPOSITORIES', 'PLUGINS', 'DICTIONARY', 'GLOBAL FUNCTIONS', 'SQLBLACKLIST'],
  ...['USERS', 'ROLES', 'GRANTS', 'ALL AUTHENTICATION', 'PROPERTY', 'RESOURCE GROUPS ALL', 'USAGE RESOURCE GROUPS'],
  ...['FULL PROCESSLIST', 'RUNNING QUERIES', 'PROFILELIST', 'ANALYZE JOB', 'ANALYZE STATUS', 'STATS META'],
  ...['HISTOGRAM META', 'GLOBAL VARIABLES LIKE "query_timeout"'],
].map((what) => `SHOW ${what}`);

const ofDatabase = [
  ...['FULL TABLES', 'TABLE STATUS', 'TEMPORARY TABLES', 'DYNAMIC PARTITION TABLES', 'MATERIALIZED VIEWS'],
  ...['ALTER TABLE COLUMN', 'ALTER TABLE ROLLUP', 'ALTER TABLE OPTIMIZE', 'FULL FUNCTIONS', 'FILE'],
  ...['LOAD', 'ALL ROUTINE LOAD', 'ALL STREAM LOAD', 'PIPES', 'DELETE', 'EXPORT', 'BACKUP', 'RESTORE'],
].map((what) => `SHOW ${what} FROM`);

const ofTable = [
  ...['SHOW CREATE TABLE', 'DESCRIBE', 'SHOW FULL COLUMNS FROM', 'SHOW INDEX FROM', 'SHOW DATA FROM'],
  ...['SHOW DATA DISTRIBUTION FROM', 'SHOW PARTITIONS FROM', 'SHOW TEMPORARY PARTITIONS FROM', 'SHOW TABLET FROM'],
  ...['ADMIN SHOW REPLICA STATUS FROM', 'ADMIN SHOW REPLICA DISTRIBUTION FROM'],
];

type Asked = Pick<Wire, 'ask'>;

/** The parts of a JVM that monitoring needs. */
export interface Monitored {
  readonly simulation: Pick<Simulation, 'order'> & Partial<Pick<Simulation, 'notices'>>;
  readonly readingWire: Asked;
}

/** Makes the calls of a group. A release refuses those that it lacks, and no answer is kept: many hold real times and ports. */
export async function monitor({ group }: Monitor, jvm: Monitored): Promise<Outcome> {
  const answered = await answeredIn(group, jvm);
  return answered.length > 0 ? { kind: 'done' } : { kind: 'refused', message: 'no call of the group was answered' };
}

/** Makes those calls, and names the ones that were answered. */
export async function answeredIn(group: Monitor['group'], jvm: Monitored): Promise<readonly string[]> {
  const { simulation, readingWire: wire } = jvm;
  if (group === 'proc' || group === 'metrics' || group === 'services') {
    // To list the tables would sit out a pause that holds their lock.
    const places =
      group === 'services' && simulation.notices?.blocksViews !== true
        ? (await tablesOn(wire)).map((path) => path.join('\t'))
        : [];
    return (await simulation.order('monitor', [group, ...places].join('\n'))).match(/.+/g) ?? [];
  }
  const answered: string[] = [];
  for (const sql of await statementsOf[group](wire))
    if ((await wire.ask(sql, 'any')).kind !== 'error') answered.push(sql);
  return answered;
}

const statementsOf = {
  cluster: async () => [...ofCluster, 'ADMIN SHOW FRONTEND CONFIG LIKE "run_mode"'],
  databases: async (wire: Asked) =>
    (await databasesOn(wire)).flatMap((name) => about(['SHOW CREATE DATABASE', ...ofDatabase], [name])),
  tables: async (wire: Asked) => (await tablesOn(wire)).flatMap((path) => about(ofTable, path)),
};

function about(beginnings: readonly string[], path: readonly string[]): readonly string[] {
  return beginnings.map((beginning) => `${beginning} ${path.map((name) => quoted(name)).join('.')}`);
}

async function databasesOn(wire: Asked): Promise<readonly string[]> {
  return (await namesBy(wire, 'SHOW DATABASES')).filter((name) => !isSystemDatabase(name));
}

async function tablesOn(wire: Asked): Promise<readonly (readonly string[])[]> {
  const paths: string[][] = [];
  for (const database of await databasesOn(wire))
    for (const table of await namesBy(wire, `SHOW TABLES FROM ${quoted(database)}`)) paths.push([database, table]);
  return paths;
}

async function namesBy(wire: Asked, sql: string): Promise<readonly string[]> {
  const answer = await wire.ask(sql);
  return answer.kind === 'rows' ? answer.rows.flatMap(([name]) => name?.match(/^[\w-]+$/) ?? []) : [];
}

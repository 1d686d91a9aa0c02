import { tabletsOfTable } from '../../../model/operations/lookup.ts';
import type { Backend, Table } from '../../../model/replication/state.ts';
import type { Command, Medium } from '../../../model/scenario.ts';
import { forgetDropped } from '../clusters/cluster.ts';
import { defineTable, type TableDefinition } from '../data/definition.ts';
import { propertyOf, wholeNumber } from '../data/literals.ts';
import type { Reply } from '../protocol/index.ts';
import { analyzing, ok, refusal } from '../replies/index.ts';
import { carryOut, type Session } from '../session/session.ts';
import { databaseNamed, findTable, tableNamed } from '../session/tables.ts';
import type { CreateTable, Property, StatementOf } from '../sql/index.ts';
import { replicationRefusal } from './alterTable.ts';
import { keepDropped } from './recycleBin.ts';
import { isToBeCreated } from './tables.ts';

/** Most tablets of one cluster; what is beyond would only exhaust memory. */
export const maxTablets = 100_000;

/** Properties of CREATE TABLE that say nothing about replicas; they are taken and have no effect here. */
const ignoredProperties: ReadonlySet<string> = new Set([
  'bucket_size',
  'compression',
  'enable_persistent_index',
  'fast_schema_evolution',
  'in_memory',
  'replicated_storage',
  'storage_format',
]);

/** CREATE TABLE on backends. */
export function createTable(session: Session, statement: CreateTable): Reply {
  if (!isToBeCreated(session, statement)) return ok;
  const { cluster } = session;
  const definition = defineTable(statement);
  const table = `${databaseNamed(session, statement.table.database)}.${statement.table.table}`;
  const { state: before } = cluster;
  carryOut(session, commandOf(session, table, statement, definition), createRefusal);
  const created = cluster.state.tables.at(-1);
  if (created === undefined) return ok;
  const absent = absentHolder(session, created);
  if (absent !== undefined) {
    cluster.state = before;
    throw refusal(`fail to create tablet: backend ${absent.id} (${absent.host}) does not answer`);
  }
  cluster.definitions.set(created.id, definition);
  return ok;
}

/** A release waits for every new replica, also on a backend that it still takes for alive. */
function absentHolder({ cluster: { state }, clusters }: Session, table: Table): Backend | undefined {
  if (clusters.clock === undefined || state.profile.heartbeatRetryTimes === 0) return undefined;
  const replicas = tabletsOfTable(state, table).flatMap((tablet) => tablet.replicas);
  return state.backends.find(({ id, running }) => !running && replicas.some(({ backendId }) => backendId === id));
}

/** DROP TABLE on backends. Without FORCE the table can be recovered. */
export function dropTable(session: Session, { table: name, ifExists, force }: StatementOf<'dropTable'>): Reply {
  if (ifExists && findTable(session, name) === undefined) return ok;
  const known = tableNamed(session, name);
  if (!force) keepDropped(session.cluster, known);
  carryOut(session, { do: 'dropTable', table: known.qualified });
  forgetDropped(session.cluster);
  return ok;
}

function commandOf(session: Session, table: string, statement: CreateTable, definition: TableDefinition): Command {
  const { properties } = statement;
  const unknown = properties.find(({ key }) => !isTableProperty(key));
  if (unknown !== undefined) throw analyzing(`Unknown properties: {${unknown.key}=${unknown.value}}`);
  const writeQuorum = propertyOf(properties, 'write_quorum');
  const names = definition.ranges.map((range) => range.name);
  const partitions = definition.partitionColumn === undefined ? [statement.table.table] : names;
  const medium = mediumOf(properties);
  return {
    do: 'createTable',
    table,
    replicationNum: replicationNumOf(session, properties),
    partitions,
    buckets: bucketsOf(session, statement, partitions.length),
    ...(writeQuorum === undefined ? {} : { writeQuorum }),
    ...(medium === undefined ? {} : { medium }),
  };
}

function isTableProperty(key: string): boolean {
  const name = key.toLowerCase();
  return ['replication_num', 'write_quorum', 'storage_medium'].includes(name) || ignoredProperties.has(name);
}

function replicationNumOf(session: Session, properties: readonly Property[]): number {
  const text = propertyOf(properties, 'replication_num');
  return text === undefined
    ? session.cluster.state.config.defaultReplicationNum
    : wholeNumber(text.trim(), 'replication_num');
}

/** Without BUCKETS a table gets one for each backend. */
function bucketsOf(session: Session, { distribution }: CreateTable, partitions: number): number {
  const { state } = session.cluster;
  const buckets = distribution?.buckets ?? Math.max(1, state.backends.length);
  if (buckets < 1) throw analyzing('Number of hash buckets should be larger than zero');
  const living = state.tables.reduce((sum, table) => sum + tabletsOfTable(state, table).length, 0);
  if (living + buckets * partitions > maxTablets) {
    throw analyzing(`This server keeps at most ${maxTablets} tablets in a cluster; use fewer buckets or drop tables`);
  }
  return buckets;
}

function createRefusal(message: string) {
  return message.startsWith('unknown write quorum') ? refusal(message) : replicationRefusal(message);
}

function mediumOf(properties: readonly Property[]): Medium | undefined {
  const text = propertyOf(properties, 'storage_medium');
  const medium = text?.trim().toUpperCase();
  if (medium === undefined || medium === 'HDD' || medium === 'SSD') return medium;
  throw analyzing(`Invalid storage medium: ${text}`);
}

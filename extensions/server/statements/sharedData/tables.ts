import type { Table } from '../../../../model/snapshot/state.ts';
import type { SharedCluster } from '../../clusters/sharedData.ts';
import { defineTable, type KnownTable, type TableDefinition } from '../../data/definition.ts';
import { propertyOf } from '../../data/literals.ts';
import { rowsOf } from '../../data/placement.ts';
import type { Row } from '../../data/rows.ts';
import type { Reply } from '../../protocol/index.ts';
import { analyzing, ok, refusal } from '../../replies/index.ts';
import { carryOut, type Session } from '../../session/session.ts';
import { catalogOf, databaseMeant, databaseNamed, tableAmong } from '../../session/tables.ts';
import type { CreateTable, Insert, Select, SelectFrom, StatementOf } from '../../sql/index.ts';
import { systemTable } from '../../systemTables/index.ts';
import type { Source } from '../join.ts';
import { fromOf, selectFrom } from '../select.ts';
import { isToBeCreated } from '../tables.ts';

/** CREATE TABLE: one partition of its own name, on the volume of the property `storage_volume` or the default one. */
export function createTable(session: Session, statement: CreateTable, shared: SharedCluster): Reply {
  if (!isToBeCreated(session, statement)) return ok;
  if (statement.partitionBy !== null) {
    throw analyzing('On shared data this server keeps tables of one partition; leave out PARTITION BY');
  }
  // What cannot be defined must be refused before the model makes it.
  const definition = defineTable(statement);
  const { table: name } = statement.table;
  const database = databaseNamed(session, statement.table.database);
  const volume = propertyOf(statement.properties, 'storage_volume');
  const object = { kind: 'table' as const, name, database, ...(volume === undefined ? {} : { volume }) };
  carryOut(session, { do: 'createObject', object });
  const created = shared.state.meta.tables.find((table) => table.database === database && table.name === name);
  if (created !== undefined) session.cluster.definitions.set(created.id, definition);
  return ok;
}

/** DROP TABLE: into the recycle bin. */
export function dropTable(session: Session, statement: StatementOf<'dropTable'>, shared: SharedCluster): Reply {
  const { table: name, ifExists, force } = statement;
  const database = databaseMeant(session, name.database);
  const isThere = catalogOf(session.cluster).tables.some(
    (table) => table.database === database && table.name === name.table,
  );
  if (ifExists && !isThere) return ok;
  const { table } = tableAmong(session, shared.state.meta.tables, name);
  if (force) throw refusal('On shared data this server keeps dropped tables in the recycle bin; leave out FORCE');
  carryOut(session, { do: 'dropObject', object: { kind: 'table', name: table.name, database } });
  return ok;
}

/** RECOVER TABLE. */
export function recoverTable(session: Session, { table }: StatementOf<'recoverTable'>): Reply {
  carryOut(session, { do: 'recoverTable', table: table.table });
  return ok;
}

/** INSERT: a whole load, whose label is its name. */
export function insert(session: Session, statement: Insert, shared: SharedCluster): Reply {
  const { table, definition } = tableAmong(session, shared.state.meta.tables, statement.table);
  const rows = rowsOf(statement, definition);
  const load = statement.label ?? `insert_${shared.unnamedLoads + 1}`;
  const outcome = carryOut(session, { do: 'writeTable', load, table: table.name });
  if (statement.label === null) shared.unnamedLoads += 1;
  shared.rows.set(load, rows);
  if (outcome.kind === 'indefinite') return { kind: 'error', errno: 1105, sqlState: 'HY000', message: outcome.message };
  const status = outcome.kind === 'loaded' ? outcome.status : 'VISIBLE';
  return { kind: 'ok', affectedRows: rows.length, info: `{'label':'${load}', 'status':'${status}'}` };
}

/** SELECT: the rows of the loads that the model finds visible. */
export function select(session: Session, statement: Select, shared: SharedCluster): Reply {
  return selectFrom(
    session,
    statement,
    fromOf(session, statement, (from) => readFrom(session, shared, from)),
  );
}

function readFrom(session: Session, shared: SharedCluster, from: SelectFrom): Source {
  const system = systemTable(session, from.table);
  if (system !== undefined) return system;
  if (from.partitions !== null || from.tablets.length + from.replicas.length > 0) {
    throw analyzing('On shared data this server reads whole tables; leave out PARTITION, TABLET and REPLICA');
  }
  const known = tableAmong(session, shared.state.meta.tables, from.table);
  return { definition: known.definition, rows: visibleRows(session, shared, known) };
}

function visibleRows(session: Session, shared: SharedCluster, { table, definition }: KnownTable<Table>): Row[] {
  const read = carryOut(session, { do: 'readTable', table: table.name });
  const loads = read.kind === 'answered' ? read.contents.flatMap((content) => content.loads) : [];
  return loads.flatMap((load) => shared.rows.get(load) ?? [rowOfContinuousLoad(definition, load)]);
}

/** Nobody gave the row that a continuous load has written, so that the load itself stands in it. */
function rowOfContinuousLoad({ columns }: TableDefinition, load: string): Row {
  return columns.map(({ type }) => (type.kind === 'text' ? load : type.kind === 'integer' ? '0' : null));
}

import type { TableClause } from '../../../model/operations/lookup.ts';
import type { Cluster } from '../clusters/cluster.ts';
import type { KnownTable } from '../data/definition.ts';
import { analyzing } from '../replies/index.ts';
import type { Partitions, TableName } from '../sql/index.ts';
import type { Session } from './session.ts';

/** Something that lies in a database. */
interface InDatabase {
  readonly database: string;
  readonly name: string;
}

interface CreatedTable extends InDatabase {
  readonly id: number;
}

/** What a cluster of either kind holds by name. */
interface Catalog {
  readonly databases: readonly { readonly name: string }[];
  readonly tables: readonly InDatabase[];
  readonly views: readonly InDatabase[];
}

/** What a cluster holds by name, whether it keeps its data on backends or in an object store. */
export function catalogOf({ state, shared }: Cluster): Catalog {
  return shared?.state.meta ?? { databases: state.databases, tables: state.tables, views: [] };
}

/** Databases of the server itself, which everybody can read and nobody can change. */
export const systemDatabases: readonly string[] = ['information_schema', 'sys'];

/** Whether there is a database of that name that somebody has created. */
export function hasDatabase(cluster: Cluster, name: string): boolean {
  return catalogOf(cluster).databases.some((database) => database.name === name);
}

/** The database that a statement means: the one that it names, or the current one. Whether it exists is another question. */
export function databaseMeant({ database }: Session, named: string | null): string {
  const meant = named ?? database;
  if (meant === undefined) throw analyzing('No database selected', 'noDatabase');
  return meant;
}

/** The same; throws when there is no such database. Those of the server itself are found in small and capital letters. */
export function databaseNamed(session: Session, named: string | null): string {
  const name = databaseMeant(session, named);
  const own = systemDatabases.find((database) => database === name.toLowerCase());
  if (own !== undefined) return own;
  if (!hasDatabase(session.cluster, name)) throw analyzing(`Unknown database '${name}'`, 'unknownDatabase');
  return name;
}

/** A statement's table and partitions as the model looks them up; throws when no database is meant. */
export function clauseOf(session: Session, name: TableName, partitions: Partitions | null): TableClause {
  const { temporary, names } = partitions ?? { temporary: false, names: undefined };
  return { database: databaseMeant(session, name.database), table: name.table, partitions: names, temporary };
}

/** The table of that name on backends, or undefined; throws when there is no such database. */
export function findTable(session: Session, name: TableName): KnownTable | undefined {
  return findAmong(session, session.cluster.state.tables, name);
}

/** The table of that name on backends. */
export function tableNamed(session: Session, name: TableName): KnownTable {
  return tableAmong(session, session.cluster.state.tables, name);
}

/** The table of that name among those of a cluster; throws that it is unknown, or its database. */
export function tableAmong<T extends CreatedTable>(
  session: Session,
  tables: readonly T[],
  name: TableName,
): KnownTable<T> {
  const known = findAmong(session, tables, name);
  if (known === undefined) throw analyzing(`Unknown table '${name.table}'`, 'unknownTable');
  return known;
}

function findAmong<T extends CreatedTable>(
  session: Session,
  tables: readonly T[],
  name: TableName,
): KnownTable<T> | undefined {
  const database = databaseNamed(session, name.database);
  const table = tables.find((candidate) => candidate.database === database && candidate.name === name.table);
  const definition = table === undefined ? undefined : session.cluster.definitions.get(table.id);
  if (table === undefined || definition === undefined) return undefined;
  return { table, definition, qualified: `${database}.${table.name}` };
}

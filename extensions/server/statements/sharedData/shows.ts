import type { SharedCluster } from '../../clusters/sharedData.ts';
import type { Cell, Reply } from '../../protocol/index.ts';
import { nameList, refusal, textRows } from '../../replies/index.ts';
import type { Session } from '../../session/session.ts';
import { databaseNamed, tableAmong } from '../../session/tables.ts';
import type { StatementOf } from '../../sql/index.ts';
import { databaseOfTable } from './objects.ts';

const userText = (name: string): string => `'${name}'@'%'`;

/** SHOW CATALOGS; the internal one is always there. */
export function showCatalogs(_session: Session, _statement: unknown, { state }: SharedCluster): Reply {
  const internal = ['default_catalog', 'Internal', 'An internal catalog contains this cluster self-managed tables.'];
  const external = [...state.meta.catalogs].sort().map((name) => [name, 'Hive', null]);
  return textRows(['Catalog', 'Type', 'Comment'], [internal, ...external]);
}

/** SHOW USERS; `root` is always there. */
export function showUsers(_session: Session, _statement: unknown, { state }: SharedCluster): Reply {
  return nameList('User', ['root', ...state.meta.users].map(userText));
}

const builtinRoles = ['root', 'db_admin', 'cluster_admin', 'user_admin', 'security_admin', 'public'];

/** SHOW ROLES. */
export function showRoles(_session: Session, _statement: unknown, { state }: SharedCluster): Reply {
  const builtin = builtinRoles.map((name): Cell[] => [name, 'true', `built-in ${name} role`]);
  const own = [...state.meta.roles].sort().map((name): Cell[] => [name, 'false', '']);
  return textRows(['Name', 'Builtin', 'Comment'], [...builtin, ...own]);
}

/** SHOW GRANTS, of the user who asks when none is named. */
export function showGrants(session: Session, statement: StatementOf<'showGrants'>, { state }: SharedCluster): Reply {
  const { meta } = state;
  const user = statement.user ?? session.user;
  if (user !== 'root' && !meta.users.includes(user)) throw refusal(`cannot find user ${userText(user)}`);
  const rows = meta.grants
    .filter((grant) => grant.user === user)
    .map(({ table }): Cell[] => {
      const where = `${databaseOfTable(meta, table)}.${table}`;
      return [userText(user), 'default_catalog', `GRANT SELECT ON TABLE ${where} TO USER ${userText(user)}`];
    });
  return textRows(['UserIdentity', 'Catalog', 'Grants'], rows);
}

/** SHOW FUNCTIONS. */
export function showFunctions(
  session: Session,
  statement: StatementOf<'showFunctions'>,
  { state }: SharedCluster,
): Reply {
  const database = databaseNamed(session, statement.database);
  const rows = state.meta.functions
    .filter((each) => each.database === database)
    .map(({ name }): Cell[] => [`${name}(int)`, 'INT', 'Scalar', 'NULL']);
  return textRows(['Signature', 'Return Type', 'Function Type', 'Properties'], rows);
}

/** SHOW ROUTINE LOAD: the jobs into tables of a database, or of all. */
export function showRoutineLoads(
  _session: Session,
  { database }: StatementOf<'showRoutineLoads'>,
  { state }: SharedCluster,
): Reply {
  const rows = state.meta.loadJobs.flatMap(({ name, table }): Cell[][] => {
    const home = databaseOfTable(state.meta, table);
    return database === null || database === home ? [[name, home, table, 'RUNNING', 'KAFKA']] : [];
  });
  return textRows(['Name', 'DbName', 'TableName', 'State', 'DataSourceType'], rows);
}

/** SHOW RESOURCE GROUPS ALL. */
export function showResourceGroups(_session: Session, _statement: unknown, { state }: SharedCluster): Reply {
  const names = [...state.meta.resourceGroups].sort();
  const rows = names.map((name, nth): Cell[] => [name, String(nth + 1), '1', '10.0%', '']);
  return textRows(['name', 'id', 'cpu_weight', 'mem_limit', 'classifiers'], rows);
}

/** SHOW CATALOG RECYCLE BIN. */
export function showRecycleBin(_session: Session, _statement: unknown, { state }: SharedCluster): Reply {
  const rows = state.meta.recycled.map(({ table }): Cell[] => ['Table', table.name, table.database, String(table.id)]);
  return textRows(['Type', 'Name', 'DbName', 'TableId'], rows);
}

/** SHOW PARTITIONS: every table has one partition of its own name. */
export function showPartitions(
  session: Session,
  statement: StatementOf<'showPartitions'>,
  { state }: SharedCluster,
): Reply {
  const { table } = tableAmong(session, state.meta.tables, statement.table);
  const { id, name, visibleVersion, path } = table;
  const columns = ['PartitionId', 'PartitionName', 'VisibleVersion', 'State', 'StoragePath'];
  return textRows(columns, [[String(id), name, String(visibleVersion), 'NORMAL', path]]);
}

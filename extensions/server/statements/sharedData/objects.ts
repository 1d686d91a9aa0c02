import { SCENARIO_DATABASE } from '../../../../model/replication/names.ts';
import type { ClusterObject, ClusterObjectKind } from '../../../../model/snapshot/commands.ts';
import type { InDatabase, Meta } from '../../../../model/snapshot/state.ts';
import type { SharedCluster } from '../../clusters/sharedData.ts';
import { isPlainName } from '../../data/literals.ts';
import type { Reply } from '../../protocol/index.ts';
import { analyzing, ok } from '../../replies/index.ts';
import { carryOut, type Session } from '../../session/session.ts';
import { databaseMeant, tableAmong } from '../../session/tables.ts';
import type { NamedObject, StatementOf } from '../../sql/index.ts';

/** CREATE of a catalog, view, function, user, role, resource group or routine load. */
export function createNamed(session: Session, statement: StatementOf<'createNamed'>, { state }: SharedCluster): Reply {
  const object = objectOf(session, statement.object, statement.table);
  if (!isPlainName(object.name)) throw analyzing(`Incorrect name '${object.name}'`);
  if (!statement.ifNotExists || !hasObject(state.meta, object)) carryOut(session, { do: 'createObject', object });
  return ok;
}

/** DROP of the same. */
export function dropNamed(session: Session, statement: StatementOf<'dropNamed'>, { state }: SharedCluster): Reply {
  const object = objectOf(session, statement.object, tableOfLoad(state.meta, statement.object));
  if (!statement.ifExists || hasObject(state.meta, object)) carryOut(session, { do: 'dropObject', object });
  return ok;
}

/** GRANT and REVOKE; the model knows tables by their names alone. */
export function changePrivilege(
  session: Session,
  { kind, table: name, user }: StatementOf<'grantSelect' | 'revokeSelect'>,
  { state }: SharedCluster,
): Reply {
  const { table } = tableAmong(session, state.meta.tables, name);
  const object: ClusterObject = { kind: 'grant', user, table: table.name };
  carryOut(session, { do: kind === 'grantSelect' ? 'createObject' : 'dropObject', object });
  return ok;
}

type PlainKind = Exclude<ClusterObjectKind, 'grant'>;
type Plain = Extract<ClusterObject, { readonly kind: PlainKind }>;

function objectOf(session: Session, object: NamedObject, table: string | null): Plain {
  switch (object.kind) {
    case 'view':
    case 'function':
      return { kind: object.kind, name: object.name.table, database: databaseMeant(session, object.name.database) };
    case 'loadJob':
      return { kind: 'loadJob', name: object.name.table, table: table ?? '' };
    default:
      return { kind: object.kind, name: object.name };
  }
}

function tableOfLoad({ loadJobs }: Meta, object: NamedObject): string | null {
  if (object.kind !== 'loadJob') return null;
  return loadJobs.find(({ name }) => name === object.name.table)?.table ?? null;
}

function hasObject(meta: Meta, object: Plain): boolean {
  const isNamed = ({ name }: { readonly name: string }): boolean => name === object.name;
  const isThere = (other: InDatabase): boolean =>
    isNamed(other) && 'database' in object && other.database === object.database;
  switch (object.kind) {
    case 'catalog':
      return meta.catalogs.includes(object.name);
    case 'user':
      return meta.users.includes(object.name);
    case 'role':
      return meta.roles.includes(object.name);
    case 'resourceGroup':
      return meta.resourceGroups.includes(object.name);
    case 'database':
      return meta.databases.some(isNamed);
    case 'table':
      return meta.tables.some(isThere);
    case 'view':
      return meta.views.some(isThere);
    case 'function':
      return meta.functions.some(isThere);
    case 'loadJob':
      return meta.loadJobs.some(isNamed);
  }
}

/** The database of a table that only has a name. */
export function databaseOfTable({ tables }: Meta, table: string): string {
  return tables.find(({ name }) => name === table)?.database ?? SCENARIO_DATABASE;
}

import { replicaDistribution } from '../../../model/operations/distribution.ts';
import { tabletOfId } from '../../../model/operations/lookup.ts';
import { replicaStatus, unusableStatusFilter } from '../../../model/operations/replicaStatus.ts';
import { homeOf } from '../../../model/replication/facts.ts';
import type { StatusFilter } from '../../../model/scenario.ts';
import type { Reply } from '../protocol/index.ts';
import { analyzing, ok } from '../replies/index.ts';
import { carryOut, type Session } from '../session/session.ts';
import { clauseOf } from '../session/tables.ts';
import type { Expr, Property, StatementOf } from '../sql/index.ts';
import { refusalOf, reply } from './answers.ts';

/** ADMIN SHOW REPLICA STATUS (R17; statements.md#admin-show-replica-status). */
export function showReplicaStatus(session: Session, statement: StatementOf<'adminShowReplicaStatus'>): Reply {
  const { table, partitions, where } = statement;
  const status = where === null ? undefined : statusFilter(where);
  const request = { ...clauseOf(session, table, partitions), status };
  return reply(session.cluster, (shown) => replicaStatus(shown, request), where?.span);
}

/** ADMIN SHOW REPLICA DISTRIBUTION (R19; statements.md#admin-show-replica-distribution). */
export function showReplicaDistribution(
  session: Session,
  { table, partitions }: StatementOf<'adminShowReplicaDistribution'>,
): Reply {
  const clause = clauseOf(session, table, partitions);
  return reply(session.cluster, (shown) => replicaDistribution(shown, clause));
}

/** ADMIN SET REPLICA STATUS; ids that name nothing are no error (statements.md#admin-set-replica-status). */
export function setReplicaStatus(session: Session, { properties }: StatementOf<'adminSetReplicaStatus'>): Reply {
  const { tabletId, backendId, status } = replicaProperties(properties);
  const { state } = session.cluster;
  const tablet = tabletOfId(state, Number(tabletId));
  const home = tablet === undefined ? undefined : homeOf(state, tablet);
  const backend = state.backends.find((candidate) => String(candidate.id) === backendId);
  if (tablet === undefined || home === undefined || backend === undefined) return ok;
  const { table, partition } = home;
  const place = { table: `${table.database}.${table.name}`, partition: partition.name, bucket: tablet.bucket };
  carryOut(session, { do: 'setReplicaStatus', ...place, backend: backend.name, status });
  return ok;
}

/** `status = 'X'` or `status != 'X'`; which texts X may be the model knows (statements.md#admin-show-replica-status). */
function statusFilter(where: Expr): StatusFilter {
  if (where.kind !== 'comparison' || where.left.kind !== 'column' || where.right.kind !== 'literal') {
    throw refusalOf(unusableStatusFilter(), where.span);
  }
  const { operator, left, right } = where;
  const isEquation = left.name.toLowerCase() === 'status' && (operator === '=' || operator === '!=');
  if (!isEquation || right.literal.type !== 'string') throw refusalOf(unusableStatusFilter(), where.span);
  return { operator, value: right.literal.value };
}

interface ReplicaProperties {
  readonly tabletId: string;
  readonly backendId: string;
  readonly status: string;
}

function replicaProperties(properties: readonly Property[]): ReplicaProperties {
  const given: { tabletId?: string; backendId?: string; status?: string } = {};
  for (const property of properties) Object.assign(given, replicaProperty(property));
  const { tabletId, backendId, status } = given;
  if (
    tabletId === undefined ||
    backendId === undefined ||
    status === undefined ||
    tabletId === '-1' ||
    backendId === '-1'
  ) {
    throw analyzing("Missing necessary properties 'TABLET_ID, BACKEND_ID and STATUS'", undefined, lastSpan(properties));
  }
  return { tabletId, backendId, status };
}

function replicaProperty(property: Property): Partial<ReplicaProperties> {
  const { key, value } = property;
  switch (key.toLowerCase()) {
    case 'tablet_id':
      // StarRocks says "table id" here, too.
      if (!isId(value)) throw analyzing(`Invalid table id format '${value}'`, undefined, spanOf(property));
      return { tabletId: value };
    case 'backend_id':
      if (!isId(value)) throw analyzing(`Invalid backend id format '${value}'`, undefined, spanOf(property));
      return { backendId: value };
    case 'status':
      if (/^(bad|ok)$/i.test(value)) return { status: value };
      throw analyzing(`Invalid replica status value '${value}'`, undefined, spanOf(property));
    default:
      throw analyzing(`Unsupported properties '${key}'`, undefined, spanOf(property));
  }
}

function isId(text: string): boolean {
  return /^-?\d{1,19}$/.test(text);
}

function spanOf({ keyAt, valueAt }: Property) {
  return { from: keyAt, to: valueAt };
}

function lastSpan(properties: readonly Property[]) {
  const last = properties.at(-1);
  return last === undefined ? undefined : spanOf(last);
}

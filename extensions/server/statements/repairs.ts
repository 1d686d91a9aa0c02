import type { Reply } from '../protocol/index.ts';
import { analyzing, ok, refusal, type Wording } from '../replies/index.ts';
import { carryOut, type Session } from '../session/session.ts';
import { clauseOf, hasDatabase } from '../session/tables.ts';
import type { Property, StatementOf } from '../sql/index.ts';

type RepairStatement = StatementOf<'adminRepairTable' | 'adminCancelRepairTable'>;

/** ADMIN REPAIR TABLE and ADMIN CANCEL REPAIR TABLE (R21, R22; statements.md#admin-repair-table). */
export function changeHints(session: Session, statement: RepairStatement): Reply {
  const { database, table, partitions, temporary } = clauseOf(session, statement.table, statement.partitions);
  const words = wordsOf(statement.kind);
  const { state } = session.cluster;
  if (!hasDatabase(session.cluster, database)) throw words.database(database);
  if (!state.tables.some((known) => known.name === table && known.database === database)) throw words.table(table);
  if (temporary === true) throw refusal('Unsupported operation on temp partitions');
  for (const property of statement.properties) checkProperty(property);
  carryOut(session, {
    do: statement.kind === 'adminRepairTable' ? 'repairTable' : 'cancelRepair',
    table: `${database}.${table}`,
    ...(partitions === undefined ? {} : { partitions }),
  });
  return ok;
}

/** What is said of a name that is unknown. */
interface Words {
  readonly database: Wording;
  readonly table: Wording;
}

/** The words differ between the two statements, as in the release (statements.md#admin-repair-table). */
function wordsOf(kind: RepairStatement['kind']): Words {
  if (kind === 'adminRepairTable') {
    return {
      database: (name) => refusal(`Unknown database '${name}'`, 'unknownDatabase'),
      table: (name) => refusal(`Unknown table '${name}'`, 'unknownTable'),
    };
  }
  return {
    database: (name) => refusal(`Database ${name} does not exist`),
    table: (name) => refusal(`Table ${name} does not exist`),
  };
}

/** Properties are about tables of another kind of cluster (statements.md#admin-repair-table). */
function checkProperty({ key, value }: Property): void {
  const name = key.toLowerCase();
  if (name === 'dry_run' && value.toLowerCase() === 'true') {
    throw refusal('Dry run is only supported for cloud-native tables');
  }
  const known = ['dry_run', 'enforce_consistent_version', 'allow_empty_tablet_recovery'];
  if (!known.includes(name)) throw analyzing(`Unknown property {${key}=${value}}`);
}

/** ADMIN CHECK TABLET: replicas of a simulated tablet never differ at the same version, so that the check finds nothing. */
export function checkTablets(_session: Session, { properties }: StatementOf<'adminCheckTablet'>): Reply {
  for (const { key, value, keyAt, valueAt } of properties) {
    if (key.toLowerCase() !== 'type') throw analyzing(`Unknown property {${key}=${value}}`);
    if (value.toLowerCase() === 'consistency') continue;
    throw analyzing(`Invalid type value '${value}'`, undefined, { from: keyAt, to: valueAt });
  }
  return ok;
}

import { GRAMMAR_PREFIX } from '../../../model/grammar/names.ts';
import { getPartitionsMeta } from '../wire/messages/frontendService.ts';
import type { PlanNode } from '../wire/messages/plans.ts';
import * as Views from '../wire/messages/views.ts';
import { RemoteFailure } from '../wire/thriftCalls.ts';
import type { Life } from './machine.ts';
import type { Row, Value } from './partitioning.ts';
import { NotOffered, Refusal } from './refusal.ts';

type View = Pick<NonNullable<PlanNode['view']>, 'name' | 'user'>;
type Caller = Pick<Life, 'call'>;
type ViewCells = Readonly<Record<string, Value | boolean | undefined>>;

/** The frontend has a backend read a view, and the backend asks the frontend (exec/schema_scanner). */
export async function viewRows(view: View, life: Caller): Promise<readonly Row[]> {
  const { rows = [] } = await ask(view, life).catch((error: unknown) => {
    // A real backend fails the query too, as after a restore from a damaged snapshot.
    throw error instanceof RemoteFailure ? new Refusal(error.message) : error;
  });
  return rows.map((row) => Object.fromEntries(Object.entries(row).map(asCell)));
}

function ask({ name, user }: View, life: Caller): Promise<{ readonly rows?: readonly ViewCells[] | undefined }> {
  switch (name) {
    case 'partitions_meta':
      return partitions(user, life);
    case 'tables':
      return life.call(Views.getTablesInfo, { rights: { user } });
    case 'tables_config':
      return tableConfigs(user, life);
    case 'cluster_snapshots':
      return life.call(Views.getSnapshots, {});
    case 'cluster_snapshot_jobs':
      return life.call(Views.getSnapshotJobs, {});
    default:
      throw new NotOffered(`the view ${name.slice(0, 64)}`);
  }
}

/**
 * One table whose foreign key has lost its parent makes the frontend fail this whole view. The random statements of the
 * grammar make such tables, and the kit never reads theirs, so it then asks only for the other databases.
 */
async function tableConfigs(user: View['user'], life: Caller): Promise<{ readonly rows: readonly ViewCells[] }> {
  const { rows: tables = [] } = await life.call(Views.getTablesInfo, { rights: { user } });
  const all = [...new Set(tables.map(({ table_schema = '' }) => table_schema))];
  const others = all.filter((name) => !name.startsWith(GRAMMAR_PREFIX));
  const rows: ViewCells[] = [];
  for (const databases of others.length < all.length ? others : [undefined]) {
    const answer = await life.call(Views.getTablesConfig, { rights: { databases, user } });
    rows.push(...(answer.rows ?? []));
  }
  return { rows };
}

async function partitions(user: View['user'], life: Caller): Promise<{ readonly rows: readonly ViewCells[] }> {
  const rows: ViewCells[] = [];
  for (let offset = 0, last = -1; offset > last;) {
    const { partitions: page = [], nextOffset = 0 } = await life.call(getPartitionsMeta, { rights: { user }, offset });
    rows.push(...page);
    [last, offset] = [offset, nextOffset];
  }
  return { rows };
}

function asCell([column, value]: readonly [string, ViewCells[string]]): readonly [string, Value] {
  if (column.endsWith('_time')) return [column, timeText(Number(value))];
  return [column, typeof value === 'boolean' ? Number(value) : (value ?? null)];
}

/** Always in UTC, which is the time zone of the kit's sessions. */
function timeText(seconds: number): Value {
  return seconds > 0 ? new Date(1000 * seconds).toISOString().slice(0, 19).replace('T', ' ') : null;
}

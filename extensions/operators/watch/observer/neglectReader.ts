import { TargetError } from '../../../../adapters/adapter.ts';
import { idsIn } from '../../../../adapters/observing/neglect.ts';
import type { Answer, Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { partitionList, quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { askStatus } from '../../../../adapters/starrocks/views/replicaStatus.ts';
import { createRowReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import { type ReplicaStatusRow, replicaStatusView, type StatisticRow } from '../../../../model/views/replication.ts';

/** So many databases with unhealthy tablets are looked at: one tablet that is never repaired is enough. */
const MOST_DATABASES = 3;
/** Of so many tablets the replicas are looked at each time. */
const MOST_TABLETS = 10;

/** Reads which tablets a release should repair; `again` when a look is repeated because something was wrong. */
export type NeglectReader = (statistic: readonly StatisticRow[], again: boolean) => Promise<readonly string[]>;

/**
 * Reads which tablets are unhealthy and could be repaired: two statements for each database that has some, and two for each tablet that was not
 * there before. Releases never queue one of which no replica is left that could be copied (checker.md#what-is-checked), so that
 * somebody has to look at the replicas before there is anything to complain of.
 */
export function createNeglectReader(wire: Wire): NeglectReader {
  let isRepairable: ReadonlyMap<string, boolean> = new Map();
  return async (statistic, again) => {
    const unhealthy = await readUnhealthy(wire, statistic);
    const suspects = unhealthy.filter((id) => isRepairable.get(id) === true);
    const unknown = unhealthy.filter((id) => !isRepairable.has(id));
    const next = new Map(isRepairable);
    for (const id of [...(again ? suspects : []), ...unknown].slice(0, MOST_TABLETS)) {
      next.set(id, await couldBeRepaired(wire, id));
    }
    isRepairable = new Map([...next].filter(([id]) => unhealthy.includes(id)));
    return unhealthy.filter((id) => isRepairable.get(id) === true);
  };
}

/** A database is left out while one of its tables is altered, and when it is gone by now. Ids of databases are numbers. */
async function readUnhealthy(wire: Wire, statistic: readonly StatisticRow[]): Promise<readonly string[]> {
  const unhealthy: string[] = [];
  const concerned = statistic.filter(({ DbId, UnhealthyTabletNum }) => /^\d+$/.test(DbId) && UnhealthyTabletNum > 0);
  for (const { DbId: id } of concerned.slice(0, MOST_DATABASES)) {
    const states = await columnOf(wire, `SHOW PROC '/dbs/${id}'`, 'State');
    if (states.some((state) => state !== 'NORMAL')) continue;
    const lists = await columnOf(wire, `SHOW PROC '/statistic/${id}'`, 'UnhealthyTablets');
    unhealthy.push(...lists.flatMap((list) => idsIn(list ?? '')));
  }
  return unhealthy;
}

/** Whether one replica is sound and another one is not; when all are, they only lie in the wrong places. */
async function couldBeRepaired(wire: Wire, tabletId: string): Promise<boolean> {
  const own = await replicasOf(wire, tabletId);
  return own.some(isSound) && !own.every(isSound);
}

/** The replicas of one tablet, in two statements; none when it is gone. */
export async function replicasOf(wire: Wire, tabletId: string): Promise<readonly ReplicaStatusRow[]> {
  const tablet = await wire.ask(`SHOW TABLET ${tabletId}`);
  const [database, table, partition] = ['DbName', 'TableName', 'PartitionName'].map((name) => cellsOf(tablet, name)[0]);
  if (database == null || table == null || partition == null) return [];
  const home = database.split(':').at(-1) ?? database;
  const sql = `ADMIN SHOW REPLICA STATUS FROM ${quoted(home)}.${quoted(table)} ${partitionList([partition])}`;
  return (await statusRows(wire, sql)).filter(({ TabletId }) => TabletId === tabletId);
}

function isSound({ Status, State, IsBad }: ReplicaStatusRow): boolean {
  return Status === 'OK' && State === 'NORMAL' && IsBad.toLowerCase() !== 'true';
}

/** None when the table was dropped a moment ago. */
async function statusRows(wire: Wire, sql: string): Promise<readonly ReplicaStatusRow[]> {
  try {
    return createRowReader(replicaStatusView)(sql, await askStatus(wire, sql));
  } catch (error) {
    if (error instanceof TargetError && error.fault === 'unable') return [];
    throw error;
  }
}

async function columnOf(wire: Wire, sql: string, name: string): Promise<readonly (string | null)[]> {
  return cellsOf(await wire.ask(sql), name);
}

function cellsOf(answer: Answer, name: string): readonly (string | null)[] {
  if (answer.kind !== 'rows') return [];
  const place = answer.columns.indexOf(name);
  return answer.rows.map((row) => row[place] ?? null);
}

import type { Profile } from '../../model/profile.ts';
import type { Overview } from '../../model/views/overview.ts';
import type { PartitionsMetaRow, StatisticRow } from '../../model/views/replication.ts';
import { about, type Say, settleMs } from '../questions/index.ts';
import { judgeRepeatedRepairs } from './sessions/repairs.ts';

/** Judges two successive overviews of a system that others use; there is none before the first. */
type OverviewJudge = (before: Overview | undefined, after: Overview, say: Say, profile: Profile) => void;

/** What an overview proves of properties that otherwise ask for more. By their ids. */
export const overviewJudges: ReadonlyMap<string, OverviewJudge> = new Map([
  ['WQ-8', judgeVersions],
  ['SQL-9', judgeSums],
  ['CK-1', judgeNeglect],
  ['SC-26', judgeVainRepairs],
  ['SC-28', judgeTurns],
  ['WQ-21', judgePublication],
]);

/** A partition that is truncated, overwritten or swapped is another one with another id. */
function judgeVersions(before: Overview | undefined, after: Overview, say: Say): void {
  const known = byId(before?.partitions ?? []);
  for (const [id, row] of byId(after.partitions)) {
    const was = known.get(id)?.VISIBLE_VERSION;
    if (was === undefined) continue;
    say.exercised();
    if (row.VISIBLE_VERSION < was)
      say.violated(
        'version lowered',
        `${row.DB_NAME}.${row.TABLE_NAME}.${row.PARTITION_NAME} was at version ${was} and is at ${row.VISIBLE_VERSION}`,
      );
  }
}

/** Where several rows have one id, as parts of one partition may, nobody can tell which is which. */
function byId(rows: readonly PartitionsMetaRow[]): ReadonlyMap<string, PartitionsMetaRow> {
  const found = new Map(rows.map((row) => [row.PARTITION_ID, row]));
  if (found.size === rows.length) return found;
  const seen = new Set<string>();
  for (const { PARTITION_ID: id } of rows)
    if (seen.has(id)) found.delete(id);
    else seen.add(id);
  return found;
}

const summed = ['TableNum', 'PartitionNum', 'IndexNum', 'TabletNum', 'ReplicaNum', 'UnhealthyTabletNum'] as const;

function judgeSums(_before: Overview | undefined, { statistic }: Overview, say: Say): void {
  const total = statistic.find(isTotal);
  if (total === undefined) return;
  say.exercised();
  for (const column of summed) {
    const sum = statistic.reduce((before, row) => before + (isTotal(row) ? 0 : row[column]), 0);
    if (total[column] !== sum)
      say.violated('total is no sum', `the total of ${column} is ${total[column]}, that of all databases is ${sum}`);
  }
}

function isTotal({ DbId }: StatisticRow): boolean {
  return DbId === 'Total';
}

/** A system that is short of processor time is late with everything. */
const LEAST_NEGLECT_MS = 30_000;

/**
 * How long a tablet may be seen without a task while all backends live: twice the start delay and two rounds of the checker (R06), because
 * nobody knows when it began.
 */
function neglectBoundMs({ repairDelayMs, checkerIntervalMs }: Profile): number {
  return Math.max(LEAST_NEGLECT_MS, 2 * (3 * repairDelayMs + 2 * checkerIntervalMs));
}

function judgeNeglect(_before: Overview | undefined, { nowMs, neglected }: Overview, say: Say, profile: Profile): void {
  for (const [id, sinceMs] of neglected) {
    say.exercised();
    const waitedMs = nowMs - sinceMs;
    if (waitedMs > neglectBoundMs(profile)) {
      const seconds = Math.round(waitedMs / 1000);
      about(say, { tablet: id }).violated(
        'never queued',
        `tablet ${id} has been unhealthy for ${seconds} s, and no task was made for it`,
      );
    }
  }
}

function judgeVainRepairs(_before: Overview | undefined, { history = [] }: Overview, say: Say): void {
  judgeRepeatedRepairs(history, say);
}

function judgePublication(
  _before: Overview | undefined,
  { nowMs, partitions, unpublished }: Overview,
  say: Say,
  profile: Profile,
): void {
  if (partitions.length > 0) say.exercised();
  for (const { row, sinceMs } of unpublished?.values() ?? []) {
    if (nowMs - sinceMs <= settleMs(profile, profile.cloneTimeoutMinMs)) continue;
    const seconds = Math.round((nowMs - sinceMs) / 1000);
    say.violated(
      'never visible',
      `version ${row.VISIBLE_VERSION + 1} of ${row.DB_NAME}.${row.TABLE_NAME}.${row.PARTITION_NAME} has been committed for ${seconds} s and is not visible, although every backend lives`,
    );
  }
}

function judgeTurns(_before: Overview | undefined, { streaks }: Overview, say: Say): void {
  for (const [tabletId, { backendId, repairs, passedOver }] of streaks ?? []) {
    say.exercised();
    if (passedOver !== undefined)
      about(say, { tablet: tabletId }).violated(
        'never its turn',
        `tablet ${tabletId} was repaired ${repairs} times in a row on backend ${backendId}, while its replica on ${passedOver} stayed behind`,
      );
  }
}

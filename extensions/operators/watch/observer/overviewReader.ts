import { TargetError } from '../../../../adapters/adapter.ts';
import { neglectedAfter } from '../../../../adapters/observing/neglect.ts';
import { askRows } from '../../../../adapters/starrocks/connection/ask.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { createRowReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import type { Overview } from '../../../../model/views/overview.ts';
import { type PartitionsMetaRow, partitionsMetaView } from '../../../../model/views/replication.ts';
import { createNeglectReader } from './neglectReader.ts';

const sql = `SELECT ${Object.keys(partitionsMetaView.columns).join(', ')} FROM information_schema.partitions_meta`;

/** A statement that a target does not know at all. */
const SYNTAX_ERROR = 1064;

/** What is known of a moment at which all tables are looked at. */
export interface OverviewLook extends Pick<Overview, 'statistic' | 'nowMs'> {
  /** See `neglectedAfter`. */
  readonly isQuiet: boolean;
  /** The look is taken once more, because something was wrong. */
  readonly again: boolean;
}

/**
 * Reads what there is to know of all tables together: one statement, and some about unhealthy tablets while the system does nothing about
 * them.
 */
export function createOverviewReader(
  wire: Wire,
): (before: Overview | undefined, look: OverviewLook) => Promise<Overview> {
  const readPartitions = createPartitionReader(wire);
  const readNeglected = createNeglectReader(wire);
  return async (before, { statistic, nowMs, isQuiet, again }) => {
    const partitions = await readPartitions(before?.partitions ?? []);
    const unhealthy = isQuiet ? await readNeglected(statistic, again) : [];
    return { statistic, nowMs, partitions, neglected: neglectedAfter(before, { nowMs, isQuiet, unhealthy }) };
  };
}

/** Where the versions cannot be had, as while no backend lives, those of the look before stay. */
function createPartitionReader(wire: Wire): (known: Overview['partitions']) => Promise<Overview['partitions']> {
  const read = createRowReader(partitionsMetaView);
  return async (known) => {
    try {
      const partitions = read(sql, await askRows(wire, sql));
      const restored = await restoredAmong(wire, loweredSince(known, partitions));
      return partitions.filter(({ DB_NAME: database }) => !restored.has(database));
    } catch (error) {
      if (error instanceof TargetError && error.fault === 'unable') return known.map(withoutCommits);
      throw error;
    }
  };
}

/** What was waiting at the look before may be visible by now. */
function withoutCommits(row: PartitionsMetaRow): PartitionsMetaRow {
  return { ...row, NEXT_VERSION: row.VISIBLE_VERSION + 1 };
}

/** Databases with a partition whose version is lower than before. */
function loweredSince(known: readonly PartitionsMetaRow[], now: readonly PartitionsMetaRow[]): ReadonlySet<string> {
  if (known === now) return new Set();
  const versions = new Map(known.map((row) => [row.PARTITION_ID, row.VISIBLE_VERSION]));
  const lowered = now.filter((row) => row.VISIBLE_VERSION < (versions.get(row.PARTITION_ID) ?? 0));
  return new Set(lowered.map(({ DB_NAME: database }) => database));
}

/** Restoring a backup into a partition brings its version of then back: whoever may have done so has lowered it on purpose. */
async function restoredAmong(wire: Wire, databases: ReadonlySet<string>): Promise<ReadonlySet<string>> {
  const restored = new Set<string>();
  for (const database of databases) {
    const answer = await wire.ask(`SHOW RESTORE FROM ${quoted(database)}`);
    const hasNone =
      answer.kind === 'rows' ? answer.rows.length === 0 : answer.kind === 'error' && answer.errno === SYNTAX_ERROR;
    if (!hasNone) restored.add(database);
  }
  return restored;
}

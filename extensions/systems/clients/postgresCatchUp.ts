/** Counts the base backups from which a PostgreSQL standby has started, and has the primary remove its old log. */

import { durations } from '../../host/durations.ts';
import { retry } from '../../host/processes/attempts.ts';
import { Counters, discarding, expectLeader, MOST_LOG_BYTES, withoutCatchUp } from './catchUp.ts';
import type { CatchUp } from './client.ts';
import type { FindLeader } from './routing.ts';
import type { SqlClient } from './sql.ts';

/** Releases before 13 have `wal_keep_segments` in place of `wal_keep_size`. */
const SETTINGS = `SELECT current_setting('is_superuser') AS superuser, pg_size_bytes(current_setting('wal_segment_size')) AS segment,
  coalesce(pg_size_bytes(current_setting('wal_keep_size', true)), current_setting('wal_keep_segments', true)::bigint * 16777216) AS kept`;

/** A server that has started from a base backup keeps its label under this name. */
const LABEL = "SELECT pg_read_file('backup_label.old', 0, 1000, true) AS label";

/** It is negative if slots keep the log without a limit, and null before release 13, where they always do. */
const START = `SELECT pg_walfile_name(pg_current_wal_insert_lsn()) AS file,
  pg_size_bytes(current_setting('max_slot_wal_keep_size', true)) AS slot_limit`;
/** A switch does nothing unless the segment has a record. */
const SWITCH = "SELECT pg_logical_emit_message(false, 'tabletproof', ''), pg_switch_wal()";
const LAGGING = "SELECT FROM pg_stat_replication WHERE state = 'streaming' AND flush_lsn < $1";

/** Makes the primary write so much log, and remove what it no longer needs. */
async function advance(query: SqlClient['query'], leader: string, segments: number): Promise<void> {
  for (let nth = 0; nth < segments; nth += 1) await query(leader, SWITCH);
  const [{ position } = {}] = await query(leader, 'SELECT pg_current_wal_flush_lsn() AS position');
  // A standby that is running must not lose its place because of the kit's burst.
  const expectNoLag = async (): Promise<void> => {
    if ((await query(leader, LAGGING, [position])).length > 0) throw new Error('a standby lags');
  };
  await retry(expectNoLag, durations.clients.discardLogMs).catch(() => undefined);
  // Releases before 11 keep the log of two checkpoints.
  await query(leader, 'CHECKPOINT');
  await query(leader, 'CHECKPOINT');
}

/** `compact` gives false if the log has stayed, as for a replication slot without a limit. */
export async function postgresCatchUp(query: SqlClient['query'], findLeader: FindLeader): Promise<CatchUp> {
  const [{ superuser, segment, kept } = {}] = await query(await expectLeader(findLeader), SETTINGS);
  if (superuser !== 'on') return withoutCatchUp('the user is no superuser');
  const counters = new Counters();
  async function fullCopies(node: string): Promise<number> {
    const [{ label } = {}] = await query(node, LABEL);
    // pg_rewind leaves a label too, but copies only the pages that differ.
    return counters.total(node, String(label), Number(typeof label === 'string' && !label.includes('pg_rewind')));
  }
  async function removeLog(): Promise<boolean> {
    const leader = await expectLeader(findLeader);
    const [{ file, slot_limit } = {}] = await query(leader, START);
    const isRemoved = async () =>
      (await query(leader, 'SELECT FROM pg_ls_waldir() WHERE name = $1', [file])).length === 0;
    const segmentsOf = (bytes: number): number => bytes / Number(segment) + 2;
    await advance(query, leader, segmentsOf(Number(kept)));
    const forSlots = Number(slot_limit ?? -1);
    if (forSlots > Number(kept) && forSlots <= MOST_LOG_BYTES && !(await isRemoved()))
      await advance(query, leader, segmentsOf(forSlots - Number(kept)));
    return isRemoved();
  }
  return { fullCopies, ...discarding('wal_keep_size', Number(kept), removeLog) };
}

/** Counts the base backups from which a PostgreSQL standby has started, and has the primary remove its old log. */

import { Counters, discarding, expectLeader, withoutCatchUp } from './catchUp.ts';
import type { CatchUp } from './client.ts';
import type { FindLeader } from './routing.ts';
import type { SqlClient } from './sql.ts';

/** Releases before 13 have `wal_keep_segments` in place of `wal_keep_size`. */
const SETTINGS = `SELECT current_setting('is_superuser') AS superuser, pg_size_bytes(current_setting('wal_segment_size')) AS segment,
  coalesce(pg_size_bytes(current_setting('wal_keep_size', true)), current_setting('wal_keep_segments', true)::bigint * 16777216) AS kept`;

/** A server that has started from a base backup keeps its label under this name. */
const LABEL = "SELECT pg_read_file('backup_label.old', 0, 1000, true) AS label";

/** The log that a replication slot holds is never removed. */
export async function postgresCatchUp(query: SqlClient['query'], findLeader: FindLeader): Promise<CatchUp> {
  const [{ superuser, segment, kept } = {}] = await query(await expectLeader(findLeader), SETTINGS);
  if (superuser !== 'on') return withoutCatchUp('the user is no superuser');
  const counters = new Counters();
  async function fullCopies(node: string): Promise<number> {
    const [{ label } = {}] = await query(node, LABEL);
    // pg_rewind leaves a label too, but copies only the pages that differ.
    return counters.total(node, String(label), Number(typeof label === 'string' && !label.includes('pg_rewind')));
  }
  async function removeLog(): Promise<void> {
    const leader = await expectLeader(findLeader);
    // A switch does nothing unless the segment has a record. Releases before 11 keep the log of two checkpoints.
    for (let segments = 0; segments < Number(kept) / Number(segment) + 2; segments += 1)
      await query(leader, "SELECT pg_logical_emit_message(false, 'tabletproof', ''), pg_switch_wal()");
    await query(leader, 'CHECKPOINT');
    await query(leader, 'CHECKPOINT');
  }
  return { fullCopies, ...discarding('wal_keep_size', Number(kept), removeLog) };
}

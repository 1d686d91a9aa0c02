/** Counts the snapshot transfers (SST) of a Galera cluster, and overflows the cache from which a node could get its missing writes. */

import { firstOf } from '../../host/processes/attempts.ts';
import { discarding, MEGABYTE, withoutCatchUp } from './catchUp.ts';
import type { CatchUp } from './client.ts';
import type { RunSql } from './sql.ts';

/** The ways to a node. */
export interface GaleraSessions {
  readonly replicated: RunSql;
  /** What it writes stays on that node. */
  readonly local: RunSql;
}

const DONOR = '2';

function cacheBytesIn(options: string): number | undefined {
  const [, number, unit = ''] = /gcache\.size = (\d+)([KMG]?)/i.exec(options) ?? [];
  return number === undefined ? undefined : Number(number) * 1024 ** ['', 'K', 'M', 'G'].indexOf(unit.toUpperCase());
}

/**
 * Galera has no counter of snapshots. So each node keeps its own name in a row that is not replicated, and a snapshot
 * replaces that name by the donor's.
 */
export async function galeraCatchUp(
  nodes: readonly string[],
  database: string,
  { replicated, local }: GaleraSessions,
): Promise<CatchUp> {
  const table = `${database}.tabletproof_marks`;
  const onAny = (statement: string, values?: readonly unknown[]) =>
    firstOf(nodes, (node) => replicated(node, statement, values));
  const [variable] = (await onAny("SHOW VARIABLES LIKE 'wsrep_provider_options'")).rows;
  const cacheBytes = cacheBytesIn(String(variable?.Value));
  if (cacheBytes === undefined)
    return withoutCatchUp('without Galera, only an operator makes a full copy or purges the log');
  await onAny(`CREATE TABLE IF NOT EXISTS ${table} (id INT PRIMARY KEY, mark LONGTEXT)`);
  const counts = new Map<string, number>();
  async function fullCopies(node: string): Promise<number> {
    const [{ mark = node } = {}] = (await local(node, `SELECT mark FROM ${table} WHERE id = 0`)).rows;
    await local(node, `INSERT INTO ${table} VALUES (0, ?) ON DUPLICATE KEY UPDATE mark = ?`, [node, node]);
    counts.set(node, (counts.get(node) ?? 0) + Number(mark !== node));
    return counts.get(node) ?? 0;
  }
  const isDonor = async (node: string): Promise<boolean> =>
    (await local(node, "SHOW STATUS LIKE 'wsrep_local_state'")).rows[0]?.Value === DONOR;
  const isReceivingCopy = async (node: string): Promise<boolean> =>
    (await Promise.all(nodes.map((other) => other !== node && isDonor(other).catch(() => false)))).includes(true);
  // A deletion is replicated with the whole row.
  const overflow = (): Promise<void> =>
    firstOf(nodes, async (node) => {
      for (let bytes = 0; bytes < cacheBytes + 4 * MEGABYTE; bytes += 2 * MEGABYTE) {
        await replicated(node, `REPLACE INTO ${table} VALUES (1, REPEAT('x', ${MEGABYTE}))`);
        await replicated(node, `DELETE FROM ${table} WHERE id = 1`);
      }
    });
  const discard = discarding('gcache.size', cacheBytes, overflow);
  // A node is a donor also for a moment when it sends missing writes, so that state means a snapshot only after an overflow.
  return { fullCopies, ...discard, ...(discard.compact && { isReceivingCopy }) };
}

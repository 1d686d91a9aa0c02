import { createHash } from 'node:crypto';
import type { Transaction } from '../../wire/messages/lake.ts';
import type { Folder } from './folder.ts';
import { logName, segmentName } from './names.ts';
import type { LakeTablet, Log } from './tablet.ts';
import type { Worker } from './worker.ts';

/** Stores the rows of a load by tablet, and then the logs that name them (storage/lake/delta_writer.cpp, exec/tablet_sink_sender.cpp). */
export async function storeRows(
  worker: Pick<Worker, 'tablet'>,
  transaction: Transaction,
  rows: ReadonlyMap<number, readonly string[]>,
): Promise<void> {
  const logs = new Map<string, { readonly folder: Folder; readonly name: string; readonly log: Log }>();
  for (const [id, own] of rows) {
    const tablet = await worker.tablet(id);
    const [{ folder }, name] = [tablet, logName(id, transaction)];
    const log = {
      ...logs.get(folder.prefix + name)?.log,
      [id]: { segments: await segmentsOf(tablet, transaction, own) },
    };
    logs.set(folder.prefix + name, { folder, name, log });
  }
  for (const { folder, name, log } of logs.values()) await folder.write(name, log);
}

/** Merges all rows of a version, as a base compaction does unless they lie in one object (storage/lake/compaction_policy.cpp). */
export async function compact(tablet: LakeTablet, transaction: Transaction, version: number): Promise<void> {
  const { segments: replaced } = await tablet.get(version);
  const change =
    replaced.length > 1
      ? { replaced, segments: await segmentsOf(tablet, transaction, await tablet.rowsAt(version)) }
      : { segments: [] };
  await tablet.folder.write(logName(tablet.id, transaction), { [tablet.id]: change } satisfies Log);
}

/** Removes the log of a transaction, and all that it names (storage/lake/transactions.cpp, abort_txn). */
export async function abort({ id, folder }: LakeTablet, transaction: Transaction): Promise<void> {
  const name = logName(id, transaction);
  await folder.remove([
    ...Object.values((await folder.find<Log>(name)) ?? {}).flatMap(({ segments }) => segments),
    name,
  ]);
}

/** Stores rows for a tablet, and gives the names of their objects. */
export async function segmentsOf({ id, folder }: LakeTablet, transaction: Transaction, rows: readonly string[]) {
  if (rows.length === 0) return [];
  // A restored cluster uses the ids of transactions again.
  const hash = createHash('md5').update([id, ...rows].join());
  const name = segmentName(transaction.id, hash.digest('hex'));
  await folder.write(name, rows);
  return [name];
}

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { makeFolders } from '../../../../adapters/folders.ts';

const sweepWait = { pollMs: 20, mostMs: 60_000 };

/** Waits until a backend begins a sweep, whose first work is to delete expired snapshots (storage/storage_engine.cpp). */
export async function awaitSweep(disk: string): Promise<void> {
  const expired = join(disk, 'snapshot', '20000101000000.0');
  makeFolders(expired);
  for (let waitedMs = 0; existsSync(expired); waitedMs += sweepWait.pollMs) {
    if (waitedMs > sweepWait.mostMs) throw new Error('a backend does not sweep');
    await sleep(sweepWait.pollMs);
  }
}

/** The data files of a tablet on a disk: in `data`, and in snapshots and trash. */
export interface FileCount {
  readonly tabletId: number;
  readonly inData: number;
  readonly aside: number;
}

/** Counts the data files of those tablets that have any. */
export function countFiles(disk: string, tabletIds: readonly number[]): readonly FileCount[] {
  const [data, aside] = [entriesOf(`${disk}/data`), [...entriesOf(`${disk}/snapshot`), ...entriesOf(`${disk}/trash`)]];
  return tabletIds
    .map((tabletId) => ({ tabletId, inData: countIn(data, tabletId), aside: countIn(aside, tabletId) }))
    .filter((each) => each.inData + each.aside > 0);
}

function countIn(shards: readonly string[], tabletId: number): number {
  const folders = shards.map((shard) => `${shard}/${tabletId}`).filter(existsSync);
  return folders.flatMap((folder) => entriesOf(folder, true)).filter((path) => path.endsWith('.dat')).length;
}

/** The backend may delete a folder meanwhile. */
function entriesOf(folder: string, recursive = false): readonly string[] {
  try {
    return readdirSync(folder, { recursive, encoding: 'utf8' }).map((name) => `${folder}/${name}`);
  } catch {
    return [];
  }
}

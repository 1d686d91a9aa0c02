/**
 * Declares `JobStore`, the interface to the place where a backup job keeps its backups. Through it the kit injects
 * faults and learns what the job has read and changed. `bucketStore.ts` and `folderStore.ts` implement it.
 */

import { deflateRawSync } from 'node:zlib';
import type { Backups, FaultName, RequestFaults, StoreFaults } from '../../driver.ts';
import type { Variables } from '../sources/source.ts';

/** What has happened to the keys or files of a store. */
export interface StoreChanges {
  /** All that were written, renamed or removed. */
  readonly changed: readonly string[];
  /** Those that were there before, and have gone. */
  readonly removed: readonly string[];
}

/** The smallest source has more random bytes than this, which no backup can compress. */
export const LEAST_BACKUP_BYTES = 5000;

/** How many bytes some content takes when it is compressed, as far as that matters for {@link LEAST_BACKUP_BYTES}. */
export function compressedSize(content: Buffer): number {
  return content.length > 2 ** 20 ? LEAST_BACKUP_BYTES : deflateRawSync(content).length;
}

/** Runs a command with these words before it. */
export type PrefixedRun<Result> = (words: readonly string[]) => Promise<Result>;

/** Where a job keeps its backups: a bucket or a folder. */
export interface JobStore {
  /** What all commands get. */
  readonly variables: Variables;
  /** Those that apply to this sort of store. */
  readonly faults: readonly FaultName[];
  /** Those of them that this machine does not allow, with the reasons. */
  readonly without: Readonly<Record<string, string>>;
  /** What the store gives the driver. */
  readonly members: StoreFaults & RequestFaults & Partial<Backups>;
  /** Completes "has stored nothing in ...". */
  readonly description: string;
  /** The keys or files that the job has stored. */
  readonly names: readonly string[];
  /** Whether the job has stored enough for a backup of its source, however well that was compressed. */
  readonly hasEnoughData: boolean;
  /** Whether it has held something, and holds nothing now. */
  readonly isEmptied: boolean;
  /** Called at each request of a run. */
  onRequest: () => void;
  /** Makes a backup. Faults are for backups only, and not for the commands by which the kit looks. */
  backUp(launch: PrefixedRun<unknown>): Promise<void>;
  /** Runs a restore, and adds to `read` the prefixes of all the keys or files that it reads or lists. */
  watchReads(launch: PrefixedRun<unknown>, read: string[]): Promise<void>;
  /** Lets the job see an empty store for the time of some work. What it stores there is thrown away. */
  whileEmpty(work: () => Promise<unknown>): Promise<void>;
  /** What has happened since the last call. */
  takeChanges(): StoreChanges;
  /** Makes all that it holds older. */
  age(days: number): void;
}

/**
 * Declares `JobSource`, the interface to the data that a backup job saves. Through it the kit writes each version of
 * the data, gives it faults and compares restores with it. `files.ts`, `database.ts` and `sqlite.ts` implement it.
 */

import type { SourceChange } from '../../data.ts';
import type { ComparedSnapshot, SourceFault } from '../../driver.ts';

/** Environment variables. */
export type Variables = Readonly<Record<string, string | undefined>>;

/** What a restore has given. */
export type Comparison = Omit<ComparedSnapshot, 'id'>;

/** Where room runs out, the data has grown by so much. A job would otherwise fit into the room of its last temporary file. */
export const GROWTH_BYTES = 30_000;

/** The data that a job saves. Each version follows from its number, so whatever is restored can be compared. */
export interface JobSource {
  /** What all commands get. */
  readonly variables: Variables;
  /** Those that apply to this sort of source. */
  readonly faults: readonly SourceFault[];
  /** Whether the fault of the latest version has taken effect. Some strike only when the job reads certain data. */
  readonly hasFaultStruck: boolean;
  /** False if the job has certainly not read the data so far. */
  readonly mayHaveBeenRead: boolean;
  /** Has the next version, and those after it, differ by these changes. Says whether it has more than its plain data. */
  change(changes: readonly SourceChange[]): boolean;
  /** Destroys the data, as the loss of its machine does. */
  lose(): Promise<void>;
  /** Makes the source hold a version, with a fault that lasts for one run. */
  write(version: number, now: Date, fault?: SourceFault): Promise<void>;
  /** Makes the latest version larger by {@link GROWTH_BYTES}. */
  grow(now: Date): Promise<void>;
  /** The words that the next run needs before its command for the sake of the fault. */
  wordsForRun(): readonly string[];
  /** Waits for what the fault has begun during a run, and ends the fault where it would hinder a restore. */
  endRun(): Promise<void>;
  /** How the source differs from what was written. */
  damage(): Promise<string | undefined>;
  /** Gives a restore an empty place, and compares what the restore leaves there. Rejects as the restore does. */
  restoreWith(restore: (variables: Variables) => Promise<unknown>): Promise<Comparison>;
}

/** Declares what the kit adds to the driver of a store file. Such a store is a library, and has no server. */

/** A crash state on which a library has failed, as plain data. */
export interface FailedState {
  /** What has happened, in a sentence. */
  readonly crash: string;
  /** The file systems on which that can happen, and why. */
  readonly rule: string;
  readonly fileSystems: readonly string[];
  readonly operations: readonly string[];
  /** The search that has found it, such as `first-start`. */
  readonly search: string;
  readonly isPowerLoss: boolean;
  /** The call whose failure is to blame. */
  readonly failedCall?: string | undefined;
  /** Whether it has taken two crashes, with writes between them. */
  readonly isAfterRestart: boolean;
  /** With `stale`, only overwrites or deletions are lost. */
  readonly symptom: 'lost' | 'stale' | 'garbled' | 'unreadable' | 'unwritable';
  /** The keys that were overwritten or deleted, each with the values that it may have. An empty one stands for none. */
  readonly keys: readonly { readonly key: string; readonly values: readonly string[] }[];
  /** The ids whose values are compared. */
  readonly written: readonly string[];
  /** What the read has returned although nobody wrote it. */
  readonly invented: readonly string[];
}

/** Only the kit supplies this member. */
export interface LibraryMembers {
  /** Adds to the folder of a kept state what shows its failure without the kit. */
  addProof?(folder: string, state: FailedState): Promise<unknown>;
}

/** Why a library gets no fault that needs a second node. */
export const ONLY_ONE_NODE = 'the store has only one node';

/** Whether a driver is that of a store file. */
export function isLibrary(driver: object): boolean {
  return Reflect.get(driver, 'addProof') !== undefined;
}

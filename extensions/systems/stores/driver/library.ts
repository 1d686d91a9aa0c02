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
  /** What the read has returned although nobody wrote it. A key stands for its value. */
  readonly invented: readonly string[];
}

/** The name of the fault that runs two processes of a library at once. */
export const SECOND_PROCESS = 'second-process';

/** What the second process does. A `successor` is a writer that is still starting when one of the two ends. */
export const secondRoles = ['writer', 'reader', 'successor'] as const;

/** The two processes. The first is a writer. */
export const sides = ['first', 'second'] as const;

/** How two processes meet. */
export interface Meeting {
  readonly second: (typeof secondRoles)[number];
  /** The one that ends before the other. */
  readonly leaves: (typeof sides)[number];
  /** Whether it is killed, and not closed. */
  readonly isKilled: boolean;
  /** How much later it ends, in percent of the time that a start takes. */
  readonly phase: number;
  /** If both work side by side, they do so for at least this long. */
  readonly leastMs?: number;
}

/** Only the kit supplies these members. */
export interface LibraryMembers {
  /** Shares the writes that come meanwhile between two processes. It gives its proof once both have ended. */
  runSecondProcess?(meeting: Meeting): Promise<unknown>;
  /** Adds to the folder of a kept state what shows its failure without the kit. */
  addProof?(folder: string, state: FailedState): Promise<unknown>;
}

/** Whether an error speaks of a lock, and not of a block or a clock. */
export function namesLock(error: string): boolean {
  return /(?<![bc])lock/i.test(error);
}

/** The repair of a library that a lock keeps from opening, although no process holds it any more. */
export const FREE_THE_LOCK =
  'take a lock that ends with its process, such as flock, or let a start remove the lock of a process that is gone; if the lock expires by itself, raise settleSeconds well above that time';

/** Whether a driver is that of a store file. */
export function isLibrary(driver: object): boolean {
  return Reflect.get(driver, 'addProof') !== undefined;
}

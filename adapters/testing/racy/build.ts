/** What tells the asynchronous stores of this folder apart: a style that the documents allow, and at most one race. */

export interface Style {
  /** Each message takes between 1 and 20 ms, in place of 5. */
  readonly hasJitter?: boolean;
  /** Commands that change a table, or that switch snapshots, wait for each other. */
  readonly locks?: boolean;
  /** A write is acknowledged as soon as a quorum has it. OFF answers before its deletions are done. */
  readonly answersEarly?: boolean;
  /** A crash is noticed only by the next heartbeat. */
  readonly hasHeartbeats?: boolean;
}

export const soundStyles = {
  optimistic: {},
  locking: { locks: true, hasJitter: true },
  eager: { answersEarly: true, hasJitter: true, hasHeartbeats: true },
} as const satisfies Record<string, Style>;

/** Each race, with the subject whose scenarios must find it. None shows while one thing happens at a time. */
export const races = {
  'writes back the rows that it read before the wait': 'quorum',
  'counts the replicas before the wait': 'quorum',
  'fails a write when any replica crashes during it': 'quorum',
  'shows rows before their write is decided': 'quorum',
  'reads one tablet after the other': 'quorum',
  'takes a restarted replica for one that has stored the write': 'quorum',
  'writes back the definition that it read before the wait': 'quorum',
  'gives a clone the version of a write that came after its copy': 'clones',
  'takes a slot that was free before the wait': 'slots',
  'keeps the slots of a clone whose backend dies at its end': 'slots',
  'frees the slots of a dropped table twice': 'slots',
  'removes the source of a move after a write that the copy has missed': 'balancing',
  'removes the source of a move whose destination has just died': 'balancing',
  'finishes a move although its destination is shown as dead': 'balancing',
  'publishes a snapshot although OFF came during the upload': 'retention',
  'deletes the old snapshot a moment before the new one is whole': 'retention',
  'purges a snapshot that was made after the next ON': 'retention',
  'starts two schedulers for two ONs at once': 'retention',
} as const;

export type Race = keyof typeof races;

export interface Build extends Style {
  readonly race?: Race;
}

export function sleep(ms: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, ms));
}

/** The time of one message. */
export function network({ hasJitter }: Style): Promise<void> {
  return sleep(hasJitter ? 1 + Math.floor(20 * Math.random()) : 5);
}

/** Gives a function that does one piece of work at a time, if the style locks. */
export function lockOf({ locks }: Style): <T>(work: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (work) => {
    if (!locks) return work();
    const result = last.then(work);
    last = result;
    return result;
  };
}

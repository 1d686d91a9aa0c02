/** The real timers and clock, for code of the kit that may run while `fakeTimers` has replaced the global ones. */

export const realSetTimeout = setTimeout;
export const realSetImmediate = setImmediate;
export const realNow = performance.now.bind(performance);

/** Takes away the fakes that are in force, if any are, and gives the function that puts them back. */
type Lift = () => (() => void) | undefined;

let lift: Lift | undefined;

/** The simulated clock, which is loaded only on demand, says how its fakes are taken away. */
export function liftFakesBy(given: Lift): void {
  lift = given;
}

export const liftFakes: Lift = () => lift?.();

/** Counts the timers that simulated clocks have fired. While they fire, no code is stuck, however long a wait takes in real time. */
export const progress = { timers: 0 };

/** What `onRealClock` runs, such as the saving of a report, holds the thread. A call of the user's that waits meanwhile is not to blame. */
export const ownWork = { isUnderWay: false, totalMs: 0 };

/**
 * For what a real timer of the kit calls. It can come while the fakes are in force: when the user's code awaits real I/O, or has just
 * been ended in an endless loop.
 */
export function onRealClock(work: () => void): void {
  const putBack = liftFakes();
  const beganMs = realNow();
  ownWork.isUnderWay = true;
  try {
    work();
  } finally {
    ownWork.isUnderWay = false;
    ownWork.totalMs += realNow() - beganMs;
    putBack?.();
  }
}

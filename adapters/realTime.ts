/** The real timers and clock, for code of the kit that must not depend on what stands in their place. */
import { performance } from 'node:perf_hooks';

/** The fake timers of vitest, jest and sinon keep the function that they have replaced. */
function unfaked<Name extends 'setTimeout' | 'setImmediate'>(name: Name): (typeof globalThis)[Name] {
  return Reflect.get(Object(Reflect.get(globalThis[name], 'clock')), `_${name}`) ?? globalThis[name];
}

export function areTimersFaked(): boolean {
  return [setTimeout, setInterval, setImmediate, Date].some((each) => 'clock' in each);
}

export const realSetTimeout = unfaked('setTimeout');
export const realSetImmediate = unfaked('setImmediate');
export const realNow = performance.now.bind(performance);

/** Counts the events that simulated worlds have fired. While they fire, no code is stuck, however long a wait takes in real time. */
export const progress = { timers: 0 };

/** What `asOwnWork` runs, such as the saving of a report, holds the thread. A call of the user's that waits meanwhile is not to blame. */
export const ownWork = { isUnderWay: false, totalMs: 0 };

/** For what a timer of the kit calls. It can come while a call of the user's code waits. */
export function asOwnWork(work: () => void): void {
  const beganMs = realNow();
  ownWork.isUnderWay = true;
  try {
    work();
  } finally {
    ownWork.isUnderWay = false;
    ownWork.totalMs += realNow() - beganMs;
  }
}

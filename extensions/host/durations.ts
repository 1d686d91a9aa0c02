/**
 * Names every duration with which the kit tests real systems, and gives its reason.
 *
 * A number is a time in milliseconds. A function derives one from the driver's `settleMs`, which has two meanings: it is
 * the deadline for what a system promises, and it is the length of a fault that the system does not answer. A sound
 * system that answers quickly therefore gets no longer run from a generous `settleMs`.
 */

/** The durations, in groups that are named after the code which uses them. The groups are in alphabetical order. */
export const durations = {
  /** The life of one system under test. */
  runner: {
    /** A first start may have to build images and to elect a leader. */
    openMs: 300_000,
    /** A driver's `close` gets this long at least, after which the kit ends its processes itself. */
    closeMs: 8000,
    /** How often the kit looks whether its time is over, and whether a server has ended. */
    pollMs: 50,
    /** A new system gives the cleaner history, so one that starts faster than this is replaced after any failure. */
    slowStartMs: 5000,
  },
};

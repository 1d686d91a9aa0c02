import type { FaultSwitch } from './switches.ts';

/**
 * The state and the history keep each switch under the name of its command. These are the exceptions, which programs read by the names
 * that were released. No new switch belongs here.
 */
const released = {
  failWrites: 'writesFail',
  failClones: 'clonesFail',
  stallClones: 'clonesStall',
  stallPublish: 'publishStalls',
  repeatReports: 'reportsTwice',
  delayReports: 'reportsLate',
  loseAnswers: 'answersLost',
} as const;

type RenamedSwitch = keyof typeof released;

/** A switch that is kept under its own name. */
export type LaterSwitch = Exclude<FaultSwitch, RenamedSwitch>;

/** The member of a backend's `faults` that says whether a switch is on. */
export function flagOf(kind: FaultSwitch) {
  return isRenamed(kind) ? released[kind] : kind;
}

/** The member of the history that has the backends on which a switch is on. */
export function entryOf(kind: FaultSwitch) {
  const flag = flagOf(kind);
  return flag === 'reportsTwice' ? 'repeatReports' : flag;
}

function isRenamed(name: string): name is RenamedSwitch {
  return Object.hasOwn(released, name);
}

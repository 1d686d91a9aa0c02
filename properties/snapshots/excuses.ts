import { Clock, excuses, type SharedDataStep } from '../questions/index.ts';
import { isPoisoned, isStoreSound, isStoreUsable } from './conditions.ts';

// The excuses that several properties have. Each property spreads those that it needs into its own list.

type Excuse = Readonly<Record<string, (step: SharedDataStep) => boolean>>;

/** Until a restore of a known snapshot has come to its end. */
export const unsettled: Excuse = { 'what a restore has left is unknown': ({ story }) => story.unsettled };

/** Until ON or OFF is said. */
export const unknownSwitch: Excuse = {
  'it is unknown whether snapshots are on': ({ story }) => story.automation.state === 'unknown',
};

/** Until the store is mended. */
export const brokenStore: Excuse = { 'the store is broken': (step) => !isStoreUsable(step) };

/** Until `heal`: no client sees whether a request that was told to fail has done so. */
export const faultyStore: Excuse = { 'a request to the store may fail': (step) => !isStoreSound(step) };

/** Until the clock has caught up. */
export const unsteadyClock: Excuse = { 'the clock was set': Clock.isUnsteady };

/** Until no job lacks its volume any more. */
export const poisoned: Excuse = { 'a lost volume may jam the clean-up of this release': isPoisoned };

/** The one excuse of most properties. */
export const isUnsettled = excuses<[SharedDataStep]>(unsettled);

/** Why the snapshot of this name need not be what its job has made. Damage lasts as long as the snapshot. */
export const mayLackObjects = excuses<[SharedDataStep, string]>({
  ...unsettled,
  'the kit has damaged the snapshot': ({ story, command }, name) =>
    command.do === 'damageSnapshot' || story.damaged.has(name),
});

/** Why the outcome of a statement tells nothing. */
export const hasNoAnswer = excuses<[SharedDataStep]>({
  'the leader is down': ({ before, after }) => !before.isUp || !after.isUp,
  ...unsettled,
  'how the statement ended is unknown': ({ outcome }) => outcome.kind === 'indefinite',
});

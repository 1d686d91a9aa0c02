import type { Capability } from '../../../adapters/adapter.ts';
import { noBalance, rounds, slotsPerPath, switched } from '../../../model/commands/script.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { SlotsRow } from '../../../model/views/replication.ts';
import { Slots } from '../../../properties/questions/index.ts';
import type { Attempt, FixedScenario } from './attempt.ts';
import { tableBesideSpare } from './clones.ts';
import { bug, type Goal, ObstacleError, type Script, type Setup } from './definition.ts';
import { carryOut, ifSupported, waitFor, waitUntil } from './steps.ts';
import {
  awaitHealth,
  create,
  idOf,
  repairLimitMs,
  repairStartMs,
  replacementStartMs,
  start,
  stop,
  write,
} from './tabletSteps.ts';
import { awaitTimeout, hasFailed, shortenTimeouts } from './timeouts.ts';

const fullDestination: Goal = {
  situation: 'more repairs need one destination than it has slots',
  decides: ['SL-1', 'SL-2', 'SL-3'],
  exposes: [bug('one clone too many', 'SL-1', 'one-clone-too-many')],
};

const fullSource: Goal = {
  situation: 'more repairs need one source than it has slots',
  decides: ['SL-1', 'SL-2', 'SL-3'],
  exposes: [bug('a source that takes no slot', 'SL-3', 'source-takes-no-slot')],
};

const drained: Goal = {
  situation: 'all clones that have waited for slots end',
  decides: ['SL-4'],
  exposes: [],
};

const timedOut: Goal = {
  situation: 'clones hang until they time out',
  decides: ['SL-2', 'SL-4'],
  exposes: [bug('a slot kept after a timeout', 'SL-4', 'slot-kept-on-timeout')],
  // Whether clones time out is no promise about slots.
  isOptional: true,
};

const failed: Goal = {
  situation: 'clones fail',
  decides: ['SL-2', 'SL-4'],
  exposes: [bug('a slot kept after a failure', 'SL-4', 'slot-kept-on-cancel')],
  // A clone whose source is gone may simply time out.
  isOptional: true,
};

const fullClones: Goal = {
  situation: 'more full clones need one destination than it has slots',
  decides: ['SL-1', 'SL-2', 'SL-3'],
  exposes: [],
  // A system with only this subject need not replace lost replicas.
  isOptional: true,
};

/** Gives paths few slots where the target allows that. Says how many tablets ask for more than all those of a backend. */
function* tabletsToFillSlots(attempt: Attempt): Script<number> {
  yield* ifSupported(attempt, noBalance, slotsPerPath(2));
  yield* rounds(1, attempt.profile);
  const { slots, backends } = attempt.seen;
  const most =
    slots.length === 0 ? attempt.profile.slotsPerPath : Math.max(...slots.map(({ TotalSlots }) => TotalSlots));
  return Math.min(most, 64) * Math.max(1, ...backends.map(({ disks }) => disks.length)) + 2;
}

/** These backends miss a load of many tablets, and clones to them hang. A crash is the surer way: a failed write may fail the whole load. */
function* backlogOn(attempt: Attempt, lagging: readonly string[]): Script {
  yield* create(attempt, { buckets: yield* tabletsToFillSlots(attempt), writeQuorum: 'ONE' });
  yield* carryOut(attempt, ...switched('stallClones', lagging));
  const crashes = attempt.can('crashBackend', 'restartBackend');
  yield* crashes ? stop(attempt, ...lagging) : carryOut(attempt, ...switched('failWrites', lagging));
  yield* write(attempt);
  yield* crashes ? start(attempt, ...lagging) : carryOut(attempt, ...switched('failWrites', lagging, false));
  yield* waitUntil('`running` shows a clone', () => attempt.seen.running.length > 0, repairLimitMs(attempt));
}

/** Whether as many clones run on a path of the backend as it has slots. */
function isFull(attempt: Attempt, backend: string): boolean {
  const { slots, running } = attempt.seen;
  const users = (path: SlotsRow): number => running.filter((task) => Slots.areUsedBy(task, path)).length;
  return slots.some((path) => path.BeId === idOf(attempt, backend) && users(path) >= Math.max(1, path.TotalSlots));
}

/** Waits until the backend has no free slot, and then for the round that could start one clone too many. */
function* saturate(attempt: Attempt, backend: string, goal: Goal): Script {
  const { checkerIntervalMs, schedulerIntervalMs } = attempt.profile;
  const whyUnchecked = attempt.watchChecks('SL-1', 'SL-2', 'SL-3');
  if (attempt.seen.slots.length === 0) throw new ObstacleError('the target shows no `slots`');
  yield* waitUntil(`clones use all slots of ${backend}`, () => isFull(attempt, backend), repairLimitMs(attempt));
  yield* waitFor(() => false, checkerIntervalMs + schedulerIntervalMs);
  attempt.conclude(goal, whyUnchecked());
}

/** Lets the clones go on until all have ended. */
function* drain(attempt: Attempt, stalled: readonly string[]): Script {
  const whyUnchecked = attempt.watchChecks('SL-4');
  yield* carryOut(attempt, ...switched('stallClones', stalled, false));
  yield* awaitHealth(attempt);
  attempt.conclude(drained, whyUnchecked());
}

function* busyDestination(attempt: Attempt): Script {
  const last = attempt.backends.at(-1) ?? '';
  yield* shortenTimeouts(attempt);
  yield* backlogOn(attempt, [last]);
  yield* saturate(attempt, last, fullDestination);
  if (yield* awaitTimeout(attempt)) attempt.conclude(timedOut);
  yield* drain(attempt, [last]);
}

function* busySource(attempt: Attempt): Script {
  const [source = '', ...others] = attempt.backends;
  yield* backlogOn(attempt, others);
  yield* saturate(attempt, source, fullSource);
  yield* drain(attempt, others);
}

/** Clones lose their source, or are made to fail. Where the target can crash, the next ones lose their destination. */
function* brokenClones(attempt: Attempt): Script {
  const [source = '', destination = ''] = attempt.backends;
  yield* backlogOn(attempt, [destination]);
  const crashes = attempt.can('crashBackend', 'restartBackend');
  yield* crashes ? stop(attempt, source) : carryOut(attempt, ...switched('failClones', [destination]));
  yield* carryOut(attempt, ...switched('stallClones', [destination], false));
  const isCancelled = (): boolean => attempt.ended.some((task) => hasFailed(task) && task.State === 'CANCELLED');
  if (yield* waitFor(isCancelled, repairStartMs(attempt.profile) + attempt.profile.cloneDurationMs))
    attempt.conclude(failed);
  yield* carryOut(attempt, ...switched('stallClones', [destination]));
  yield* crashes ? start(attempt, source) : carryOut(attempt, ...switched('failClones', [destination], false));
  if (crashes && (yield* waitFor(() => attempt.seen.running.length > 0, repairStartMs(attempt.profile)))) {
    yield* stop(attempt, destination);
    yield* start(attempt, destination);
  }
  yield* drain(attempt, [destination]);
}

/** A slot must go back to the path that gave it, also if a load has overtaken its clone. */
function* severalPaths(attempt: Attempt): Script {
  const lagging = attempt.backends.slice(-1);
  yield* backlogOn(attempt, lagging);
  yield* write(attempt);
  yield* drain(attempt, lagging);
}

function* busySpare(attempt: Attempt): Script {
  const startMs = replacementStartMs(attempt);
  const { spare, holder } = yield* tableBesideSpare(attempt, Math.ceil((yield* tabletsToFillSlots(attempt)) / 2));
  yield* start(attempt, spare);
  yield* carryOut(attempt, ...switched('stallClones', [spare]));
  yield* stop(attempt, holder);
  if (!(yield* waitFor(() => isFull(attempt, spare), startMs))) return;
  yield* saturate(attempt, spare, fullClones);
  yield* carryOut(attempt, ...switched('stallClones', [spare], false));
  const isIdle = ({ seen } = attempt): boolean => seen.running.length + seen.pending.length === 0;
  yield* waitFor(isIdle, repairLimitMs(attempt));
}

const basics = ['createTable', 'load', 'advance', 'stallClones'] as const;
const crashes = ['crashBackend', 'restartBackend'] as const;

/** Crashes where the target has them, and otherwise these faults. */
function needing(...otherwise: readonly Capability[]) {
  return ({ capabilities }: Setup) => [
    ...basics,
    ...(crashes.every((each) => capabilities.has(each)) ? crashes : otherwise),
  ];
}

/** The fixed scenarios of clone slots. */
export const slotScenarios: readonly FixedScenario[] = [
  {
    name: 'a destination is busy',
    goals: [fullDestination, timedOut, drained],
    topology: plainCluster(3),
    needs: needing('failWrites'),
    script: busyDestination,
  },
  {
    name: 'a source is busy',
    goals: [fullSource, drained],
    topology: plainCluster(3),
    needs: needing('failWrites'),
    script: busySource,
  },
  {
    name: 'backends have two disks',
    goals: [drained],
    topology: plainCluster(2, () => [plainDisk, plainDisk]),
    needs: needing('failWrites'),
    isAdditional: true,
    script: severalPaths,
  },
  {
    name: 'clones break off',
    goals: [failed, drained],
    topology: plainCluster(2),
    needs: needing('failWrites', 'failClones'),
    isAdditional: true,
    script: brokenClones,
  },
  {
    name: 'a free backend is busy',
    goals: [fullClones],
    topology: plainCluster(4),
    needs: needing(...crashes),
    isAdditional: true,
    script: busySpare,
  },
];

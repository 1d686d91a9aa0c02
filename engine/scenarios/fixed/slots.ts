import type { Capability } from '../../../adapters/adapter.ts';
import { noBalance, rounds, slotsPerPath, switched } from '../../../model/commands/script.ts';
import { designOf, offersQuorum } from '../../../model/design.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { Profile } from '../../../model/profile.ts';
import type { SlotsRow } from '../../../model/views/replication.ts';
import { Cluster, Slots } from '../../../properties/questions/index.ts';
import type { Attempt, FixedScenario } from './attempt.ts';
import { tableBesideSpare } from './clones.ts';
import { bug, type Goal, ObstacleError, type Script, type Setup } from './definition.ts';
import { canLag, clusterForLagging, withoutLag, withoutTables } from './designs.ts';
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
  id: 'slots/fullDestination',
  situation: 'more repairs need one destination than it has slots',
  decides: ['SL-1', 'SL-2', 'SL-3'],
  exposes: [bug('one clone too many', 'SL-1', 'one-clone-too-many')],
};

const fullSource: Goal = {
  id: 'slots/fullSource',
  situation: 'more repairs need one source than it has slots',
  decides: ['SL-1', 'SL-2', 'SL-3'],
  exposes: [bug('a source that takes no slot', 'SL-3', 'source-takes-no-slot')],
};

const drained: Goal = {
  id: 'slots/drained',
  situation: 'all clones that have waited for slots end',
  decides: ['SL-4'],
  exposes: [],
};

const timedOut: Goal = {
  id: 'slots/timedOut',
  situation: 'clones hang until they time out',
  decides: ['SL-2', 'SL-4'],
  exposes: [bug('a slot kept after a timeout', 'SL-4', 'slot-kept-on-timeout')],
  // Whether clones time out is no promise about slots.
  isOptional: true,
};

const failed: Goal = {
  id: 'slots/failed',
  situation: 'clones fail',
  decides: ['SL-2', 'SL-4'],
  exposes: [bug('a slot kept after a failure', 'SL-4', 'slot-kept-on-cancel')],
  // A clone whose source is gone may simply time out.
  isOptional: true,
};

const fullClones: Goal = {
  id: 'slots/fullClones',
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
  const buckets = yield* tabletsToFillSlots(attempt);
  if (canLag(attempt.profile)) {
    yield* create(attempt, { buckets, writeQuorum: 'ONE' });
    yield* carryOut(attempt, ...switched('stallClones', lagging));
    yield* missLoad(attempt, lagging);
  } else yield* loseReplicas(attempt, lagging, buckets);
  yield* awaitClone(attempt);
}

function* missLoad(attempt: Attempt, lagging: readonly string[], table = 't1'): Script {
  const crashes = attempt.can('crashBackend', 'restartBackend');
  yield* crashes ? stop(attempt, ...lagging) : carryOut(attempt, ...switched('failWrites', lagging));
  yield* write(attempt, table);
  yield* crashes ? start(attempt, ...lagging) : carryOut(attempt, ...switched('failWrites', lagging, false));
}

/** Where no replica can lag, a backend is lost, and only these are free for its replicas. */
function* loseReplicas(attempt: Attempt, free: readonly string[], buckets: number): Script {
  const holders = attempt.backends.filter((backend) => !free.includes(backend));
  yield* stop(attempt, ...free);
  yield* create(attempt, { buckets, replicationNum: holders.length });
  yield* write(attempt);
  yield* start(attempt, ...free);
  yield* carryOut(attempt, ...switched('stallClones', free));
  yield* stop(attempt, ...holders.slice(-1));
  yield* waitFor(() => attempt.seen.running.length > 0, replacementStartMs(attempt));
}

function awaitClone(attempt: Attempt): Script {
  return waitUntil('`running` shows a clone', () => attempt.seen.running.length > 0, repairLimitMs(attempt));
}

/** Two tables lag on different backends, each of which has the other table whole. Gives those two. */
function* crossedBacklog(attempt: Attempt): Script<readonly string[]> {
  const lagging = attempt.backends.slice(0, 2);
  const buckets = 2 * (yield* tabletsToFillSlots(attempt));
  for (const table of ['t1', 't2']) yield* create(attempt, { table, buckets, writeQuorum: 'ONE' });
  yield* carryOut(attempt, ...switched('stallClones', lagging));
  for (const [nth, backend] of lagging.entries()) yield* missLoad(attempt, [backend], `t${nth + 1}`);
  yield* awaitClone(attempt);
  return lagging;
}

/** Whether as many clones run on a path of the backend as it has slots. Waiting tasks may hold the rest, where slots are taken in turn. */
function isFull(attempt: Attempt, backend: string): boolean {
  const { slots, running } = attempt.seen;
  const users = (path: SlotsRow): number => running.filter((task) => Slots.areUsedBy(task, path)).length;
  const needed = ({ TotalSlots, AvailSlots }: SlotsRow): number =>
    attempt.design.slots === 'in turn' && AvailSlots <= 0 ? 1 : Math.max(1, TotalSlots);
  return slots.some((path) => path.BeId === idOf(attempt, backend) && users(path) >= needed(path));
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
  if (canLag(attempt.profile) && !offersQuorum(attempt.profile, 'ONE')) return yield* crossingRepairs(attempt);
  const [source = ''] = attempt.backends;
  const others = attempt.backends.slice(canLag(attempt.profile) ? 1 : 2);
  yield* backlogOn(attempt, others);
  yield* saturate(attempt, source, fullSource);
  yield* drain(attempt, others);
}

/**
 * Under MAJORITY a tablet always has several sources, so it takes two tables to make one of them busy. Their repairs need the same paths in
 * opposite directions, which also brings about a deadlock if slots are taken in turn and in no fixed order.
 */
function* crossingRepairs(attempt: Attempt): Script {
  const lagging = yield* crossedBacklog(attempt);
  const busy = (): string | undefined => sourcesOf(attempt).find((source) => isFull(attempt, source));
  if (attempt.seen.slots.length === 0) throw new ObstacleError('the target shows no `slots`');
  // Clones that spread over all sources may fill only their destinations.
  yield* waitFor(() => busy() !== undefined, repairStartMs(attempt.profile));
  const full = busy() ?? attempt.backends.find((backend) => isFull(attempt, backend));
  yield* saturate(attempt, full ?? lagging[0] ?? '', fullSource);
  yield* drain(attempt, lagging);
}

/** The backends from which the running clones copy. */
function sourcesOf({ seen }: Attempt): readonly string[] {
  return seen.running.map(({ SrcBe }) => Cluster.backendName(seen, SrcBe));
}

function* opposedRepairs(attempt: Attempt): Script {
  const lagging = yield* crossedBacklog(attempt);
  yield* waitFor(() => false, repairStartMs(attempt.profile));
  yield* drain(attempt, lagging);
}

/** Clones lose their source, or are made to fail. Where the target can crash, the next ones lose their destination. */
function* brokenClones(attempt: Attempt): Script {
  const [first = '', destination = ''] = attempt.backends;
  yield* backlogOn(attempt, [destination]);
  const source = sourcesOf(attempt).find((each) => attempt.backends.includes(each) && each !== destination) ?? first;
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
  return ({ capabilities, profile }: Setup) => [
    ...basics,
    ...(!canLag(profile) || crashes.every((each) => capabilities.has(each)) ? crashes : otherwise),
  ];
}

function withoutBacklog(profile: Profile): string | undefined {
  return withoutTables(profile) ?? withoutLag(profile);
}

/** The fixed scenarios of clone slots. */
export const slotScenarios: readonly FixedScenario[] = [
  {
    name: 'a destination is busy',
    goals: [fullDestination, timedOut, drained],
    topology: plainCluster(3),
    needs: needing('failWrites'),
    whyImpossible: withoutTables,
    script: busyDestination,
  },
  {
    name: 'a source is busy',
    goals: [fullSource, drained],
    topology: plainCluster(3),
    needs: needing('failWrites'),
    topologyFor: (profile) => (canLag(profile) ? undefined : plainCluster(4)),
    whyImpossible: withoutTables,
    script: busySource,
  },
  {
    name: 'backends have two disks',
    goals: [drained],
    topology: plainCluster(2, () => [plainDisk, plainDisk]),
    needs: needing('failWrites'),
    isAdditional: true,
    topologyFor: clusterForLagging(1, [plainDisk, plainDisk]),
    whyImpossible: withoutBacklog,
    script: severalPaths,
  },
  {
    name: 'clones break off',
    goals: [failed, drained],
    topology: plainCluster(2),
    needs: needing('failWrites', 'failClones'),
    isAdditional: true,
    topologyFor: clusterForLagging(1),
    whyImpossible: withoutBacklog,
    script: brokenClones,
  },
  {
    name: 'a free backend is busy',
    goals: [fullClones],
    topology: plainCluster(4),
    needs: needing(...crashes),
    isAdditional: true,
    whyImpossible: withoutTables,
    script: busySpare,
  },
  {
    name: 'repairs need two paths in opposite directions',
    goals: [drained],
    topology: plainCluster(2),
    topologyFor: clusterForLagging(1),
    needs: needing('failWrites'),
    isAdditional: true,
    whyImpossible: (profile) =>
      designOf(profile).slots === 'together' ? 'no task holds a slot while it waits' : withoutBacklog(profile),
    script: opposedRepairs,
  },
];

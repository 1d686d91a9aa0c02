import type { TabletView } from '../../../adapters/adapter.ts';
import { addBackend, fault, noBalance, query, wait } from '../../../model/commands/script.ts';
import { designOf, mostLagging } from '../../../model/design.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { majorityOf } from '../../../model/replication/decisions/quorum.ts';
import { Cluster, Tablets, Tasks } from '../../../properties/questions/index.ts';
import type { Attempt, FixedScenario } from './attempt.ts';
import { bug, type Goal, ObstacleError, type Script, type Setup } from './definition.ts';
import { clusterForLagging, withoutLag } from './designs.ts';
import { carryOut, ifSupported, waitFor } from './steps.ts';
import {
  allTabletsOf,
  awaitBackends,
  awaitHealth,
  awaitRepairs,
  checkedQuery,
  create,
  idOf,
  isCompleteOn,
  repairStartMs,
  replacementStartMs,
  start,
  stop,
  tabletsOf,
  write,
} from './tabletSteps.ts';

const caughtUp: Goal = {
  id: 'clones/caughtUp',
  situation: 'replicas miss loads and are repaired',
  decides: ['CL-1', 'SC-24'],
  exposes: [
    bug('a lagging replica that is replaced', 'CL-1', 'lagging-replica-replaced'),
    bug('tablets that are never repaired', 'SC-24', 'checker-skips-tablets', 'failed-version-survives-repair'),
  ],
};

const repairedRead: Goal = {
  id: 'clones/repairedRead',
  situation: 'a query that only the repaired replicas can answer',
  decides: ['CL-1', 'SC-24'],
  exposes: [bug('a repair that leaves rows out', 'DU-1', 'gap-lost-with-restart')],
};

const replaced: Goal = {
  id: 'clones/replaced',
  situation: 'replicas are lost while no backend is free, and are replaced once one is',
  decides: ['SC-11', 'SC-24'],
  exposes: [
    bug('a copy onto a dead backend', 'SC-11', 'dead-destination'),
    bug('two replicas on one backend', 'SC-11', 'destination-already-holds-one'),
    bug('a surplus replica that stays', 'SC-24', 'more-than-n-is-healthy'),
  ],
};

const interrupted: Goal = {
  id: 'clones/interrupted',
  situation: 'a load and a crash while replicas are copied',
  decides: ['SC-24'],
  exposes: [],
  // Without `stallClones`, a clone may end before it is seen.
  isOptional: true,
};

const layout = { partitions: ['p1', 'p2'], buckets: 2, writeQuorum: 'ONE' };

function holdsAll(attempt: Attempt, backend: string): boolean {
  return allTabletsOf(attempt, 't1', (tablet) => isCompleteOn(attempt, tablet, backend));
}

function awaitCopies(attempt: Attempt, spare: string): Script {
  return awaitRepairs(attempt, `${spare} has a copy of each replica that was lost`, () => holdsAll(attempt, spare));
}

/** Reads `t1` from one backend alone, whatever versions the target claims for it. Gives the reason if that fails. */
function* readOnlyFrom(attempt: Attempt, backend: string): Script<string | undefined> {
  const others = attempt.seen.backends.filter(({ name, alive }) => alive && name !== backend).map(({ name }) => name);
  if (attempt.design.reads === 'quorum') return yield* readBesideLagging(attempt, backend, others);
  yield* stop(attempt, ...others);
  const obstacle = yield* checkedQuery(attempt, 't1', 'DU-1');
  // A clone may have brought its rows only into memory.
  if (attempt.setup.topology === undefined) {
    yield* stop(attempt, backend);
    yield* start(attempt, backend);
    yield* checkedQuery(attempt, 't1', 'DU-1');
  }
  return obstacle;
}

/** Where a read needs a majority, the other replicas of that majority are made to lag, so that they cannot answer in its place. */
function* readBesideLagging(attempt: Attempt, backend: string, others: readonly string[]): Script<string | undefined> {
  const holders = others.filter((other) => holdsAll(attempt, other));
  const replicas = Math.max(...tabletsOf(attempt).map((tablet) => tablet.replicas.length));
  const voters = holders.slice(0, majorityOf(replicas) - 1);
  yield* readReplicasOn(attempt, backend);
  yield* stop(attempt, backend);
  yield* start(attempt, backend);
  yield* stop(attempt, ...voters);
  yield* writeIfEnough(attempt);
  yield* stop(attempt, ...holders.slice(voters.length));
  yield* start(attempt, ...voters);
  return yield* checkedQuery(attempt, 't1', 'DU-1');
}

/** Loads `t1`, unless the weakest quorum of the design needs more replicas than are complete. */
function* writeIfEnough(attempt: Attempt): Script {
  const hasQuorum = (tablet: TabletView): boolean => {
    const sound = Tablets.completeRows(tablet).filter(({ Status }) => Status === 'OK');
    return tablet.replicationNum - sound.length <= mostLagging(attempt.profile, tablet.replicationNum);
  };
  if (attempt.design.writeQuorums.includes('ONE') || allTabletsOf(attempt, 't1', hasQuorum)) yield* write(attempt);
}

/** The backend crashes, and misses two loads. */
function* missLoads(attempt: Attempt, backend: string): Script {
  yield* stop(attempt, backend);
  yield* write(attempt);
  yield* write(attempt);
}

/** Two replicas lag by different numbers of loads, so one of them is a wrong source for the other. */
function* catchUp(attempt: Attempt): Script {
  const [last = '', other = ''] = attempt.backends.toReversed();
  yield* create(attempt, layout);
  yield* write(attempt);
  yield* missLoads(attempt, last);
  yield* missLoads(attempt, other);
  const whyUnchecked = attempt.watchChecks('CL-1');
  yield* start(attempt, other, last);
  yield query;
  yield* awaitHealth(attempt);
  const isRepairedInPlace = attempt.ended.some(
    (task) => task.Status === 'VERSION_INCOMPLETE' && Tasks.isFinishedClone(task),
  );
  attempt.conclude(caughtUp, isRepairedInPlace ? whyUnchecked() : 'no finished task had the Status VERSION_INCOMPLETE');
  attempt.conclude(repairedRead, yield* readOnlyFrom(attempt, last));
}

/** Creates `t1` on all backends but the last one, which is down. Gives that one, and the last one that holds replicas. */
export function* tableBesideSpare(
  attempt: Attempt,
  buckets = layout.buckets,
): Script<{ spare: string; holder: string }> {
  if (attempt.design.groups === 'one') return yield* groupBesideSpare(attempt);
  const [spare = '', holder = ''] = attempt.backends.toReversed();
  yield* ifSupported(attempt, noBalance);
  yield* stop(attempt, spare);
  yield* create(attempt, { ...layout, buckets, replicationNum: attempt.backends.length - 1 });
  yield* write(attempt);
  return { spare, holder };
}

/** A single group has all backends that are there at the start, so the free one is added. */
function* groupBesideSpare(attempt: Attempt): Script<{ spare: string; holder: string }> {
  const spare = `b${attempt.backends.length + 1}`;
  yield* create(attempt, layout);
  yield* write(attempt);
  yield* ifSupported(attempt, noBalance);
  yield* carryOut(attempt, addBackend(spare));
  yield* awaitBackends(attempt, [spare], 'alive');
  yield* stop(attempt, spare);
  return { spare, holder: attempt.backends.at(-1) ?? '' };
}

/** While the only free backend is down, every destination is a wrong one. */
function* replace(attempt: Attempt): Script {
  const { profile, isRealTime, isRetry, setup } = attempt;
  const startMs = replacementStartMs(attempt);
  const { spare, holder } = yield* tableBesideSpare(attempt);
  // SC-11 excuses a dead destination for as long as load statistics may be old.
  if (!isRealTime || isRetry) yield wait(profile.statisticsIntervalMs + 3 * profile.schedulerIntervalMs);
  const [whyUnchecked, excuse] = [attempt.watchChecks('SC-11'), attempt.watchExcuses('SC-11')];
  yield* stop(attempt, holder);
  yield* writeIfEnough(attempt);
  yield* waitFor(() => false, startMs + profile.cloneDurationMs);
  if (excuse() !== undefined) throw new ObstacleError(excuse() ?? '');
  yield* start(attempt, spare);
  yield* awaitCopies(attempt, spare);
  attempt.conclude(replaced, whyUnchecked());
  yield* start(attempt, holder);
  yield* awaitHealth(attempt);
  if (setup.topology === undefined && holdsAll(attempt, spare)) yield* readOnlyFrom(attempt, spare);
  else yield* readReplicasOn(attempt, spare);
}

function* readReplicasOn(attempt: Attempt, backend: string): Script {
  for (const { table, partition, bucket } of tabletsOf(attempt))
    yield* ifSupported(attempt, { do: 'readReplica', table, partition, bucket, backend });
  yield query;
}

/** Gives a clone to the backend the time to begin, and says whether one was seen running. */
function* awaitClone(attempt: Attempt, backend: string, limitMs = repairStartMs(attempt.profile)): Script<boolean> {
  const isRunning = (): boolean => attempt.seen.running.some(({ DestBe }) => DestBe === idOf(attempt, backend));
  yield* waitFor(
    () => isRunning() || holdsAll(attempt, backend),
    limitMs,
    attempt.can('stallClones') ? undefined : 1000,
  );
  return isRunning();
}

/** The destination of a repair crashes. The next repair meets a load, and a free backend that invites a full clone. */
function* disturbedRepairs(attempt: Attempt): Script {
  const { spare, holder } = yield* tableBesideSpare(attempt);
  const stall = (on: boolean): Script => ifSupported(attempt, fault('stallClones', holder, on));
  yield* missLoads(attempt, holder);
  yield* stall(true);
  yield* start(attempt, holder);
  if (yield* awaitClone(attempt, holder)) attempt.conclude(interrupted);
  yield* stop(attempt, holder);
  yield* start(attempt, holder);
  yield* stall(false);
  yield* awaitHealth(attempt);
  yield* missLoads(attempt, holder);
  yield* stall(true);
  yield* start(attempt, holder, spare);
  yield* awaitClone(attempt, holder);
  yield* write(attempt);
  yield* stall(false);
  yield* awaitHealth(attempt);
  if (holdsAll(attempt, holder)) yield* readOnlyFrom(attempt, holder);
}

/** The source of a clone to this backend crashes, and the next clone meets a load. */
function* loseSource(attempt: Attempt, destination: string, startMs: number): Script {
  if (!(yield* awaitClone(attempt, destination, startMs))) return;
  const { SrcBe = '' } = attempt.seen.running.find(({ DestBe }) => DestBe === idOf(attempt, destination)) ?? {};
  const source = Cluster.backendWithId(attempt.seen, SrcBe);
  if (source?.alive !== true) return;
  yield* stop(attempt, source.name);
  yield* start(attempt, source.name);
  if (yield* awaitClone(attempt, destination)) yield* writeIfEnough(attempt);
  yield* ifSupported(attempt, fault('stallClones', destination, false));
  yield* awaitCopies(attempt, destination);
  yield* readOnlyFrom(attempt, destination);
  attempt.conclude(interrupted);
}

function* fullCloneLosesSource(attempt: Attempt): Script {
  const { spare, holder } = yield* tableBesideSpare(attempt);
  yield* start(attempt, spare);
  yield* ifSupported(attempt, fault('stallClones', spare));
  yield* stop(attempt, holder);
  yield* loseSource(attempt, spare, replacementStartMs(attempt));
}

function* catchUpLosesSource(attempt: Attempt): Script {
  const last = attempt.backends.at(-1) ?? '';
  yield* create(attempt, layout);
  yield* missLoads(attempt, last);
  yield* ifSupported(attempt, fault('stallClones', last));
  yield* start(attempt, last);
  yield* loseSource(attempt, last, repairStartMs(attempt.profile));
}

const needs = () => ['createTable', 'load', 'query', 'advance', 'crashBackend', 'restartBackend'] as const;

function needsSpare({ profile }: Setup) {
  return [...needs(), ...(designOf(profile).groups === 'one' ? (['addBackend'] as const) : [])];
}

/** The fixed scenarios of incremental and full clones. */
export const cloneScenarios: readonly FixedScenario[] = [
  {
    name: 'replicas catch up',
    goals: [caughtUp, repairedRead],
    topology: plainCluster(3),
    topologyFor: clusterForLagging(2),
    whyImpossible: withoutLag,
    isWaivedByDesign: true,
    needs,
    script: catchUp,
  },
  { name: 'a backend is lost', goals: [replaced], topology: plainCluster(4), needs: needsSpare, script: replace },
  {
    name: 'only one replica is left',
    goals: [replaced],
    topology: plainCluster(3),
    needs: needsSpare,
    isAdditional: true,
    script: replace,
  },
  {
    name: 'a full clone loses its source',
    goals: [interrupted],
    topology: plainCluster(4),
    needs: needsSpare,
    isAdditional: true,
    script: fullCloneLosesSource,
  },
  {
    name: 'an incremental clone loses its source',
    goals: [interrupted],
    topology: plainCluster(3),
    needs,
    isAdditional: true,
    whyImpossible: withoutLag,
    script: catchUpLosesSource,
  },
  {
    name: 'repairs are disturbed',
    goals: [interrupted],
    topology: plainCluster(4),
    needs: needsSpare,
    isAdditional: true,
    whyImpossible: withoutLag,
    script: disturbedRepairs,
  },
];

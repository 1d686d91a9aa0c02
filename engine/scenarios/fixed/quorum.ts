import { crash, createTable, fault, noBalance, wait } from '../../../model/commands/script.ts';
import { allQuorums, nearestQuorum, offersQuorum } from '../../../model/design.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Profile } from '../../../model/profile.ts';
import { majorityOf, quorumSize, type WriteQuorum } from '../../../model/replication/decisions/quorum.ts';
import type { Command } from '../../../model/scenario.ts';
import { hasFixedPrimary } from '../../../properties/questions/index.ts';
import type { Attempt, FixedScenario } from './attempt.ts';
import { bug, type Goal, type Script } from './definition.ts';
import { withoutTables } from './designs.ts';
import { answerText, carryOut, ifSupported } from './steps.ts';
import { awaitBackends, checkedLoad, checkedQuery, create, newLoad, start, stop, write } from './tabletSteps.ts';

const justEnough: Goal = {
  id: 'quorum/justEnough',
  situation: 'a load with just enough living replicas',
  decides: ['WQ-3', 'WQ-12'],
  exposes: [
    bug(
      'a write that fails although it has its quorum',
      'WQ-12',
      'all-replicas-must-live',
      'quorum-plus-one-admits',
      'one-means-majority',
    ),
  ],
};

const oneTooFew: Goal = {
  id: 'quorum/oneTooFew',
  situation: 'a load with one living replica too few',
  decides: ['WQ-3', 'WQ-6', 'WQ-13'],
  exposes: [bug('one acknowledgement too few', 'WQ-13', 'one-acknowledgement-short', 'quorums-swapped')],
};

const readAfterRefusal: Goal = {
  id: 'quorum/readAfterRefusal',
  situation: 'a query after a refused load and the return of its replicas',
  decides: ['WQ-6'],
  exposes: [bug('a refused write that appears later', 'WQ-6', 'refused-load-appears-later')],
};

const readAfterOutage: Goal = {
  id: 'quorum/readAfterOutage',
  situation: 'rows are written, all their holders crash and come back, and the rows are read',
  decides: ['DU-1'],
  exposes: [
    bug('rows kept only in memory', 'DU-1', 'rows-only-in-memory'),
    bug('a read from a lagging replica', 'DU-1', 'lagging-replica-read', 'gap-lost-with-restart'),
  ],
};

const failingWrite: Goal = {
  id: 'quorum/failingWrite',
  situation: 'loads while living backends fail to write',
  decides: ['WQ-12', 'WQ-13'],
  exposes: [bug('one failing replica that fails the whole write', 'WQ-12', 'any-failure-fails-the-load')],
  // A load may fail with the replica through which it is written.
  isOptional: true,
};

const oneTabletShort: Goal = {
  id: 'quorum/oneTabletShort',
  situation: 'a load of which only some tablets lack their quorum',
  decides: ['WQ-3', 'WQ-6', 'WQ-13'],
  exposes: [],
  // A target may put all tablets on the same backends.
  isOptional: true,
};

const unnoticedCrash: Goal = {
  id: 'quorum/unnoticedCrash',
  situation: 'loads right after a crash, and a query after the lagging replicas have come back together',
  decides: ['WQ-3', 'WQ-13', 'DU-1'],
  exposes: [],
};

/** A table for each write quorum of the design. `t1` has the usual one. */
function quorumsOf({ profile }: Attempt): readonly (readonly [table: string, quorum: WriteQuorum])[] {
  const usual = nearestQuorum(profile, 'MAJORITY');
  const others = [
    ['t2', 'ONE'],
    ['t3', 'ALL'],
  ] as const;
  return [['t1', usual], ...others.filter(([, quorum]) => quorum !== usual && offersQuorum(profile, quorum))];
}

function tablesOf(attempt: Attempt): readonly string[] {
  return quorumsOf(attempt).map(([table]) => table);
}

function tableWith(attempt: Attempt, wanted: WriteQuorum): string | undefined {
  return quorumsOf(attempt).find(([, quorum]) => quorum === wanted)?.[0];
}

/** A table of each write quorum, with rows on every backend. A quorum that the design lacks must be refused. */
function* loadedTables(attempt: Attempt): Script {
  for (const [table, writeQuorum] of quorumsOf(attempt)) {
    yield* create(attempt, { table, writeQuorum, ...(table === 't1' && { buckets: 2, partitions: ['p1', 'p2'] }) });
    yield* write(attempt, table);
  }
  for (const writeQuorum of attempt.design.groups === 'tables' ? allQuorums : [])
    if (!offersQuorum(attempt.profile, writeQuorum)) yield createTable({ table: 't4', writeQuorum });
}

function* readAll(attempt: Attempt): Script {
  for (const table of tablesOf(attempt)) yield { do: 'query', table };
}

/** Loads each table whose quorum so many backends meet, or miss by one. */
function* loadAroundQuorums(attempt: Attempt, writing: number, enough: Goal, tooFew: Goal): Script {
  for (const [table, quorum] of quorumsOf(attempt)) {
    const spare = writing - quorumSize(attempt.backends.length, quorum);
    if (spare >= 0) attempt.conclude(enough, yield* checkedLoad(attempt, table, 'loaded', 'WQ-3', 'WQ-12'));
    if (spare === -1) attempt.conclude(tooFew, yield* checkedLoad(attempt, table, 'refused', 'WQ-6', 'WQ-13'));
  }
  yield* readAll(attempt);
}

/** Crashes the first of these backends that the target lets crash. */
function* crashNext(attempt: Attempt, living: readonly string[]): Script<string | undefined> {
  for (const backend of living) {
    yield crash(backend);
    if (attempt.outcome.kind === 'done') return backend;
  }
  attempt.conclude(readAfterOutage, answerText(crash(living.at(-1) ?? ''), attempt.outcome));
  return undefined;
}

/** Crashes one backend after the other, with loads in between. Gives those that are down, the first to crash first. */
function* crashInTurn(attempt: Attempt, order: readonly string[]): Script<readonly string[]> {
  const down: string[] = [];
  while (down.length < order.length) {
    const backend = yield* crashNext(
      attempt,
      order.filter((each) => !down.includes(each)),
    );
    if (backend === undefined) return down;
    down.push(backend);
    yield* awaitBackends(attempt, [backend], 'dead');
    // If every table has the quorum ONE, only the last crash leaves too few.
    if (down.length < order.length || attempt.design.writeQuorums.every((quorum) => quorum === 'ONE'))
      yield* loadAroundQuorums(attempt, order.length - down.length, justEnough, oneTooFew);
  }
  yield newLoad(attempt, tableWith(attempt, 'ONE') ?? 't1');
  return down;
}

function repairRound({ checkerIntervalMs, schedulerIntervalMs, cloneDurationMs }: Profile): Command {
  return wait(checkerIntervalMs + schedulerIntervalMs + cloneDurationMs);
}

/** Refused rows may surface with a repair or with the next load, and a repair may copy in the wrong direction. */
function* readAfterRecovery(attempt: Attempt): Script {
  yield* readAll(attempt);
  yield repairRound(attempt.profile);
  // The table that needs all replicas has none that lags, so it must take a load even if nothing is ever repaired.
  const whole = tableWith(attempt, 'ALL');
  if (whole !== undefined) attempt.conclude(justEnough, yield* checkedLoad(attempt, whole, 'loaded', 'WQ-3', 'WQ-12'));
  for (const table of tablesOf(attempt).filter((each) => each !== whole)) yield newLoad(attempt, table);
  for (const table of tablesOf(attempt)) {
    const obstacle = yield* checkedQuery(attempt, table, 'DU-1', 'WQ-6');
    attempt.conclude(readAfterRefusal, obstacle);
    attempt.conclude(readAfterOutage, attempt.outcome.kind === 'answered' ? undefined : obstacle);
  }
}

/**
 * The backend that has missed most comes back first and alone: it can neither hide behind the others nor copy from them. Then the one that
 * has met all refused loads must answer alone, or with as few others as a read needs.
 */
function* restartInTurn(attempt: Attempt, [first, ...others]: readonly string[]): Script {
  if (first === undefined) return;
  yield* start(attempt, first);
  yield* readAll(attempt);
  yield wait(1000);
  yield* readAll(attempt);
  yield* start(attempt, ...others.slice(-1));
  yield* readAll(attempt);
  const needsMajority = attempt.design.reads === 'quorum';
  const voters = needsMajority ? others.slice(0, majorityOf(attempt.backends.length) - 2) : [];
  yield* needsMajority ? start(attempt, ...voters) : stop(attempt, first);
  attempt.conclude(readAfterRefusal, yield* checkedQuery(attempt, 't1', 'DU-1', 'WQ-6'));
  yield* readAll(attempt);
  yield* start(attempt, ...(needsMajority ? [] : [first]), ...others.slice(voters.length, -1));
}

function* outage(attempt: Attempt, order: readonly string[]): Script {
  yield* loadedTables(attempt);
  const down = yield* crashInTurn(attempt, hasFixedPrimary(attempt.profile) ? attempt.backends.toReversed() : order);
  yield* restartInTurn(attempt, down);
  yield* readAfterRecovery(attempt);
}

function* failingWrites(attempt: Attempt): Script {
  const { backends } = attempt;
  yield* loadedTables(attempt);
  for (const [nth, backend] of backends.slice(1).toReversed().entries()) {
    yield* carryOut(attempt, fault('failWrites', backend));
    yield* loadAroundQuorums(attempt, backends.length - nth - 1, failingWrite, failingWrite);
  }
  yield* carryOut(attempt, ...backends.slice(1).map((backend) => fault('failWrites', backend, false)));
  for (const table of tablesOf(attempt)) yield newLoad(attempt, table);
  yield* readAll(attempt);
}

/** Tablets with one replica each lie on different backends, and nothing can repair them. */
function* scatteredTablets(attempt: Attempt): Script {
  yield* ifSupported(attempt, noBalance);
  yield* create(attempt, { replicationNum: 1, partitions: ['p1', 'p2'], buckets: 2 });
  yield* write(attempt);
  for (const backend of attempt.backends.slice(1)) {
    yield* stop(attempt, backend);
    yield newLoad(attempt, 't1');
    if (attempt.outcome.kind === 'refused') attempt.conclude(oneTabletShort);
    yield* start(attempt, backend);
    yield* write(attempt);
    yield* checkedQuery(attempt, 't1', 'DU-1');
  }
}

/** The target may still count on a backend that has just crashed, and lagging replicas may copy from each other. */
function* suddenCrashes(attempt: Attempt): Script {
  const { backends, profile } = attempt;
  const [first = '', second = '', survivor = ''] = hasFixedPrimary(profile) ? backends.toReversed() : backends;
  yield* loadedTables(attempt);
  const down: string[] = [];
  for (const short of [tableWith(attempt, 'ALL') ?? 't1', 't1']) {
    const backend = yield* crashNext(
      attempt,
      [first, second, survivor].filter((each) => !down.includes(each)),
    );
    if (backend !== undefined) down.push(backend);
    yield newLoad(attempt, short);
  }
  yield* awaitBackends(attempt, down, 'dead');
  const lenient = tableWith(attempt, 'ONE');
  if (lenient !== undefined) yield* write(attempt, lenient);
  yield* start(attempt, ...down);
  yield repairRound(profile);
  for (const table of tablesOf(attempt)) attempt.conclude(unnoticedCrash, yield* checkedQuery(attempt, table, 'DU-1'));
  yield crash(survivor);
  yield* readAll(attempt);
}

const basics = ['createTable', 'load', 'query', 'advance'] as const;
const withCrashes = () => [...basics, 'crashBackend', 'restartBackend'] as const;
const ofOutage = [justEnough, oneTooFew, readAfterRefusal, readAfterOutage];

/** The fixed scenarios of the write quorum. Only an even number of replicas tells half of them from a majority. */
export const quorumScenarios: readonly FixedScenario[] = [
  {
    name: 'all backends crash',
    goals: ofOutage,
    topology: plainCluster(3),
    needs: withCrashes,
    script: (attempt) => outage(attempt, attempt.backends),
  },
  {
    name: 'four backends crash in reverse order',
    goals: ofOutage,
    topology: plainCluster(4),
    needs: withCrashes,
    isAdditional: true,
    script: (attempt) => outage(attempt, attempt.backends.toReversed()),
  },
  {
    name: 'two backends crash unnoticed',
    goals: [unnoticedCrash],
    topology: plainCluster(3),
    needs: withCrashes,
    isAdditional: true,
    script: suddenCrashes,
  },
  {
    name: 'writes fail',
    goals: [failingWrite],
    topology: plainCluster(3),
    needs: () => [...basics, 'failWrites'],
    isAdditional: true,
    script: failingWrites,
  },
  {
    name: 'some tablets lose their quorum',
    goals: [oneTabletShort],
    topology: plainCluster(3),
    needs: withCrashes,
    isAdditional: true,
    whyImpossible: withoutTables,
    script: scatteredTablets,
  },
];

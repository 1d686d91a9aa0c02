import {
  addBackend,
  createTable,
  noBalance,
  query,
  resumeBalance,
  switched,
  wait,
} from '../../../model/commands/script.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import { Cluster, Tablets, Tasks } from '../../../properties/questions/index.ts';
import { STATISTICS_MS } from '../scripts/goals/script.ts';
import type { Attempt, FixedScenario } from './attempt.ts';
import { bug, type Goal, ObstacleError, type Script, type Setup } from './definition.ts';
import { withoutTables } from './designs.ts';
import { carryOut, ifSupported, waitFor } from './steps.ts';
import { awaitBackends, awaitRepairs, create, idOf, isHealthy, start, stop, write } from './tabletSteps.ts';
import { awaitTimeout, shortenTimeouts } from './timeouts.ts';

const picked: Goal = {
  id: 'balancing/picked',
  situation: 'moves are picked while the load statistics are uneven',
  decides: ['LB-10'],
  exposes: [bug('a move to the fuller backend', 'LB-10', 'moves-to-the-fuller-backend')],
};

const aimed: Goal = {
  id: 'balancing/aimed',
  situation: 'a move shows its destination',
  decides: ['LB-14'],
  exposes: [],
};

const copying: Goal = {
  id: 'balancing/copying',
  situation: 'a move is seen while it copies, and after it has ended',
  decides: ['LB-8'],
  exposes: [bug('a move that removes before it copies', 'LB-8', 'high-copy-removed-first')],
};

const nearlyAllHeld: Goal = {
  id: 'balancing/nearlyAllHeld',
  situation: 'moves to a backend that already holds old and new tablets of their source',
  decides: ['LB-14'],
  exposes: [bug('a move onto a replica of the same tablet', 'LB-14', 'destination-already-holds-one')],
  // A balancer may pick all moves to an added backend at once, while that has no old tablet.
  isOptional: true,
};

const givenUp: Goal = {
  id: 'balancing/givenUp',
  situation: 'a move hangs until it times out',
  decides: ['LB-8'],
  exposes: [],
  // Whether clones time out is no main promise.
  isOptional: true,
};

const otherMedium: Goal = {
  id: 'balancing/otherMedium',
  situation: 'moves are picked while the emptiest backend has another storage medium than the fullest',
  decides: ['LB-10'],
  exposes: [],
  // A system need not tell media apart.
  isOptional: true,
};

const otherDisk: Goal = {
  id: 'balancing/otherDisk',
  situation: 'moves are picked among backends that each have disks of both storage media',
  decides: ['LB-10'],
  exposes: [],
  isOptional: true,
};

/** Longer than LB-19 lets uneven load go without a move. */
const MOVE_LIMIT_MS = 260_000;

/** LB-10 checks a move only by statistics that were seen shortly before or after it. */
const CLOSE_MS = 5_000;

const SHOW_ENDS = 'Show the SrcBe and DestBe of each move once it runs';
const SHOW_STATISTICS = `${SHOW_ENDS}, its Create on the clock of nowMs, and in \`load\` the statistics that it was picked by`;

function withRemedy(obstacle: string | undefined, remedy: string): string | undefined {
  return obstacle && `${obstacle}. ${remedy}`;
}

/** A cluster that the kit has not made would keep an added backend. */
function addsBackend({ capabilities, topology }: Setup): boolean {
  return topology === undefined && (capabilities.has('addBackend') || !capabilities.has('restartBackend'));
}

/**
 * One backend lacks `t1`, of which all others have every tablet. It has all of `t2` and `t4`, to which no move may add, and maybe some of `t3`,
 * which could move the wrong way.
 */
function* unevenTables(attempt: Attempt, adds: boolean): Script<readonly string[]> {
  const all = adds ? [...attempt.backends, `b${attempt.backends.length + 1}`] : attempt.backends;
  const empty = all.at(-1) ?? '';
  if (!adds) {
    yield* create(attempt, { table: 't4', buckets: 2 });
    yield* stop(attempt, empty);
  }
  yield* create(attempt, { replicationNum: all.length - 1, buckets: 4 * all.length });
  if (attempt.can('load')) yield* write(attempt);
  yield* adds ? carryOut(attempt, addBackend(empty)) : start(attempt, empty);
  yield* awaitBackends(attempt, [empty], 'alive');
  yield* waitFor(() => attempt.seen.backends.every(({ disks }) => disks.length > 0), STATISTICS_MS);
  yield* create(attempt, { table: 't2', replicationNum: all.length, buckets: all.length });
  yield* create(attempt, { table: 't3', replicationNum: 1, buckets: all.length });
  return all;
}

function movesIn({ seen, ended }: Attempt) {
  return [...seen.pending, ...seen.running, ...ended].filter(Tasks.isMove);
}

/** A release may cancel all moves of a round before they begin. */
function hasMoveBegun(attempt: Attempt): boolean {
  return movesIn(attempt).some(({ State }) => State === 'RUNNING' || State === 'FINISHED');
}

/** Waits until a move has begun. A running StarRocks ends shorter waits at once while it is at rest, and this one with the first move. */
function* awaitMove(attempt: Attempt, hasBegun: () => boolean): Script<boolean> {
  if (attempt.isRealTime && attempt.setup.topology !== undefined)
    for (let ms = 0; ms < MOVE_LIMIT_MS && !hasBegun(); ms += STATISTICS_MS) yield wait(STATISTICS_MS);
  else yield* waitFor(hasBegun, MOVE_LIMIT_MS, attempt.can('stallClones') ? CLOSE_MS : 1000);
  return hasBegun();
}

/** Whether the numbers of replicas on the backends differ by at most so many. */
function isEven({ seen }: Attempt, gap: number): boolean {
  const counts = seen.backends.map(({ id }) => Tablets.countOn(Cluster.allTablets(seen), id));
  return Math.max(...counts) - Math.min(...counts) <= gap;
}

/** Follows the moves until the load is even, or until a round of the statistics brings no new one. */
function* followMoves(attempt: Attempt, note: () => void): Script {
  const { profile, isRealTime } = attempt;
  const most = 2 * Cluster.allTablets(attempt.seen).length;
  for (let count = 0; count < movesIn(attempt).length && count < most && !isEven(attempt, 1);) {
    count = movesIn(attempt).length;
    const hasNews = (): boolean => {
      note();
      return movesIn(attempt).length > count || isEven(attempt, 1);
    };
    yield* waitFor(hasNews, profile.statisticsIntervalMs + CLOSE_MS, isRealTime ? 1000 : CLOSE_MS);
  }
}

function* awaitFinishedMove(attempt: Attempt): Script {
  // If the stalled moves have timed out, the next ones come only with new statistics.
  yield* awaitMove(attempt, () => hasMoveBegun(attempt));
  const isWhole = (): boolean =>
    attempt.ended.some((task) => Tasks.isMove(task) && task.State === 'FINISHED') && isHealthy(attempt);
  yield* awaitRepairs(attempt, 'a move has finished, and each tablet has its number of replicas', isWhole);
  yield* ifSupported(attempt, query);
}

/** Whether a move was picked after one from another source had finished, so that it could have taken the same tablet. */
function hasSecondRound(attempt: Attempt): boolean {
  const first = attempt.ended.find((task) => Tasks.isMove(task) && task.State === 'FINISHED');
  return (
    first !== undefined &&
    movesIn(attempt).some(({ Create, SrcBe }) => SrcBe !== first.SrcBe && (Create ?? 0) > (first.Finished ?? 0))
  );
}

/** @param adds whether the nearly empty backend is a new one, or one that was down. */
function* balance(attempt: Attempt, adds: boolean): Script {
  yield* ifSupported(attempt, noBalance);
  const all = yield* unevenTables(attempt, adds);
  // A release moves by numbers of replicas, not by scores. LB-22 checks the direction of such moves.
  const direction = attempt.watchChecks(attempt.profile.balanceBy === 'loadScore' ? 'LB-10' : 'LB-22');
  const [wholeness, spread] = [attempt.watchChecks('LB-8'), attempt.watchChecks('LB-14')];
  let wasCopying = false;
  const note = (): boolean => {
    wasCopying ||= attempt.seen.running.some(Tasks.isMove);
    return hasMoveBegun(attempt);
  };
  yield* ifSupported(attempt, ...switched('stallClones', all), resumeBalance);
  if (attempt.can('stallClones') && (yield* awaitMove(attempt, note))) yield wait(1000);
  yield* ifSupported(attempt, ...switched('stallClones', all, false));
  // LB-19 demands a move only while no fault is in force.
  if (!(yield* awaitMove(attempt, note)))
    throw new ObstacleError(`no task of the Type BALANCE began within ${MOVE_LIMIT_MS / 1000} s`);
  yield* followMoves(attempt, note);
  yield* awaitFinishedMove(attempt);
  const tooQuick = {
    reason: 'each move had ended before it was seen',
    ...(!attempt.can('stallClones') && { unable: ['stallClones' as const] }),
  };
  attempt.conclude(picked, withRemedy(direction(), SHOW_STATISTICS));
  attempt.conclude(aimed, withRemedy(spread(), SHOW_ENDS));
  attempt.conclude(copying, wasCopying ? wholeness() : tooQuick);
  if (!adds || hasSecondRound(attempt)) attempt.conclude(nearlyAllHeld, spread());
}

/** The balancer must follow when other backends become the emptiest. Two come at once, so that the newest is not always the right choice. */
function* furtherBackends(attempt: Attempt): Script {
  yield* balance(attempt, true);
  const added = [1, 2].map((nth) => `b${attempt.seen.backends.length + nth}`);
  yield* carryOut(attempt, ...added.map((name) => addBackend(name)));
  for (const name of added) {
    const isDestination = (): boolean => movesIn(attempt).some(({ DestBe }) => DestBe === idOf(attempt, name));
    // The moves to the other backend may all come first.
    if (!(yield* awaitMove(attempt, isDestination)) && !(yield* awaitMove(attempt, isDestination)))
      throw new ObstacleError(`nothing was moved to ${name}, which was added empty`);
  }
  yield* followMoves(attempt, () => undefined);
}

/** A move that is given up must leave the old replica where it is, and must not end balancing. */
function* hangingMove(attempt: Attempt): Script {
  yield* ifSupported(attempt, noBalance);
  yield* shortenTimeouts(attempt);
  const all = yield* unevenTables(attempt, true);
  yield* ifSupported(attempt, ...switched('stallClones', all), resumeBalance);
  if ((yield* awaitMove(attempt, () => attempt.seen.running.some(Tasks.isMove))) && (yield* awaitTimeout(attempt)))
    attempt.conclude(givenUp);
  // A new backend may make the balancer give up what it has begun.
  yield* waitFor(() => attempt.seen.running.some(Tasks.isMove), CLOSE_MS);
  yield addBackend(`b${all.length + 1}`);
  yield* ifSupported(attempt, ...switched('stallClones', all, false));
  yield* awaitFinishedMove(attempt);
}

/**
 * Two backends with an SSD have the most replicas, and an added one with an HDD has none. Each tablet has one replica, so that a move
 * can only relieve the backend that it reads from, and a wrong one is a violation and no mere note.
 */
function* mixedMedia(attempt: Attempt): Script {
  yield* create(attempt, { replicationNum: 1, buckets: 3 });
  // A system without media may refuse this table.
  yield createTable({ table: 't2', replicationNum: 1, buckets: 24, medium: 'SSD' });
  yield* carryOut(attempt, addBackend('b4'));
  const withinMedium = attempt.watchChecks('LB-15');
  if (!(yield* awaitMove(attempt, () => hasMoveBegun(attempt)))) return;
  yield* followMoves(attempt, () => undefined);
  attempt.conclude(otherMedium, withinMedium());
}

/** Every backend has both media, so a move can go wrong by its choice of a disk alone. The last one has fewer replicas, and emptier disks. */
function* bothMedia(attempt: Attempt): Script {
  const absent = attempt.can('crashBackend', 'restartBackend') ? attempt.backends.slice(-1) : [];
  yield* stop(attempt, ...absent);
  // Small tables pile up on a system that begins each with the same backend. A system without media may refuse some.
  for (const [nth, buckets] of [8, 8, 1, 1, 1, 1, 1, 1].entries())
    yield createTable({ table: `t${nth + 1}`, replicationNum: 1, buckets, medium: nth % 2 === 0 ? 'SSD' : 'HDD' });
  const withinMedium = attempt.watchChecks('LB-15');
  yield* start(attempt, ...absent);
  if (!(yield* awaitMove(attempt, () => hasMoveBegun(attempt)))) return;
  yield* followMoves(attempt, () => undefined);
  attempt.conclude(otherDisk, withinMedium());
}

/** The fixed scenarios of balancing. */
export const balancingScenarios: readonly FixedScenario[] = [
  {
    name: 'one backend is nearly empty',
    goals: [picked, aimed, copying, nearlyAllHeld],
    topology: plainCluster(3),
    needs: (setup) => [
      'createTable',
      'advance',
      ...(addsBackend(setup) ? (['addBackend'] as const) : (['crashBackend', 'restartBackend'] as const)),
    ],
    whyImpossible: withoutTables,
    script: (attempt) => (addsBackend(attempt.setup) ? furtherBackends(attempt) : balance(attempt, false)),
  },
  {
    name: 'a backend was down while a table was created',
    goals: [picked, aimed, copying, nearlyAllHeld],
    topology: plainCluster(4),
    // Without `addBackend` the scenario above is this one.
    needs: () => ['createTable', 'advance', 'addBackend', 'crashBackend', 'restartBackend'],
    isAdditional: true,
    whyImpossible: withoutTables,
    script: (attempt) => balance(attempt, false),
  },
  {
    name: 'a move hangs',
    goals: [givenUp],
    topology: plainCluster(2),
    needs: () => ['createTable', 'advance', 'addBackend', 'stallClones'],
    isAdditional: true,
    whyImpossible: withoutTables,
    script: hangingMove,
  },
  {
    name: 'backends have different storage media',
    goals: [otherMedium],
    topology: {
      backends: (['HDD', 'SSD', 'SSD'] as const).map((medium, nth) => ({
        name: `b${nth + 1}`,
        disks: [{ ...plainDisk, medium }],
      })),
    },
    needs: () => ['createTable', 'advance', 'addBackend', 'virtualTime'],
    isAdditional: true,
    whyImpossible: withoutTables,
    script: mixedMedia,
  },
  {
    name: 'each backend has both storage media',
    goals: [otherDisk],
    topology: plainCluster(3, (nth) =>
      (['HDD', 'SSD'] as const).map((medium) => ({
        ...plainDisk,
        medium,
        usedBytes: nth < 2 ? plainDisk.totalBytes / 4 : 0,
      })),
    ),
    needs: () => ['createTable', 'advance', 'virtualTime'],
    isAdditional: true,
    whyImpossible: withoutTables,
    isOnlyForModels: true,
    script: bothMedia,
  },
];

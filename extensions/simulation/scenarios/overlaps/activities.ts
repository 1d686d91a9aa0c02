import { oneIn } from '../../../../engine/scenarios/random.ts';
import { type Disturbance, switched } from '../../../../engine/scenarios/swarm/disturbances.ts';
import { decommission, resumeBalance, wait } from '../../../../model/commands/script.ts';
import type { Activity, BackendAction, TableAction } from '../../../../model/commands/unmodelled.ts';
import type { Command } from '../../../../model/scenario.ts';
import { awaiting, type Cast, onBackend } from './cast.ts';

/** The commands that bring an activity about and keep it going, and each of the steps that end it. */
type Course = readonly [begin: readonly Command[], ...ends: (readonly Command[])[]];

/** StarRocks erases nothing from the recycle bin sooner, with the minute that it adds for a repair. */
const ERASURE_MS = 690_000;

/** Each makes the scheduler copy a replica to another backend, and says what takes that back. */
function causeOfClone(cast: Cast): ReturnType<Disturbance> {
  const { focus: backend, stage } = cast;
  const replica = { ...stage.tablet(), backend };
  const losses: readonly ReturnType<Disturbance>[] = [
    [[{ do: 'setReplicaStatus', ...replica, status: 'bad' }]],
    [[{ do: 'loseReplica', ...replica }]],
    [[{ do: 'crashBackend', backend }], [{ do: 'restartBackend', backend }]],
  ];
  return cast.any<ReturnType<Disturbance>>(
    [[cast.replicas(1)], [cast.replicas(0)]],
    [[decommission(backend)], [{ do: 'cancelDecommission', backend }]],
    ...(cast.holders.length > 1 ? [cast.any(...losses)] : []),
  );
}

function stalled(
  { stage }: Cast,
  activity: Activity,
  backends: readonly string[],
  [cause, undo = []]: ReturnType<Disturbance>,
): Course {
  const [on, off] = switched('stallClones', backends);
  return [[...on, ...cause, awaiting(activity)], [...off, stage.wait(3, 4, 8)], oneIn(stage.random, 2) ? undo : []];
}

function spares({ stage, holders }: Cast): readonly string[] {
  return stage.backends.filter((name) => !holders.includes(name));
}

function twoSteps({ stage }: Cast, isPrepared: boolean): Course {
  const begin = stage.load('beginLoad');
  const { load } = begin;
  const end: Command = { do: oneIn(stage.random, 8) ? 'abortLoad' : 'commitLoad', load };
  return [[begin, ...(isPrepared ? [{ do: 'prepareLoad', load } as const] : [])], [end]];
}

function job(action: TableAction): (cast: Cast) => Course {
  return (cast) => [
    [onBackend('stallAlters', cast.focus), cast.onTable(action), cast.stage.wait(0, 1, 3, 6)],
    [onBackend('endDelays', cast.focus), cast.stage.wait(1, 4, 6)],
  ];
}

function delay(action: BackendAction): (cast: Cast) => Course {
  return (cast) => [[...new Set([cast.focus, cast.backend()])].map((backend) => onBackend(action, backend))];
}

/** How each activity is brought about. */
export const courses: Record<Activity, (cast: Cast) => Course> = {
  'open load': (cast) => twoSteps(cast, false),
  'prepared load': (cast) => twoSteps(cast, true),
  publication: (cast) => {
    const { stage, holders } = cast;
    const [on, off] = switched('stallPublish', holders.length > 2 ? cast.any(holders, holders.slice(1)) : holders);
    return [
      [...on, stage.load('load')],
      [...off, stage.wait(1, 2)],
    ];
  },
  'full clone': (cast) => stalled(cast, 'full clone', spares(cast), causeOfClone(cast)),
  'incremental clone': (cast) => {
    const { stage, focus: backend } = cast;
    const quorum: Command[] =
      cast.holders.length < 3 ? [{ do: 'alterWriteQuorum', table: stage.table, writeQuorum: 'ONE' }] : [];
    const missed: Command[] = [
      { do: 'crashBackend', backend },
      stage.wait(7),
      stage.load('load'),
      { do: 'restartBackend', backend },
    ];
    return stalled(cast, 'incremental clone', [backend], [[...quorum, ...missed]]);
  },
  move: (cast) => stalled(cast, 'move', spares(cast), [[resumeBalance]]),
  // A removal waits only for loads that began before it.
  removal: (cast) => {
    const [begin, commit = []] = twoSteps(cast, oneIn(cast.stage.random, 3));
    const [cause, undo] = cast.any<[Command, Command]>(
      [decommission(cast.focus), { do: 'cancelDecommission', backend: cast.focus }],
      cast.holders.length > 1 ? [cast.replicas(-1), cast.replicas(0)] : [resumeBalance, cast.replicas(1)],
    );
    const spared = oneIn(cast.stage.random, 2) ? [undo, cast.stage.wait(3)] : [];
    return [[...begin, cause, awaiting('removal')], spared, [...commit, cast.stage.wait(1, 3)]];
  },
  decommission: ({ focus: backend, stage }) => [
    [decommission(backend), stage.wait(0, 3, 6)],
    oneIn(stage.random, 2) ? [{ do: 'cancelDecommission', backend }] : [],
  ],
  outage: (cast) => {
    const backend = cast.any(...cast.holders);
    return [
      [{ do: 'crashBackend', backend }, cast.stage.wait(7, 7, 18)],
      [{ do: 'restartBackend', backend }, cast.stage.wait(1, 4)],
    ];
  },
  'schema change': job('changeSchema'),
  rollup: job('addRollup'),
  'stay in the recycle bin': (cast) => {
    const isPartition = cast.stage.creation.partitions.length > 1 && oneIn(cast.stage.random, 2);
    const [drop, recover] = isPartition
      ? (['dropPartition', 'recoverPartition'] as const)
      : (['dropWithoutForce', 'recover'] as const);
    const expiry: Command = { do: 'setConfig', name: 'catalog_trash_expire_second', value: '30', isUnmodelled: true };
    const stay = oneIn(cast.stage.random, 8)
      ? [expiry, wait(ERASURE_MS)]
      : cast.any([], [cast.stage.wait(12)], [expiry, cast.stage.wait(40)]);
    return [[cast.onTable(drop)], [...stay, cast.onTable(recover)]];
  },
  'temporary partition': (cast) => [[cast.onTable('addTemporaryPartition')], [cast.onTable('replacePartition')]],
  'delay of reports': (cast) => [
    [...switched('delayReports', [...new Set([cast.focus, cast.backend()])])[0], cast.stage.wait(3, 5)],
  ],
  'delay of tasks': delay('delayTasks'),
  'delay of answers': delay('delayAnswers'),
};

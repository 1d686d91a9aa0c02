import type { BackendAction, TableAction } from '../../../model/commands/unmodelled.ts';
import type { Command } from '../../../model/scenario.ts';
import { oneIn, oneOf } from '../random.ts';
import { type Disturbance, disturbances, switched } from './disturbances.ts';
import type { Stage } from './stage.ts';

const onTable = (action: TableAction, { table }: Stage): Command => ({ do: 'unmodelled', action, table });
const onBackend = (action: BackendAction, backend: string): Command => ({ do: 'unmodelled', action, backend });
const restarted = (backend: string, ...meanwhile: Command[]): Command[] => [
  { do: 'crashBackend', backend },
  ...meanwhile,
  { do: 'restartBackend', backend },
];

/** A clone begins within some seconds of these. */
const causesOfClones = [
  disturbances.badMark,
  disturbances.lag,
  disturbances.decommission,
  disturbances.replicationNum,
  disturbances.lostReplica,
];

/** What can befall a backend during a load: before the rows are written, before the commit, and what ends it. */
const troubles: readonly ((backend: string) => Partial<Record<'before' | 'between' | 'after', Command>>)[] = [
  ...(['stallPublish', 'stallPublish', 'failWrites', 'failWrites', 'loseAnswers'] as const).map(
    (kind) => (backend: string) => ({
      before: { do: kind, backend, on: true },
      after: { do: kind, backend, on: false },
    }),
  ),
  (backend) => ({ between: onBackend('forgetLoads', backend) }),
  (backend) => ({ between: { do: 'crashBackend', backend }, after: { do: 'restartBackend', backend } }),
  (backend) => ({ before: onBackend('failPublications', backend), after: onBackend('resumePublications', backend) }),
];

const ofLoads = {
  troubledLoad: (stage) => {
    const all = stage.someBackends().map((backend) => oneOf(stage.random, troubles)(backend));
    const at = (moment: 'before' | 'between' | 'after'): Command[] => all.flatMap((each) => each[moment] ?? []);
    const [begin, end = []] = disturbances.openLoad(stage);
    return [[...at('before'), ...begin, ...at('between'), ...end, stage.wait(1, 1, 2, 7), ...at('after')]];
  },
  /** A replica misses a load without any wait in which it could be repaired, and mostly takes the next one. */
  gap: (stage) => {
    const [begin, loss] = [stage.load('beginLoad'), onBackend('forgetLoads', stage.backend())];
    const next = oneIn(stage.random, 3) ? [] : [stage.load('load')];
    return [[begin, loss, { do: 'commitLoad', load: begin.load }, ...next]];
  },
  missedLoad: (stage) => {
    const [down, up] = disturbances.crash(stage);
    return [[...down, stage.load('load')], up];
  },
  slowLoad: (stage) => {
    const [begin, end = []] = disturbances.openLoad(stage);
    const [on, off] = switched('stallPublish', [stage.backend()]);
    return [[...begin, stage.wait(2, 7), ...on, ...end], off];
  },
  /** It stays committed while other things happen. */
  stuckLoad: (stage) => {
    const [on, off] = switched('stallPublish', stage.backends.toSpliced(stage.random.below(stage.backends.length), 1));
    return [[...on, stage.load('load')], off];
  },
  failingWrites: (stage) => {
    const [on, off] = switched('failWrites', stage.someBackends());
    return [[...on, stage.load('load')], off];
  },
  failingPublications: (stage) => {
    const backends = stage.someBackends();
    const all = (action: BackendAction): Command[] => backends.map((backend) => onBackend(action, backend));
    return [[...all('failPublications'), stage.load('load')], all('resumePublications')];
  },
  forgottenLoad: (stage) => {
    const [begin, end = []] = disturbances.openLoad(stage);
    return [[...begin, ...stage.someBackends().map((backend) => onBackend('forgetLoads', backend)), ...end]];
  },
  /** A backend keeps the rows of a load whose end it has missed, and reports them later. */
  expiredLoad: (stage) => {
    const [begin, backend] = [stage.load('beginLoad'), stage.backend()];
    const end: Command[] = oneIn(stage.random, 4)
      ? []
      : [{ do: oneOf(stage.random, ['abortLoad', 'commitLoad'] as const), load: begin.load }];
    const expired = stage.backends.map((each) => onBackend('expireLoads', each));
    return [[begin, ...restarted(backend, ...end, stage.wait(1, 7)), ...expired, stage.wait(6, 11)]];
  },
  loadAmidClone: (stage) => {
    const [cause, undo = []] = oneOf(stage.random, causesOfClones)(stage);
    const [on, off] = switched('stallClones', stage.backends);
    const [begin, end = []] = disturbances.openLoad(stage);
    const [early, late] = oneIn(stage.random, 2) ? [begin, []] : [[], begin];
    const meanwhile = oneIn(stage.random, 2) ? [stage.load('load')] : [];
    const clone = [...on, ...cause, stage.wait(4), ...meanwhile, ...late, ...off];
    return [
      [...early, ...clone, stage.wait(1, 4, 6)],
      [...end, ...undo],
    ];
  },
} satisfies Record<string, Disturbance>;

const ofReplicas = {
  lostVersion: (stage) => {
    const backend = stage.backend();
    const loss: Command = { do: 'loseVersion', ...stage.tablet(), backend };
    return [[stage.wait(1, 11, 11), ...restarted(backend, loss), stage.wait(6, 12)]];
  },
  compactedGap: (stage) => {
    const tablet = stage.tablet();
    const compactions = stage.backends.map((backend): Command => ({ do: 'compact', ...tablet, backend }));
    return [[...disturbances.lag(stage)[0], ...compactions]];
  },
  /** Each tablet gets other damage, so one round of the checker meets many states. */
  scatteredDamage: (stage) => [
    Array.from({ length: 2 + stage.random.below(4) }, (): Command => {
      const replica = { ...stage.tablet(), bucket: stage.random.below(stage.creation.buckets) };
      return oneIn(stage.random, 3)
        ? { do: 'loseReplica', ...replica, backend: stage.backend(), leavesRuin: oneIn(stage.random, 2) }
        : { do: 'setReplicaStatus', ...replica, backend: stage.backend(), status: 'bad' };
    }),
  ],
  /** Two replicas lag by different amounts. */
  unevenLag: (stage) => {
    const [first, second] = [stage.backend(), stage.backend()].map((backend) => switched('stallPublish', [backend]));
    const rounds = [first, second].flatMap((each) => [...(each?.[0] ?? []), stage.load('load'), stage.wait(2)]);
    return [[...rounds, ...stage.someBackends().flatMap((backend) => restarted(backend)), { do: 'heal' }]];
  },
  surplus: (stage) => {
    const damages = [disturbances.lag, disturbances.badMark, disturbances.crash, disturbances.stalledPublish];
    const [damage, cure = []] = oneOf(stage.random, [...damages, disturbances.openLoad, ofLoads.stuckLoad])(stage);
    const { table, creation } = stage;
    const fewer = Math.max(1, creation.replicationNum - oneOf(stage.random, [1, 1, 2]));
    const altered = (replicationNum: number): Command => ({ do: 'alterReplicationNum', table, replicationNum });
    return [
      [...damage, altered(fewer), stage.wait(3, 5, 8)],
      [...cure, altered(creation.replicationNum)],
    ];
  },
  partitionReplicas: (stage) => {
    const replicationNum = oneOf(stage.random, [1, 2, 4, 5]);
    return [[{ do: 'alterReplicationNum', table: stage.table, partition: 'p1', replicationNum }, stage.wait(3, 6, 20)]];
  },
  badClonesOfOne: (stage) => {
    const [on, off] = switched(oneOf(stage.random, ['stallClones', 'failClones'] as const), [stage.backend()]);
    return [
      [...on, ...disturbances.badMark(stage)[0]],
      [stage.wait(12, 25, 45), ...off],
    ];
  },
  /** Something else happens while a clone runs. */
  interruptedClone: (stage) => {
    const [cause, undo = []] = oneOf(stage.random, causesOfClones)(stage);
    const [on, off] = switched('stallClones', stage.backends);
    const { crash, badMark, decommission, newLeader, replacedBackend } = disturbances;
    const blows = [crash, badMark, decommission, newLeader, replacedBackend, ofBackends.restarts, ofBackends.restarts];
    const [blow, cure = []] = oneOf(stage.random, blows)(stage);
    return [
      [...on, ...cause, stage.wait(4), ...blow, ...off, stage.wait(4, 11)],
      [...cure, ...undo],
    ];
  },
  cleanQueue: () => [[{ do: 'unmodelled', action: 'cleanQueue' }]],
} satisfies Record<string, Disturbance>;

const ofBackends = {
  /** Too quickly to count as dead. They forget their tasks. */
  restarts: (stage) => {
    const backends = oneIn(stage.random, 2) ? stage.backends : stage.someBackends();
    return [[...backends.flatMap((backend) => restarted(backend)), stage.wait(4, 11)]];
  },
  unreliableBackends: (stage) =>
    switched(oneOf(stage.random, ['delayReports', 'loseAnswers', 'repeatReports'] as const), stage.backends),
  lostHeartbeat: (stage) => [[onBackend('loseHeartbeat', stage.backend()), stage.wait(3, 7)]],
  cautiousDrop: (stage) => [[{ do: 'dropBackendWithoutForce', backend: stage.backend() }, stage.wait(2, 5)]],
  rejoin: (stage) => [[onBackend('rejoin', stage.backend()), stage.wait(4, 11)]],
  removedDisk: (stage) => [[onBackend('removeDisk', stage.backend()), stage.wait(11)]],
  /** Balancing by disk usage needs a full disk and an empty one. */
  unevenDisks: (stage) => {
    const shares = oneOf(stage.random, [
      [0, 0.55, 0.7],
      [0.55, 0.6, 0.85],
      [0, 0.2, 0.4],
      [0.6, 0.88, 0.92, 0.97],
    ]);
    const fills = stage.topology.backends.flatMap(({ name: backend, disks }): Command => {
      const disk = stage.random.below(disks.length);
      const usedBytes = Math.round((disks[disk]?.totalBytes ?? 0) * oneOf(stage.random, shares));
      return { do: 'fillDisk', backend, disk, usedBytes, isData: !oneIn(stage.random, 6) };
    });
    return [[...fills, stage.wait(22, 24, 30)]];
  },
} satisfies Record<string, Disturbance>;

const ofTables = {
  recycled: ({ table, random }) => [
    [{ do: 'recycle', table, ...(oneIn(random, 2) && { partition: 'p1' }), seconds: oneOf(random, [3, 12, 25]) }],
  ],
  /** Other things happen while it lies in the recycle bin. */
  inRecycleBin: (stage) => {
    const { crash, decommission, newLeader, replacedBackend } = disturbances;
    const [blow, cure = []] = oneOf(stage.random, [crash, decommission, newLeader, replacedBackend])(stage);
    const isPartition = stage.creation.partitions.length > 1 && oneIn(stage.random, 2);
    const [drop, recover] = isPartition
      ? (['dropPartition', 'recoverPartition'] as const)
      : (['dropWithoutForce', 'recover'] as const);
    return [[onTable(drop, stage), ...blow, stage.wait(6, 18), onTable(recover, stage)], cure];
  },
  recycledDatabase: () => [[{ do: 'unmodelled', action: 'recycleDatabase' }]],
  truncation: (stage) => [[onTable('truncate', stage), stage.wait(1, 6)]],
  newPartition: (stage) => [[onTable('addPartition', stage)]],
  otherMedium: (stage) => [[onTable('moveToSsd', stage), stage.wait(6, 11)], [onTable('moveToHdd', stage)]],
  secondTable: (stage) => {
    const table = `${stage.table}b`;
    const creation = { ...stage.creation, table, buckets: 2, replicationNum: oneOf(stage.random, [1, 2, 3, 4]) };
    return [[creation, { ...stage.load('load'), table }], oneIn(stage.random, 2) ? [{ do: 'dropTable', table }] : []];
  },
} satisfies Record<string, Disturbance>;

/** Statements that wait until the backends have created tablets. */
const creations: readonly Disturbance[] = [ofTables.newPartition, ofTables.truncation, ofTables.secondTable];

const ofSlowBackends = {
  /** Tasks, answers and reports overtake each other, so some reports are stale when they arrive. */
  busyBackends: (stage) => {
    const backends = oneIn(stage.random, 2) ? stage.backends : stage.someBackends();
    const delays = (['delayTasks', 'delayAnswers'] as const).filter(() => !oneIn(stage.random, 4));
    const on = [
      ...switched('delayReports', backends)[0],
      ...backends.flatMap((backend) => delays.map((action) => onBackend(action, backend))),
    ];
    const work = Array.from({ length: 3 }, () => [stage.wait(1, 2, 3), ...oneOf(stage.random, creations)(stage)[0]]);
    return [[...on, ...work.flat(), stage.wait(5)], [{ do: 'heal' }]];
  },
  slowBackend: (stage) => {
    const backend = stage.backend();
    const patience: Command = {
      do: 'setConfig',
      name: 'tablet_create_timeout_second',
      value: '100',
      isUnmodelled: true,
    };
    const [work, undo = []] = oneOf(stage.random, [...creations, disturbances.badMark])(stage);
    return [[patience, onBackend('slowTasks', backend), ...work, onBackend('endDelays', backend)], undo];
  },
} satisfies Record<string, Disturbance>;

/** What swarm scenarios do only where the model does not judge them. */
export const rareDisturbances = {
  ...ofLoads,
  ...ofReplicas,
  ...ofBackends,
  ...ofTables,
  ...ofSlowBackends,
  longWait: (stage) => [[stage.wait(45, 65, 130)]],
  reads: (stage) => {
    const { table } = stage;
    const replica: Command = { do: 'readReplica', ...stage.tablet(), backend: stage.backend() };
    return [[{ do: 'showReplicaDistribution', table, partitions: stage.partitions() }, replica]];
  },
  filteredListings: (stage) => {
    const { table, random } = stage;
    const value = oneOf(random, ['OK', 'DEAD', 'VERSION_ERROR', 'MISSING', 'SCHEMA_ERROR', 'BAD']);
    const status = { operator: oneOf(random, ['=', '!='] as const), value };
    const states = ['NORMAL', 'CLONE', 'DECOMMISSION'].map((state) => ({ state }));
    const where = oneOf(random, [{ version: 1 + random.below(4) }, { backend: stage.backend() }, ...states]);
    const column = oneOf(random, ['Version', 'LstFailedVersion', 'RowCount', 'State']);
    const page = { orderBy: [{ column, descending: oneIn(random, 2) }], limit: 1 + random.below(5) };
    const paths = ['', '/balance_stat', '/cluster_load_stat', '/cluster_load_stat/HDD'];
    return [
      [
        { do: 'showReplicaStatus', table, partitions: stage.partitions(), status },
        { do: 'showTablets', table, ...(oneIn(random, 2) ? { where } : { ...page, offset: random.below(3) }) },
        { do: 'showProc', path: `/cluster_balance${oneOf(random, paths)}` },
      ],
    ];
  },
} satisfies Record<string, Disturbance>;

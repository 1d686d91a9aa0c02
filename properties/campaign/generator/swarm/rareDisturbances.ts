import type { Command } from '../../../../model/scenario.ts';
import { oneIn, oneOf } from '../random.ts';
import { type Disturbance, disturbances, settingAmong, switched } from './disturbances.ts';

/** Further items of the configuration. */
export const rareSettings: readonly (readonly [name: string, ...values: string[]])[] = [
  ['quorum_publish_wait_time_ms', '0', '5000'],
  ['agent_task_resend_wait_time_ms', '1000', '20000'],
  ['max_running_txn_num_per_db', '1', '2'],
  ['storage_usage_soft_limit_percent', '50', '98'],
  ['tablet_sched_num_based_balance_threshold_ratio', '0.1', '1'],
];

/** What swarm scenarios do only when builds are compared. */
export const rareDisturbances = {
  lostVersion: (stage) => {
    const backend = stage.backend();
    const loss: Command = { do: 'loseVersion', ...stage.tablet(), backend };
    const restart: Command[] = [{ do: 'crashBackend', backend }, loss, { do: 'restartBackend', backend }];
    return [[stage.wait(1, 11, 11), ...restart, stage.wait(6, 12)]];
  },
  recycled: ({ table, random }) => [
    [{ do: 'recycle', table, ...(oneIn(random, 2) && { partition: 'p1' }), seconds: oneOf(random, [3, 12, 25]) }],
  ],
  cautiousDrop: (stage) => [[{ do: 'dropBackendWithoutForce', backend: stage.backend() }, stage.wait(2, 5)]],
  compactedGap: (stage) => {
    const tablet = stage.tablet();
    const compactions = stage.backends.map((backend): Command => ({ do: 'compact', ...tablet, backend }));
    return [[...disturbances.lag(stage)[0], ...compactions]];
  },
  secondTable: (stage) => {
    const table = `${stage.table}b`;
    const creation = { ...stage.creation, table, buckets: 2, replicationNum: oneOf(stage.random, [1, 2, 3, 4]) };
    return [[creation, { ...stage.load('load'), table }], oneIn(stage.random, 2) ? [{ do: 'dropTable', table }] : []];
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
  unreliableBackends: (stage) =>
    switched(oneOf(stage.random, ['delayReports', 'loseAnswers', 'repeatReports'] as const), stage.backends),
  missedLoad: (stage) => {
    const [down, up] = disturbances.crash(stage);
    return [[...down, stage.load('load')], up];
  },
  slowLoad: (stage) => {
    const [begin, end] = disturbances.openLoad(stage);
    const [on, off] = switched('stallPublish', [stage.backend()]);
    return [[...begin, stage.wait(2, 7), ...on, ...end], off];
  },
  longWait: (stage) => [[stage.wait(45, 65, 130)]],
  rareSetting: settingAmong(rareSettings),
  reads: (stage) => {
    const { table } = stage;
    const replica: Command = { do: 'readReplica', ...stage.tablet(), backend: stage.backend() };
    return [[{ do: 'showReplicaDistribution', table, partitions: stage.partitions() }, replica]];
  },
} satisfies Record<string, Disturbance>;

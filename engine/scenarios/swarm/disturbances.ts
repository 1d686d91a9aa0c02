import { faultKinds, isDenseKind } from '../../../model/commands/kinds.ts';
import { type FaultSwitch, isSwitchKind } from '../../../model/commands/switches.ts';
import type { Command } from '../../../model/scenario.ts';
import { oneIn, oneOf } from '../random.ts';
import type { Stage } from './stage.ts';

/** The commands that disturb a cluster, and those that end the disturbance later. */
export type Disturbance = (stage: Stage) => readonly [begin: readonly Command[], end?: readonly Command[]];

/** Turns a fault on, and off again. */
export function switched(kind: FaultSwitch, backends: readonly string[]): [Command[], Command[]] {
  const turned = (on: boolean): Command[] => backends.map((backend) => ({ do: kind, backend, on }));
  return [turned(true), turned(false)];
}

/** Those that every target may have. The others are left to the source `faults`, so that a new one changes no swarm scenario. */
const switches = faultKinds.filter(isSwitchKind).filter((kind) => !isDenseKind(kind));

const MOST_BACKENDS = 7;

/** Items of the configuration, with values to try. */
export const settings: readonly (readonly [name: string, ...values: string[]])[] = [
  ['tablet_sched_slot_num_per_path', '1', '2', '3', '8', '100'],
  ['tablet_sched_max_scheduling_tablets', '1', '3', '10000'],
  ['tablet_sched_max_balancing_tablets', '0', '1', '3', '500'],
  ['tablet_sched_disable_balance', 'true', 'false'],
  ['tablet_sched_repair_delay_factor_second', '0', '3', '5'],
  ['tablet_sched_be_down_tolerate_time_s', '0', '30', '900'],
  ['tablet_sched_min_clone_task_timeout_sec', '5', '10'],
  ['tablet_sched_max_clone_task_timeout_sec', '20', '40'],
  ['tablet_sched_max_not_being_scheduled_interval_ms', '3000', '30000'],
  ['tablet_sched_balance_load_score_threshold', '0.01', '0.3'],
  ['tablet_sched_balance_load_disk_safe_threshold', '0.1', '0.8'],
];

/** Gives one of these items one of its values. */
export function settingAmong(items: typeof settings): Disturbance {
  return ({ random }) => {
    const [name, ...values] = oneOf(random, items);
    return [[{ do: 'setConfig', name, value: oneOf(random, values) }]];
  };
}

/** The waits in them end about when a stepped frontend reacts, so that the next commands meet its tasks. */
export const disturbances = {
  lag: (stage) => {
    // A load fails as a whole when a primary replica cannot write.
    const [on, off] = switched(oneIn(stage.random, 4) ? 'failWrites' : 'stallPublish', [stage.backend()]);
    return [[...on, stage.load('load'), ...off]];
  },
  stalledPublish: (stage) => {
    const [on, off] = switched('stallPublish', [...new Set([stage.backend(), stage.backend()])]);
    return [[...on, stage.load('load')], off];
  },
  anySwitch: (stage) => switched(oneOf(stage.random, switches), [stage.backend()]),
  badClones: (stage) => {
    const [on, off] = switched(oneOf(stage.random, ['stallClones', 'failClones'] as const), stage.backends);
    return [on, [stage.wait(3, 12, 25), ...off]];
  },
  openLoad: (stage) => {
    const begin = stage.load('beginLoad');
    return [[begin], [{ do: oneIn(stage.random, 6) ? 'abortLoad' : 'commitLoad', load: begin.load }]];
  },
  crash: (stage) => {
    const backend = stage.backend();
    return [
      [{ do: 'crashBackend', backend }, stage.wait(1, 7, 7, 15, 18)],
      [{ do: 'restartBackend', backend }, stage.wait(3, 5)],
    ];
  },
  badMark: (stage) => {
    const mark = { do: 'setReplicaStatus', ...stage.tablet(), backend: stage.backend() } as const;
    return [[{ ...mark, status: 'bad' }], oneIn(stage.random, 2) ? [{ ...mark, status: 'ok' }] : []];
  },
  lostReplica: (stage) => [
    [
      { do: 'loseReplica', ...stage.tablet(), backend: stage.backend(), leavesRuin: oneIn(stage.random, 2) },
      stage.wait(5, 8),
    ],
  ],
  replicationNum: (stage) => {
    const { table, creation, random } = stage;
    const altered = (replicationNum: number): Command[] => [
      { do: 'alterReplicationNum', table, replicationNum },
      stage.wait(2, 4, 6),
    ];
    return [altered(creation.replicationNum + oneOf(random, [-1, 1]) || 3), altered(creation.replicationNum)];
  },
  quorum: ({ table, random }) => [
    [{ do: 'alterWriteQuorum', table, writeQuorum: oneOf(random, ['ONE', 'MAJORITY', 'ALL']) }],
  ],
  decommission: (stage) => {
    const backend = stage.backend();
    return [[{ do: 'decommissionBackend', backend }, stage.wait(4, 6, 9, 12)], [{ do: 'cancelDecommission', backend }]];
  },
  newBackend: (stage) => [[...(stage.backends.length < MOST_BACKENDS ? [stage.added()] : []), stage.wait(8, 22, 26)]],
  replacedBackend: (stage) => [[stage.dropped(), stage.added(), stage.wait(2, 5)]],
  failedDisk: (stage) => {
    const disk = { backend: stage.backend(), disk: 0 };
    return [[{ do: 'failDisk', ...disk }, stage.wait(5, 11)], [{ do: 'replaceDisk', ...disk }]];
  },
  fullDisk: (stage) => {
    const { name: backend, disks } = oneOf(stage.random, stage.topology.backends);
    const fill = { do: 'fillDisk', backend, disk: 0, isData: true } as const;
    const usedBytes = Math.round((disks[0]?.totalBytes ?? 0) * oneOf(stage.random, [0.3, 0.6, 0.8, 0.92, 0.97]));
    return [[{ ...fill, usedBytes }, stage.wait(11, 22, 30)], [{ ...fill, usedBytes: 0 }]];
  },
  hint: (stage) => [
    [{ do: 'repairTable', table: stage.table, partitions: stage.partitions() }],
    [{ do: 'cancelRepair', table: stage.table, partitions: stage.partitions() }],
  ],
  schemaChange: ({ table }) => [[{ do: 'beginSchemaChange', table }], [{ do: 'endSchemaChange', table }]],
  newTable: (stage) => [
    [{ do: 'dropTable', table: stage.table }, stage.wait(1, 4), stage.creation, stage.load('load')],
  ],
  newLeader: (stage) => [[{ do: 'changeLeader' }, stage.wait(1, 2, 3)]],
  setting: settingAmong(settings),
} satisfies Record<string, Disturbance>;

/** Scenarios in which nodes lose power right after some work, or do that work on full disks. */

import {
  crash,
  createTable,
  decommission,
  heal,
  load,
  noBalance,
  replicate,
  settle,
  wait,
} from '../../model/commands/script.ts';
import { type DiskFault, diskFaultActions, type TableAction } from '../../model/commands/unmodelled.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import type { Command, Scenario, Topology } from '../../model/scenario.ts';
import { inTurn, oneIn, oneOf, type Random, shuffled } from './random.ts';
import type { WalkOptions } from './walking/plan.ts';

const DISK_BYTES = 16 * 2 ** 30;

/** Three replicas can move to the fourth backend, and each can migrate to another medium. */
export const diskFaultCluster: Topology = plainCluster(4, () => [
  { medium: 'HDD', totalBytes: DISK_BYTES },
  { medium: 'SSD', totalBytes: DISK_BYTES },
]);

/** A clone, move, migration or schema change of a few rows ends within this time. Linux would write its changes back only after 30 s. */
const TASK_MS = 12_000;
/** The frontend hears within this time that a backend has gone or come back. */
const HEARTBEATS_MS = 6_000;
const EPISODES = 2;

/** The table of an episode, and the backend that it is mostly about. */
interface Place {
  readonly table: string;
  readonly backend: string;
  readonly replicationNum: number;
}

/** Some work, in the parts before the fault and after it. */
interface Work {
  readonly replicationNums: readonly number[];
  readonly before: (place: Place) => readonly Command[];
  readonly after?: (place: Place) => readonly Command[];
}

const onTable = (action: TableAction, table: string): Command => ({ do: 'unmodelled', action, table });
const loadInto = (table: string, nth: number): Command => load(`${table}_l${nth}`, table);

const works = {
  load: { replicationNums: [1, 3], before: ({ table }) => [loadInto(table, 2)] },
  'prepared load': {
    replicationNums: [1, 3],
    before: ({ table }) => [
      { do: 'beginLoad', load: `${table}_l2`, table, partitions: ['p1'] },
      { do: 'prepareLoad', load: `${table}_l2` },
    ],
    after: ({ table }) => [{ do: 'commitLoad', load: `${table}_l2` }],
  },
  move: {
    replicationNums: [1, 1, 3],
    before: ({ backend }) => [decommission(backend), wait(TASK_MS)],
    after: ({ backend }) => [{ do: 'cancelDecommission', backend }],
  },
  'schema change': { replicationNums: [1, 3], before: ({ table }) => [onTable('changeSchema', table), wait(TASK_MS)] },
  'full clone': {
    replicationNums: [1, 2],
    before: ({ table, replicationNum }) => [replicate(table, replicationNum + 1), wait(TASK_MS)],
  },
  migration: {
    replicationNums: [1, 3],
    before: ({ table }) => [onTable('moveToSsd', table), wait(TASK_MS), loadInto('t0', Number(table.slice(1)) + 1)],
  },
  'incremental clone': {
    replicationNums: [3],
    before: ({ table, backend }) => [
      ...[crash(backend), wait(HEARTBEATS_MS), loadInto(table, 2)],
      ...[{ do: 'restartBackend', backend } as const, wait(TASK_MS)],
    ],
  },
  compaction: {
    replicationNums: [3],
    before: ({ table, backend }) => [loadInto(table, 2), { do: 'compact', table, partition: 'p1', bucket: 0, backend }],
  },
  creation: {
    replicationNums: [1, 3],
    before: ({ table, replicationNum }) => [createTable({ table: `${table}_new`, replicationNum })],
  },
} satisfies Readonly<Record<string, Work>>;

/** A decommissioned backend stays in the cluster, so that it can lose power too. */
const staying: Command = {
  do: 'setConfig',
  name: 'drop_backend_after_decommission',
  value: 'false',
  isUnmodelled: true,
};

/** The nth scenario. The kinds of work take turns, and the seed chooses the fault, the nodes and the number of replicas. */
export function diskFaultScenario(nth: number, options: WalkOptions, random: Random): Scenario {
  const { topology = diskFaultCluster, diskFaults = [], capabilities, profile } = options;
  const backends = topology.backends.map(({ name }) => name);
  const episodes = Array.from({ length: EPISODES }, (_, each) => {
    const work: Work = inTurn(Object.values(works), nth * EPISODES + each);
    const place = {
      table: `t${each + 1}`,
      backend: oneOf(random, backends),
      replicationNum: oneOf(random, work.replicationNums),
    };
    const fault = oneOf(random, diskFaults);
    return episode(work, place, fault, victims(fault, place.backend, backends, random));
  });
  // The loads of this table make a backend sync a disk, although the work was on another table.
  const bystander = [createTable({ table: 't0', replicationNum: 1, buckets: backends.length }), loadInto('t0', 1)];
  const commands = [noBalance, staying, ...bystander, ...episodes.flat(), settle];
  const possible = commands.filter((command) => capabilities.has(command.do));
  return { profile: profile.name, suite: 'replication', topology, commands: possible, choices: [] };
}

function episode(
  { before, after }: Work,
  place: Place,
  fault: DiskFault,
  nodes: readonly string[],
): readonly Command[] {
  const { table, replicationNum } = place;
  const strike: Command = { do: 'unmodelled', action: diskFaultActions[fault], nodes };
  return [
    ...[createTable({ table, replicationNum, buckets: 4 }), loadInto(table, 1)],
    ...(fault === 'power' ? [...before(place), strike] : [strike, ...before(place), heal]),
    wait(HEARTBEATS_MS),
    ...(after?.(place) ?? []),
  ];
}

/** Nobody knows beforehand where the frontend puts a replica, so most choices hit several backends. */
function victims(fault: DiskFault, backend: string, backends: readonly string[], random: Random): readonly string[] {
  const others = backends.filter((each) => each !== backend);
  const some = oneOf(random, [backends, backends, others, [backend], shuffled(random, backends).slice(0, 2)]);
  if (fault === 'disk-full' || !oneIn(random, 3)) return some;
  return oneOf(random, [['frontends', ...backends], ['frontends', ...backends], ['frontends'], ['leader', ...some]]);
}

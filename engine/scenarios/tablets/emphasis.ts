import { showKinds } from '../../../adapters/adapter.ts';
import type { CommandKind, Topology } from '../../../model/scenario.ts';
import { oneIn, type Random } from '../random.ts';
import { type Emphasis, type Start, type Weights, weighted } from '../walking/generators.ts';
import { backendGenerators } from './draws/backends.ts';
import { diskGenerators } from './draws/disks.ts';
import { loadGenerators } from './draws/loads.ts';
import { rush } from './draws/rush.ts';
import { statementGenerators } from './draws/statements.ts';
import { createTableGenerator, type TableShape, tableGenerators } from './draws/tables.ts';
import { advanceGenerator, type Setting, setConfigGenerator } from './draws/time.ts';
import { balancedTopology, smallTopology, unevenTopology } from './topologies.ts';
import { balancingWeights, operationsWeights, replicationWeights } from './weights.ts';

/** Suites whose scenarios happen on a cluster that keeps replicated tablets. */
export type TabletSuite = 'replication' | 'operations' | 'balancing';

/** What differs between emphases. */
interface Shape {
  readonly weights: Weights;
  /** Kinds that every other run does without. */
  readonly disturbing: readonly CommandKind[];
  readonly durations: readonly number[];
  readonly tables: TableShape;
  readonly settings: readonly Setting[];
  readonly topology: (random: Random) => Topology;
  readonly opening: (random: Random) => readonly Setting[];
}

/** One in so many walks begins with a rush of repairs. */
const RUSH_ONE_IN = 4;

const SLOTS = 'tablet_sched_slot_num_per_path';
const NO_BALANCE: Setting = ['tablet_sched_disable_balance', 'true'];

const kilobyte = 1024;
const gigabyte = 1024 ** 3;

const replication: Shape = {
  weights: replicationWeights,
  disturbing: [],
  durations: [1, 1, 2, 3, 5, 5, 10, 20, 20, 25, 40, 60, 200],
  tables: {
    most: 2,
    partitions: ['p1', 'p2'],
    buckets: { least: 1, most: 3 },
    crowdedOneIn: 8,
    mostReplicas: 4,
    mediumOneIn: 8,
    rowBytes: [],
  },
  settings: [
    [SLOTS, '2'],
    [SLOTS, '3'],
    [SLOTS, '4'],
    ['tablet_sched_max_scheduling_tablets', '2'],
    ['tablet_sched_max_scheduling_tablets', '10000'],
  ],
  topology: unevenTopology,
  // Moves could hide that a repair went wrong, so balancing is mostly off.
  opening: (random) => (oneIn(random, 4) ? [] : [NO_BALANCE]),
};

const operations: Shape = {
  weights: operationsWeights,
  disturbing: [],
  durations: [1, 1, 1, 2, 3, 5, 5, 10, 14, 15, 20, 20, 25, 40, 60, 200],
  tables: {
    most: 3,
    partitions: ['p1', 'p2', 'p3'],
    buckets: { least: 1, most: 4 },
    crowdedOneIn: 3,
    mostReplicas: 3,
    mediumOneIn: 12,
    rowBytes: [],
  },
  settings: [
    [SLOTS, '2'],
    [SLOTS, '2'],
    [SLOTS, '3'],
    ['tablet_sched_max_scheduling_tablets', '3'],
    ['tablet_sched_max_scheduling_tablets', '10000'],
    ['no_such_item', '1'],
  ],
  topology: smallTopology,
  // With few slots many tasks wait, and a repair hint raises only tasks that wait.
  opening: (random) => [[SLOTS, '2'], ...(oneIn(random, 2) ? [] : [NO_BALANCE])],
};

const balancing: Shape = {
  weights: balancingWeights,
  // Only healthy tablets are moved, so that every other run does without these.
  disturbing: ['failWrites', 'failClones', 'stallClones', 'stallPublish', 'crashBackend', 'loseReplica', 'failDisk'],
  durations: [1, 1, 5, 20, 30, 60, 60, 60, 90, 120, 120, 300],
  tables: {
    most: 3,
    partitions: ['p1', 'p2'],
    buckets: { least: 3, most: 8 },
    crowdedOneIn: 4,
    mostReplicas: 3,
    mediumOneIn: 3,
    rowBytes: [kilobyte, 1024 * kilobyte, gigabyte, gigabyte, 10 * gigabyte, 100 * gigabyte],
  },
  settings: [
    ...['true', 'false', 'false', 'FALSE'].map((value): Setting => ['tablet_sched_disable_balance', value]),
    ...['0', '1', '2', '500', '500'].map((value): Setting => ['tablet_sched_max_balancing_tablets', value]),
    ...['2', '2', '3', '8', '0', '-1', '100'].map((value): Setting => [SLOTS, value]),
    ...['0', '1', '3', '10000'].map((value): Setting => ['tablet_sched_max_scheduling_tablets', value]),
    ['tablet_sched_min_clone_task_timeout_sec', '60'],
    ['tablet_sched_min_clone_task_timeout_sec', '180'],
    ['tablet_sched_max_clone_task_timeout_sec', '300'],
    ['tablet_sched_max_clone_task_timeout_sec', '7200'],
    ['capacity_used_percent_high_water', '0.55'],
    ['capacity_used_percent_high_water', '0.7'],
    ['max_balancing_tablets', '500'],
    ['schedule_slot_num_per_path', '2'],
    [SLOTS, 'many'],
    ['no_such_item', '1'],
  ],
  topology: balancedTopology,
  opening: () => [],
};

/** How the commands of each of these suites are drawn. */
export const emphases: Readonly<Record<TabletSuite, Emphasis>> = {
  replication: emphasisOf('replication', replication),
  operations: emphasisOf('operations', operations),
  balancing: emphasisOf('balancing', balancing),
};

const showGenerators = statementGenerators.filter(({ kind }) => showKinds.includes(kind));

/** The emphasis with an occasional statement that shows something. These change nothing, so the scenario stays about its suite. */
export function withShows(emphasis: Emphasis): Emphasis {
  const { generators, calmGenerators } = emphasis;
  return {
    ...emphasis,
    generators: [...generators, ...showGenerators],
    calmGenerators: [...calmGenerators, ...showGenerators],
  };
}

function emphasisOf(suite: TabletSuite, shape: Shape): Emphasis {
  const createTable = createTableGenerator(shape.tables);
  const generators = [
    advanceGenerator(shape.durations),
    createTable,
    ...loadGenerators,
    ...tableGenerators,
    ...backendGenerators,
    ...diskGenerators,
    ...statementGenerators,
    setConfigGenerator(shape.settings),
  ];
  const start = (random: Random): Start => {
    const settings = shape.opening(random).map((setting) => setConfigGenerator([setting]));
    if (oneIn(random, RUSH_ONE_IN)) {
      // With a single path on each backend it is certain which slots a task waits for.
      return { topology: smallTopology(random), opening: [...settings, ...rush(random, suite === 'operations')] };
    }
    // Without a table hardly anything can happen; but now and then the first commands should find none.
    const opening = oneIn(random, 12) ? settings : [...settings, createTable];
    return { topology: shape.topology(random), opening };
  };
  const byKind = generators.map((generator) => [generator.kind, generator] as const);
  return {
    suite,
    generators: weighted(byKind, shape.weights),
    calmGenerators: weighted(byKind, shape.weights, shape.disturbing),
    indispensable: ['advance', 'load', 'createTable'],
    start,
  };
}

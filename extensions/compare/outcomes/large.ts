import { oneOf, type Random, shuffled } from '../../../engine/scenarios/random.ts';
import { chanceFor, generateOnce } from '../../../engine/scenarios/seeded.ts';
import { addBackend, crash, createTable, decommission, load, wait } from '../../../model/commands/script.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import { rowBytesIn } from '../../../model/replication/usage.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import { sumOf } from '../../../model/util/lists.ts';
import { LARGE_BACKENDS } from '../traces/execute.ts';

/** How many tablets a large cluster has at least, and how many the smaller one on which a suspicion is tried first. */
export const largeSizes = { full: 10_000, reduced: 1_000 };

const REPLICAS = 3;
const [tables, partitions] = [numbered('t', 5), numbered('p', 10)];
/** StarRocks evens out the numbers of tablets while disks are less than half full, and their bytes beyond that. */
const usedShares = [0.1, 0.6];

/** With the default of 8, the repair alone would take minutes, and each second of so large a cluster is costly. */
const moreSlots: Command = { do: 'setConfig', name: 'tablet_sched_slot_num_per_path', value: '64' };

/** A cluster of a realistic size loses a backend, has another decommissioned, and gets three new ones. The seed decides how full it is. */
export function largeScenario(profile: Scenario['profile'], seed: number, tablets: number): Scenario {
  return generateOnce(chanceFor(seed, 'large', 0), (random) => drawLarge(profile, tablets, random));
}

function drawLarge(profile: Scenario['profile'], tablets: number, random: Random): Scenario {
  const [lost = '', leaving = ''] = shuffled(random, numbered('b', LARGE_BACKENDS));
  // New tablets go to the backends in turn. With a round number, the heaviest of all partitions would lie on the same three.
  const buckets = Math.ceil(tablets / tables.length / partitions.length) + 1;
  const rowBytes = rowBytesFor(oneOf(random, usedShares), buckets);
  const commands = [
    moreSlots,
    ...tables.flatMap((table, nth) => [
      createTable({ table, partitions, buckets, replicationNum: REPLICAS, rowBytes, isSkewed: true }),
      load(`l${nth + 1}`, table, partitions),
    ]),
    ...[crash(lost), wait(60_000), decommission(leaving), wait(40_000)],
    ...numbered('b', LARGE_BACKENDS + 3)
      .slice(LARGE_BACKENDS)
      .map(addBackend),
    wait(100_000),
  ];
  return {
    profile,
    suite: 'replication,balancing',
    topology: plainCluster(LARGE_BACKENDS),
    commands,
    choices: commands.map(() => []),
  };
}

/** With rows of this size the tables fill that share of all disks. */
function rowBytesFor(usedShare: number, buckets: number): number {
  const unit = 2 ** 20;
  const ofPartition = sumOf(Array.from({ length: buckets }, (_, bucket) => rowBytesIn(bucket, unit, true)));
  const ofAll = REPLICAS * tables.length * partitions.length * ofPartition;
  return unit * Math.floor((usedShare * LARGE_BACKENDS * plainDisk.totalBytes) / ofAll);
}

function numbered(letter: string, count: number): string[] {
  return Array.from({ length: count }, (_, nth) => `${letter}${nth + 1}`);
}

import type { Adapter } from '../../../adapters/adapter.ts';
import { withUnequalTablets } from '../../../engine/scenarios/edits.ts';
import { recoveryMs } from '../../../engine/shrinking/recovery/measure.ts';
import { addBackend, crash, createTable, decommission, fault, load, wait } from '../../../model/commands/script.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../model/scenario.ts';
import type { Build } from '../traces/build.ts';
import { withOtherChoices } from '../traces/execute.ts';

const GIB = 2 ** 30;
const partitions = ['p1', 'p2', 'p3'];

/** A scenario that gives the scheduler work, and then only waits. */
export interface Workload {
  readonly name: string;
  readonly scenario: Scenario;
}

/** StarRocks evens out the numbers of tablets while disks are almost empty, and their bytes once they fill. */
const filled = (rowBytes: number): Command[] => [
  createTable({ partitions, buckets: 4, rowBytes }),
  load('l1', 't1', partitions),
];
const [light, heavy] = [filled(GIB), filled(100 * GIB)];
const twoDisks = plainCluster(4, () => [plainDisk, plainDisk]);
const crowded: Command = { do: 'fillDisk', backend: 'b1', disk: 0, usedBytes: 400 * GIB, isData: true };

// biome-ignore format: each workload keeps one line, so that they can be compared at a glance
const table = [
  ['a failing source',      plainCluster(4), [...light, fault('failClones', 'b2'), addBackend('b5'), crash('b3')]],
  ['a failing destination', plainCluster(6), [...light, fault('failClones', 'b2'), crash('b3')]],
  ['a lost backend',        plainCluster(5), [...heavy, crash('b3')]],
  ['a decommission',        twoDisks,        [...light, decommission('b3')]],
  ['a scale-out',           plainCluster(3), [...light, addBackend('b4'), addBackend('b5')]],
  ['a scale-out by bytes',  plainCluster(3), [...heavy, addBackend('b4'), addBackend('b5')]],
  ['a crowded disk',        twoDisks,        [...heavy, crowded]],
] as const;

/** Whether their workloads may have unequal tablets. A program may refuse a member that was added after it was written. */
export function areSkewable(adapters: readonly Adapter[]): boolean {
  return adapters.every((each) => each.mode === 'sync' || each.stepping !== undefined || each.takesSkew === true);
}

/** The workloads, each with twice the time that this build may take for a repair. */
export function workloadsFor({ adapter, profile }: Build, seed: number, isSkewed = true): Workload[] {
  return table.map(([name, topology, commands]) => {
    const start = { profile: profile.name, suite: 'replication,balancing', topology, commands, choices: [] };
    const even = { ...start, commands: [...commands, wait(2 * recoveryMs(adapter, start, profile))] };
    const scenario = isSkewed ? withUnequalTablets(even) : even;
    return {
      name,
      scenario:
        adapter.stepping === undefined
          ? withOtherChoices(scenario, { number: seed, from: 0 })
          : { ...scenario, choices: scenario.commands.map(() => []) },
    };
  });
}

import { oneIn, oneOf, type Random } from '../../../../engine/scenarios/random.ts';
import { disturbances } from '../../../../engine/scenarios/swarm/disturbances.ts';
import { Stage } from '../../../../engine/scenarios/swarm/stage.ts';
import { disturbed, scenarioOn } from '../../../../engine/scenarios/swarm/swarm.ts';
import type { WalkOptions } from '../../../../engine/scenarios/walking/plan.ts';
import { monitorGroups } from '../../../../model/commands/inspected.ts';
import { markBad, slotsPerPath, switched } from '../../../../model/commands/script.ts';
import { plainCluster } from '../../../../model/plainCluster.ts';
import type { Command, Scenario } from '../../../../model/scenario.ts';

/** One command for each group of calls. */
export const monitors: readonly Command[] = monitorGroups.map((group) => ({ do: 'monitor', group }));

const { badMark, crash, decommission, hint, lag, newLeader, replacedBackend, stalledPublish } = disturbances;
const kinds = [badMark, crash, decommission, hint, lag, newLeader, replacedBackend, stalledPublish];
const SWARM_COMMANDS = 16;

/** The same commands, with a group of calls after one in so many. */
export function withMonitors(commands: readonly Command[], odds: number, random: Random): Command[] {
  return commands.flatMap((command) => (oneIn(random, odds) ? [command, oneOf(random, monitors)] : [command]));
}

/** Every group is called while a load is open and clones run and wait. Some are called amid faults, and with the table in the recycle bin. */
export function monitoredScenario(options: WalkOptions, random: Random): Scenario {
  const creation = { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1', 'p2'], buckets: 2 } as const;
  const stage = new Stage(plainCluster(4), creation, random);
  const [begin, end = []] = disturbances.openLoad(stage);
  const stalled = (on: boolean) => switched('stallClones', stage.backends, on);
  const busy = [slotsPerPath(2), creation, stage.load('load'), ...stalled(true), ...begin, markBad(stage.backend())];
  const first = [...busy, ...decommission(stage)[0], ...monitors, ...end, ...stalled(false)];
  const faults = withMonitors(disturbed(stage, kinds, SWARM_COMMANDS, []), 8, random);
  const action = oneOf(random, ['dropWithoutForce', 'dropPartition'] as const);
  const recycled = withMonitors([{ do: 'unmodelled', action, table: stage.table }, stage.wait(3)], 1, random);
  return scenarioOn(stage, [...first, ...faults, ...recycled], options);
}
